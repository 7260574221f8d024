/**
 * Faults and operator actions on a simulated fleet (Kubernetes clusters on several sites, their management hub and a
 * replicated database), with their schemas.
 */
import { createActionSchemas, createActionValidator, text } from '../../kernel/schema.ts'
import { isCut, setSiteCut } from '../../kernel/network.ts'
import { refuse } from '../../kernel/refusals.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { hasVotersElsewhere, updateQuorum } from './hub.ts'
import { LIMITS } from './description.ts'
import { Code } from './events.ts'
import { promote } from './epochs.ts'
import { quorumSites, nodeAt, type FleetState } from './state.ts'
import { enumCode } from './enums.ts'

export type FleetAction =
  /** `lose-site` cuts all power. `stop-machine` leaves the BMC reachable. `restore-site` undoes either. */
  | { readonly type: 'lose-site' | 'stop-machine' | 'restore-site'; readonly site: string }
  /** Applies to both directions of the link between two sites. */
  | { readonly type: 'cut' | 'heal'; readonly from: string; readonly to: string }
  | { readonly type: 'stop-hub' | 'start-hub' | 'set-policy' }
  /** `register` adds a cluster to the hub. `deploy` makes a change through the cluster's own API. */
  | { readonly type: 'register' | 'deploy'; readonly cluster: string }
  /** Manual recovery: reroute users, promote a replica, or shrink a cluster to one site. */
  | { readonly type: 'route'; readonly users: string; readonly to: string }
  | { readonly type: 'promote'; readonly site: string }
  | { readonly type: 'restore-quorum'; readonly cluster: string; readonly site: string }

const name = text(LIMITS.name)
const siteFields = { site: name }
const linkFields = { from: name, to: name }

export const actionSchemas = createActionSchemas({
  'lose-site': siteFields,
  'stop-machine': siteFields,
  'restore-site': siteFields,
  'promote': siteFields,
  'cut': linkFields,
  'heal': linkFields,
  'stop-hub': {},
  'start-hub': {},
  'set-policy': {},
  'register': { cluster: name },
  'deploy': { cluster: name },
  'route': { users: name, to: name },
  'restore-quorum': { cluster: name, ...siteFields },
} satisfies Record<FleetAction['type'], object>)
export const validateAction = createActionValidator(actionSchemas)

export function act(state: FleetState, kernel: Kernel, action: FleetAction): Refusal | null {
  const refusal = applyAction(state, kernel, action)
  if (refusal === null) updateQuorum(state, kernel)
  return refusal
}

function applyAction(state: FleetState, kernel: Kernel, action: FleetAction): Refusal | null {
  const siteOf = (site: string) => state.sites.findIndex(s => s.name === site)
  switch (action.type) {
    case 'lose-site':
    case 'stop-machine':
    case 'restore-site': {
      const site = siteOf(action.site)
      if (site < 0) return refuse('unknown-site', action.site)
      return action.type === 'restore-site'
        ? restoreSite(state, kernel, site)
        : stopSite(state, kernel, site, action.type === 'lose-site')
    }
    case 'cut':
    case 'heal': {
      const [from, to] = [siteOf(action.from), siteOf(action.to)]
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
    case 'stop-hub':
    case 'start-hub':
    case 'set-policy':
      return changeHub(state, kernel, action.type)
    case 'register':
    case 'deploy':
      return changeCluster(state, kernel, action.type, action.cluster)
    case 'route': {
      const [users, to] = [state.userGroups.findIndex(u => u.name === action.users), siteOf(action.to)]
      if (users < 0) return refuse('unknown-users', action.users)
      if (to < 0) return refuse('unknown-site', action.to)
      state.userGroups[users].targetSite = to
      recordEvent(kernel, Code.Routed, users, to)
      return null
    }
    case 'promote':
      return promoteManually(state, kernel, siteOf(action.site), action.site)
    case 'restore-quorum':
      return restoreQuorum(state, kernel, action.cluster, siteOf(action.site), action.site)
    default:
      return refuse('unknown-action', (action as { type: string }).type)
  }
}

function stopSite(state: FleetState, kernel: Kernel, index: number, isPowerLoss: boolean): Refusal | null {
  const site = state.sites[index]
  // Refuses to repeat the fault that the site already has. A stopped machine can still lose its power.
  if (!site.isUp && site.isBmcReachable !== isPowerLoss) return refuse('already-down', site.name)
  const wasUp = site.isUp
  site.isUp = false
  if (isPowerLoss) site.isBmcReachable = false
  // Traces call a power cut `dark`.
  recordEvent(kernel, Code.SiteLost, index, enumCode('loss', isPowerLoss ? 'dark' : 'machine'))
  const node = nodeAt(state, index)
  // Losing the current primary restarts the measurement of the recovery time.
  if (wasUp && node?.role === 'primary' && node.epoch === state.epoch)
    Object.assign(state.metrics, { primaryLostAt: kernel.now, rto: -1 })
  return null
}

function restoreSite(state: FleetState, kernel: Kernel, index: number): Refusal | null {
  const site = state.sites[index]
  if (site.isUp) return refuse('already-up', site.name)
  site.isUp = site.isBmcReachable = true
  recordEvent(kernel, Code.SiteRestored, index)
  const node = nodeAt(state, index)
  if (!node) return null
  // Backdate contacts past the failure detection timeout: a restarted node has stale information. A primary suspends
  // writes until it knows that it was not replaced. A replica (`copy`) restarts its timeout.
  node.lastContactAt = node.lastContactAt.map(() => kernel.now - state.description.data.silence - 1)
  node.waitingSince = -1
  if (node.role === 'primary') Object.assign(node, { isSuspended: true, isLastInSync: false, waitingSince: kernel.now })
  else if (node.role === 'copy')
    Object.assign(node, { lastContactAt: node.lastContactAt.map(() => kernel.now), announcedSyncReplicas: [] })
  return null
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
  if (!state.sites[site].isUp) return refuse('site-down', name)
  if (node.role === 'primary' && !node.isSuspended) return refuse('already-primary', name)
  // Bypassing an automatic failover could lose acknowledged writes. The refusal codes, which are public, name what
  // promotes instead: the operator, or a "proof" that the primary is out (confirmed fencing or the arbiter's vote).
  const { failover } = state.description.data
  if (failover === 'operator') return refuse('operator-decides', name)
  if (failover === 'fencing' || failover === 'arbiter') return refuse('proof-decides', name)
  promote(state, kernel, node, 'person')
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
