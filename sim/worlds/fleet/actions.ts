/**
 * Faults and operator actions on a simulated fleet (Kubernetes clusters on several sites, their management hub and a
 * replicated database).
 */
import * as v from 'valibot'
import { createActionMethods, defineActions, type ActionOf } from '../../kernel/action-table.ts'
import { text } from '../../kernel/schema.ts'
import { isCut, setSiteCut } from '../../kernel/network.ts'
import { refuse } from '../../kernel/refusals.ts'
import { RESTART, STOP } from '../../kernel/search-words.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { CUT, HEAL, LOSE_SITE, RESTORE_SITE } from '../../topology/common-actions.ts'
import { hasVotersElsewhere, updateQuorum } from './hub.ts'
import { LIMITS } from './description.ts'
import { Code } from './events.ts'
import { preferSite } from './entry-point.ts'
import { promote } from './epochs.ts'
import { clusterAt, runsDatabase, quorumSites, nodeAt, type FleetState } from './state.ts'
import { enumCode } from './enums.ts'
import { setStopped, type NamedPart } from '../../topology/stopped-parts.ts'
import { controlPlaneNames, PARTS, type Part } from './parts.ts'

const name = text(LIMITS.name)
// A control plane's name adds two characters to its site's.
const partFields = { part: v.picklist(PARTS, `doit être l’un de : ${PARTS.join(', ')}`), name: text(LIMITS.name + 2) }

const ACTIONS = defineActions<FleetState>()({
  'lose-site': { ...LOSE_SITE, fields: { site: name }, apply: changeSite },
  'stop-machine': {
    fields: { site: name },
    subject: ['site'],
    kind: 'fault',
    description: 'Arrête la machine d’un site ; son BMC reste joignable.',
    searchWords: STOP,
    apply: changeSite,
  },
  'restore-site': {
    ...RESTORE_SITE,
    asRepair: { undoes: ['lose-site', 'stop-machine'] },
    fields: { site: name },
    apply: changeSite,
  },
  'promote': {
    fields: { site: name },
    kind: 'intervention',
    asRepair: { risk: 'Les achats que le réplica n’a pas reçus sont perdus.' },
    description: 'Promeut à la main le réplica d’un site.',
    apply: (state, kernel, { site }) => promoteManually(state, kernel, findSite(state, site), site),
  },
  'cut': { ...CUT, fields: { from: name, to: name }, apply: changeLink },
  'heal': { ...HEAL, fields: { from: name, to: name }, apply: changeLink },
  'stop-hub': {
    fields: {},
    kind: 'fault',
    description: 'Arrête le hub.',
    searchWords: STOP,
    apply: (state, kernel, { type }) => changeHub(state, kernel, type),
  },
  'start-hub': {
    fields: {},
    kind: 'repair',
    asRepair: { undoes: ['stop-hub'] },
    description: 'Relance le hub.',
    searchWords: RESTART,
    apply: (state, kernel, { type }) => changeHub(state, kernel, type),
  },
  'set-policy': {
    fields: {},
    kind: 'client',
    description: 'Publie sur le hub une nouvelle version des réglages.',
    apply: (state, kernel, { type }) => changeHub(state, kernel, type),
  },
  'register': {
    fields: { cluster: name },
    kind: 'intervention',
    description: 'Inscrit un cluster auprès du hub.',
    apply: (state, kernel, { type, cluster }) => changeCluster(state, kernel, type, cluster),
  },
  'deploy': {
    fields: { cluster: name },
    kind: 'client',
    description: 'Déploie par l’API du cluster lui-même.',
    apply: (state, kernel, { type, cluster }) => changeCluster(state, kernel, type, cluster),
  },
  'route': {
    fields: { users: name, to: name },
    kind: 'intervention',
    asRepair: {},
    description: 'Envoie un groupe d’utilisateurs vers un autre site.',
    apply: routeUsers,
  },
  'restore-quorum': {
    fields: { cluster: name, site: name },
    kind: 'intervention',
    asRepair: { risk: 'Les écritures que ce site n’a pas reçues sont perdues.' },
    description: 'Réduit un cluster à un seul site, pour lui rendre un quorum.',
    apply: (state, kernel, { cluster, site }) => restoreQuorum(state, kernel, cluster, findSite(state, site), site),
  },
  'stop-part': {
    fields: partFields,
    subject: ['part', 'name'],
    kind: 'fault',
    description:
      'Arrête un seul élément : un control plane (`A-1`, `A-2`…) ou, par le nom de leur site, l’application ou la base.',
    apply: (state, kernel, part) => changePart(state, kernel, part, true),
  },
  'start-part': {
    fields: partFields,
    subject: ['part', 'name'],
    kind: 'repair',
    asRepair: { undoes: ['stop-part'] },
    description: 'Annule `stop-part`.',
    apply: (state, kernel, part) => changePart(state, kernel, part, false),
  },
})

export type FleetAction = ActionOf<typeof ACTIONS>
export const { actionSchemas, actionMethods } = createActionMethods(ACTIONS)

export function act(state: FleetState, kernel: Kernel, action: FleetAction): Refusal | null {
  const refusal = actionMethods.act(state, kernel, action)
  if (refusal === null) updateQuorum(state, kernel)
  return refusal
}

/** A site's index, or -1. */
const findSite = ({ sites }: FleetState, name: string) => sites.findIndex(s => s.name === name)

function changeSite(
  state: FleetState,
  kernel: Kernel,
  action: { type: 'lose-site' | 'stop-machine' | 'restore-site'; site: string },
): Refusal | null {
  const site = findSite(state, action.site)
  if (site < 0) return refuse('unknown-site', action.site)
  return action.type === 'restore-site'
    ? restoreSite(state, kernel, site)
    : stopSite(state, kernel, site, action.type === 'lose-site')
}

/** Applies to both directions of the link between two sites. */
function changeLink(
  state: FleetState,
  kernel: Kernel,
  action: { type: 'cut' | 'heal'; from: string; to: string },
): Refusal | null {
  const [from, to] = [findSite(state, action.from), findSite(state, action.to)]
  if (from < 0 || to < 0) return refuse('unknown-site', from < 0 ? action.from : action.to)
  if (from === to) return refuse('same-site', action.from)
  const cut = action.type === 'cut'
  if (isCut(state.network, from, to) === cut)
    return refuse(cut ? 'already-cut' : 'not-cut', `${action.from}–${action.to}`)
  setSiteCut(state.network, kernel.now, from, to, cut)
  setSiteCut(state.network, kernel.now, to, from, cut)
  recordEvent(kernel, cut ? Code.LinkCut : Code.LinkHealed, from, to)
  return null
}

function routeUsers(state: FleetState, kernel: Kernel, action: { users: string; to: string }): Refusal | null {
  const [users, to] = [state.userGroups.findIndex(u => u.name === action.users), findSite(state, action.to)]
  if (users < 0) return refuse('unknown-users', action.users)
  if (to < 0) return refuse('unknown-site', action.to)
  const group = state.userGroups[users]
  group.targetSite = to
  preferSite(group, to)
  recordEvent(kernel, Code.Routed, users, to)
  return null
}

function stopSite(state: FleetState, kernel: Kernel, index: number, isPowerLoss: boolean): Refusal | null {
  const site = state.sites[index]
  // Refuses to repeat the fault that the site already has. A stopped machine can still lose its power.
  if (!site.isUp && site.isBmcReachable !== isPowerLoss) return refuse('already-down', site.name)
  const hadDatabase = runsDatabase(state, index)
  site.isUp = false
  if (isPowerLoss) site.isBmcReachable = false
  // Traces call a power cut `dark`.
  recordEvent(kernel, Code.SiteLost, index, enumCode('loss', isPowerLoss ? 'dark' : 'machine'))
  if (hadDatabase) noteDatabaseLoss(state, kernel, index)
  return null
}

/** Losing the current primary restarts the measurement of the recovery time. */
function noteDatabaseLoss(state: FleetState, kernel: Kernel, site: number): void {
  const node = nodeAt(state, site)
  if (node?.role === 'primary' && node.epoch === state.epoch)
    Object.assign(state.metrics, { primaryLostAt: kernel.now, rto: -1, lostEpoch: state.epoch })
}

function restoreSite(state: FleetState, kernel: Kernel, index: number): Refusal | null {
  const site = state.sites[index]
  if (site.isUp) return refuse('already-up', site.name)
  site.isUp = site.isBmcReachable = true
  recordEvent(kernel, Code.SiteRestored, index)
  restartDatabase(state, kernel, index)
  return null
}

function restartDatabase(state: FleetState, kernel: Kernel, site: number): void {
  const node = nodeAt(state, site)
  if (!node) return
  // Backdate contacts past the failure detection timeout: a restarted node has stale information. A primary suspends
  // writes until it knows that it was not replaced. A replica (`copy`) restarts its timeout.
  node.lastContactAt = node.lastContactAt.map(() => kernel.now - state.description.data.silence - 1)
  node.waitingSince = -1
  if (node.role === 'primary') Object.assign(node, { isSuspended: true, isLastInSync: false, waitingSince: kernel.now })
  else if (node.role === 'copy')
    Object.assign(node, { lastContactAt: node.lastContactAt.map(() => kernel.now), announcedSyncReplicas: [] })
}

function changePart(state: FleetState, kernel: Kernel, target: NamedPart<Part>, stops: boolean): Refusal | null {
  const { part, name } = target
  const site = state.sites.findIndex((_, i) => partNamesOn(state, i, part).includes(name))
  const refusal = site < 0 ? refuse('unknown-part', `${part} ${name}`) : setStopped(state, target, stops)
  if (refusal) return refusal
  recordEvent(kernel, stops ? Code.PartStopped : Code.PartStarted, enumCode('part', part), site)
  if (part !== 'database' || !state.sites[site].isUp) return null
  if (stops) noteDatabaseLoss(state, kernel, site)
  else restartDatabase(state, kernel, site)
  return null
}

function partNamesOn(state: FleetState, site: number, part: Part): string[] {
  const { name } = state.sites[site]
  if (part === 'database') return nodeAt(state, site) ? [name] : []
  const share = clusterAt(state, site)?.parts.find(each => each.site === site)
  if (!share) return []
  return part === 'app' ? [name] : controlPlaneNames(name, share.voters)
}

function changeHub(state: FleetState, kernel: Kernel, type: 'stop-hub' | 'start-hub' | 'set-policy'): Refusal | null {
  const { hub } = state
  if (!hub) return refuse('no-hub', 'hub')
  if (type !== 'start-hub' && !(hub.isUp && state.sites[hub.site].isUp)) return refuse('hub-down', 'hub')
  if (type === 'start-hub' && hub.isUp) return refuse('hub-up', 'hub')
  if (type === 'set-policy') {
    hub.policyVersion++
    recordEvent(kernel, Code.PolicySet, hub.policyVersion)
  } else {
    hub.isUp = type === 'start-hub'
    recordEvent(kernel, hub.isUp ? Code.HubStarted : Code.HubStopped)
  }
  return null
}

function changeCluster(
  state: FleetState,
  kernel: Kernel,
  type: 'register' | 'deploy',
  cluster: string,
): Refusal | null {
  const index = state.clusters.findIndex(c => c.name === cluster)
  if (index < 0) return refuse('unknown-cluster', cluster)
  const target = state.clusters[index]
  if (quorumSites(state, target).length === 0) return refuse('no-quorum', cluster)
  if (type === 'deploy') {
    target.revision++
    recordEvent(kernel, Code.Deployed, index, target.revision)
    return null
  }
  if (!state.hub) return refuse('no-hub', 'hub')
  if (!(state.hub.isUp && state.sites[state.hub.site].isUp)) return refuse('hub-down', 'hub')
  if (target.isRegistered) return refuse('already-registered', cluster)
  target.isRegistered = true
  recordEvent(kernel, Code.Registered, index)
  return null
}

function promoteManually(state: FleetState, kernel: Kernel, site: number, name: string): Refusal | null {
  const node = site < 0 ? undefined : nodeAt(state, site)
  if (!node || node.role === 'arbiter') return refuse('no-copy', name)
  if (!runsDatabase(state, site)) return refuse('site-down', name)
  if (node.role === 'primary' && !node.isSuspended) return refuse('already-primary', name)
  // Bypassing an automatic failover could lose acknowledged writes. The refusal codes, which are public, name what
  // promotes instead: the operator, or a "proof" that the primary is out (confirmed fencing or the arbiter's vote).
  const { failover } = state.description.data
  if (failover === 'operator') return refuse('operator-decides', name)
  if (failover === 'fencing' || failover === 'arbiter') return refuse('proof-decides', name)
  promote(state, kernel, node, 'person')
  // The same person sees to it that users do not return by themselves to the former primary.
  for (const group of state.userGroups) if (group.entrySites.includes(site)) preferSite(group, site)
  return null
}

/** Shrinks a cluster to one site. Refused while other members run, because that would create two clusters. */
function restoreQuorum(state: FleetState, kernel: Kernel, cluster: string, site: number, name: string): Refusal | null {
  const index = state.clusters.findIndex(c => c.name === cluster)
  if (index < 0) return refuse('unknown-cluster', cluster)
  const { parts } = state.clusters[index]
  const part = parts.find(p => p.site === site)
  if (!part || part.voters === 0) return refuse('no-member', name)
  if (!state.sites[site].isUp) return refuse('site-down', name)
  if (quorumSites(state, state.clusters[index]).length > 0) return refuse('decides', cluster)
  if (hasVotersElsewhere(state, state.clusters[index], site)) return refuse('others-alive', cluster)
  for (const other of parts) if (other.site !== site) other.voters = 0
  state.clusters[index].wasQuorumRestored = true
  recordEvent(kernel, Code.QuorumRestored, index, site)
  return null
}
