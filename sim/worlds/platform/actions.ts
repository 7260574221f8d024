/**
 * The actions that can be applied to a platform: here those on its sites, hosts and VMs. An effect sets `needsRefresh`
 * to have API availability and traffic recomputed.
 */
import { createActionMethods, defineActions, type ActionOf } from '../../kernel/action-table.ts'
import { refuse } from '../../kernel/refusals.ts'
import { integer, optionalBoolean, text } from '../../kernel/schema.ts'
import { DISCONNECT, RESTART, STOP } from '../../kernel/search-words.ts'
import { recordEvent, type Kernel, type Refusal, type RepairTraits } from '../../kernel/world.ts'
import { CUT, HEAL, LOSE_SITE, RESTORE_SITE } from '../../topology/common-actions.ts'
import { LIMITS } from './description.ts'
import { takeCopy, newestCopy } from './disk-copies.ts'
import { SETTINGS, enableSetting } from './enable-setting.ts'
import { Code } from './events/index.ts'
import {
  bootVm,
  isolateHost,
  loseHost,
  migrateVm,
  reactToTopologyChange,
  rejoinHost,
  restoreHost,
} from './hypervisor.ts'
import { kubernetesActions } from './kubernetes/actions.ts'
import { oneOf } from './kubernetes/api-schema.ts'
import { partActions } from './part-actions.ts'
import { refreshPrimaryHosts } from './primary-host.ts'
import { areLinked, controlPlanes, isRunning, siteOf } from './reachability.ts'
import { lastHeartbeatTime } from './rules.ts'
import { VmPhase, type PlatformState, type Vm } from './state.ts'
import { isStretchedStorageAvailable } from './stretched-storage.ts'
import { canReadDisk, findRestartHost, obeysMustRule } from './vm-placement.ts'
import { isStopped } from '../../topology/stopped-parts.ts'

const name = text(LIMITS.name)

const infrastructureActions = defineActions<PlatformState>()({
  'lose-site': { ...LOSE_SITE, fields: { site: name }, apply: changeSite },
  'restore-site': { ...RESTORE_SITE, fields: { site: name }, apply: changeSite },
  'lose-host': {
    fields: { host: name },
    subject: ['host'],
    kind: 'fault',
    description: 'Éteint un hyperviseur.',
    searchWords: STOP,
    apply: changeHost,
  },
  'restore-host': {
    fields: { host: name },
    subject: ['host'],
    kind: 'repair',
    asRepair: { undoes: ['lose-host'] },
    description: 'Le rallume.',
    searchWords: RESTART,
    apply: changeHost,
  },
  'cut': { ...CUT, fields: { from: name, to: name }, apply: changeLink },
  'heal': { ...HEAL, fields: { from: name, to: name }, apply: changeLink },
  'fail-over': {
    fields: { vm: name },
    kind: 'intervention',
    asRepair: olderDiskTraits,
    description: 'Démarre à la main une VM depuis sa réplique.',
    searchWords: RESTART,
    apply: (state, kernel, action) => withVm(state, action.vm, vm => startFromCopy(state, kernel, vm, 'replica')),
  },
  'restore-backup': {
    fields: { vm: name },
    kind: 'intervention',
    asRepair: olderDiskTraits,
    description: 'Restaure une VM depuis sa sauvegarde, puis la démarre.',
    apply: (state, kernel, action) => withVm(state, action.vm, vm => startFromCopy(state, kernel, vm, 'backup')),
  },
  // `platform-etcd` restarts the member.
  'force-new-cluster': {
    fields: { vm: name },
    kind: 'intervention',
    description:
      'Relance etcd avec `--force-new-cluster` sur le seul control plane en marche. Demande `platform-etcd`.',
    apply: (state, _kernel, { vm }) => forceSoleSurvivor(state, vm),
  },
  'isolate-host': {
    fields: { host: name },
    subject: ['host'],
    kind: 'fault',
    description: 'Coupe le réseau d’administration d’un hyperviseur ; ses VM tournent encore.',
    searchWords: [...DISCONNECT, 'isol'],
    apply: changeHostIsolation,
  },
  'rejoin-host': {
    fields: { host: name },
    subject: ['host'],
    kind: 'repair',
    asRepair: { undoes: ['isolate-host'] },
    description: 'Le rétablit.',
    apply: changeHostIsolation,
  },
  'snapshot': {
    fields: { vm: name },
    kind: 'intervention',
    description: 'Prend un snapshot d’une VM en marche.',
    apply: (state, kernel, action) => withVm(state, action.vm, vm => takeSnapshot(state, kernel, vm)),
  },
  // Requires the VM's own disk.
  'revert-snapshot': {
    fields: { vm: name },
    kind: 'intervention',
    description: 'Ramène une VM à son snapshot.',
    apply: (state, kernel, action) => withVm(state, action.vm, vm => revertSnapshot(state, kernel, vm)),
  },
  'migrate': {
    fields: { vm: name, host: name, withDisk: optionalBoolean },
    kind: 'intervention',
    asRepair: {},
    description: 'Déplace à chaud une VM vers un hôte qui lit son disque, ou avec son disque.',
    apply: (state, kernel, action) => withVm(state, action.vm, vm => moveVm(state, kernel, vm, action)),
  },
  // More traffic than the scenario's is an overload.
  'set-rate': {
    fields: { rate: integer(1, LIMITS.rate, { unit: 'requêtes par seconde' }) },
    kind: ({ rate }, { description }) => (rate > (description.service?.rate ?? 0) ? 'fault' : 'client'),
    description: 'Change le trafic, en requêtes par seconde.',
    apply: (state, kernel, { rate }) => changeRequestRate(state, kernel, rate),
  },
  'enable-setting': {
    fields: { setting: oneOf(SETTINGS) },
    kind: 'intervention',
    description:
      'Active un réglage sur tous les sites à la fois, même coupés. `nodeTaintsPolicy` passe de `spread: hard` à `honor`, et ne recrée que les pods Pending.',
    apply: (state, kernel, { setting }) => enableSetting(state, kernel, setting),
  },
})

const ACTIONS = { ...infrastructureActions, ...kubernetesActions, ...partActions }

export type PlatformAction = ActionOf<typeof ACTIONS>
export const { actionSchemas, actionMethods } = createActionMethods(ACTIONS)

function withVm(state: PlatformState, name: string, apply: (vm: Vm) => Refusal | null): Refusal | null {
  const vm = state.vms.find(candidate => candidate.name === name)
  if (isStopped(state, 'vm', name)) return refuse('vm-switched-off', name)
  return vm === undefined ? refuse('unknown-vm', name) : apply(vm)
}

function changeSite(
  state: PlatformState,
  kernel: Kernel,
  { type, site: name }: { type: 'lose-site' | 'restore-site'; site: string },
): Refusal | null {
  const site = state.sites.indexOf(name)
  const isLoss = type === 'lose-site'
  if (site < 0) return refuse('unknown-site', name)
  if (state.isSiteLost[site] === isLoss) return refuse(isLoss ? 'site-already-lost' : 'site-already-up', name)
  state.isSiteLost[site] = isLoss
  recordEvent(kernel, isLoss ? Code.SiteLost : Code.SiteRestored, site)
  for (const [i, host] of state.hosts.entries()) {
    if (host.site !== site || host.up !== isLoss) continue
    if (isLoss) loseHost(state, kernel, i)
    else restoreHost(state, kernel, i)
  }
  reactToTopologyChange(state, kernel)
  return null
}

function changeHost(
  state: PlatformState,
  kernel: Kernel,
  { type, host: name }: { type: 'lose-host' | 'restore-host'; host: string },
): Refusal | null {
  const index = state.hosts.findIndex(h => h.name === name)
  const isLoss = type === 'lose-host'
  if (index < 0) return refuse('unknown-host', name)
  if (state.isSiteLost[state.hosts[index].site]) return refuse('site-down', state.sites[state.hosts[index].site])
  if (state.hosts[index].up !== isLoss) return refuse(isLoss ? 'host-already-lost' : 'host-already-up', name)
  if (isLoss) loseHost(state, kernel, index)
  else restoreHost(state, kernel, index)
  reactToTopologyChange(state, kernel)
  return null
}

function changeHostIsolation(
  state: PlatformState,
  kernel: Kernel,
  { type, host: name }: { type: 'isolate-host' | 'rejoin-host'; host: string },
): Refusal | null {
  const index = state.hosts.findIndex(h => h.name === name)
  if (index < 0) return refuse('unknown-host', name)
  if (type === 'rejoin-host') {
    if (!state.hosts[index].isolated) return refuse('host-not-isolated', name)
    rejoinHost(state, kernel, index)
  } else {
    if (!state.hosts[index].up) return refuse('host-already-lost', name)
    if (state.hosts[index].isolated) return refuse('host-isolated', name)
    isolateHost(state, kernel, index)
  }
  reactToTopologyChange(state, kernel)
  return null
}

function changeLink(
  state: PlatformState,
  kernel: Kernel,
  { type, from, to }: { type: 'cut' | 'heal'; from: string; to: string },
): Refusal | null {
  const [fromSite, toSite] = [from, to].map(name => state.sites.indexOf(name))
  if (fromSite < 0 || toSite < 0 || fromSite === toSite) return refuse('unknown-link', `${from}–${to}`)
  const cut = type === 'cut'
  const siteCount = state.sites.length
  if ((state.linkCuts[fromSite * siteCount + toSite] === 1) === cut)
    return refuse(cut ? 'already-cut' : 'not-cut', `${from}–${to}`)
  for (const link of [fromSite * siteCount + toSite, toSite * siteCount + fromSite]) {
    state.linkCuts[link] = cut ? 1 : 0
    if (cut) state.linkCutTimes[link] = kernel.now
  }
  if (cut) state.traffic.downtimeSinceCut = 0
  recordEvent(kernel, cut ? Code.SitesCut : Code.SitesHealed, fromSite, toSite)
  // As for a lost site, the silence began with the last heartbeat.
  if (cut) refreshPrimaryHosts(state, kernel, lastHeartbeatTime(kernel.now))
  reactToTopologyChange(state, kernel)
  return null
}

/** An etcd member that starts on a copy of its disk has forgotten writes that the others count on. */
function olderDiskTraits({ vm: name }: { vm: string }, state: PlatformState): RepairTraits<never> {
  const members = controlPlanes(state)
  return {
    isForbidden: members.length > 1 && members.some(vm => vm.name === name),
    risk: 'Ce qui a été écrit depuis cette copie est perdu.',
  }
}

/** Without a simulated etcd (`state.store`), one control plane out of several cannot start from an old disk. */
const needsEtcdToRestore = (state: PlatformState, vm: Vm) =>
  vm.role === 'control-plane' && state.store === null && controlPlanes(state).length > 1

/** `host` is -1 if no host can boot the copy. */
function startFromCopy(state: PlatformState, kernel: Kernel, vm: Vm, kind: 'replica' | 'backup'): Refusal | null {
  if (vm.phase === VmPhase.Running) return refuse('vm-runs', vm.name)
  if (vm.phase === VmPhase.Booting) return refuse('vm-boots', vm.name)
  if (needsEtcdToRestore(state, vm)) return refuse('member-of-quorum', vm.name)
  const copy = newestCopy(state, vm, kind)
  const hasStorage = (site: number) => vm.disk !== 'stretched' || isStretchedStorageAvailable(state, site)
  const host =
    copy === undefined
      ? -1
      : state.hosts.findIndex(h => h.site === copy.site && h.up && !h.isolated && hasStorage(h.site))
  if (copy === undefined || host < 0) return refuse(kind === 'replica' ? 'no-replica' : 'no-backup', vm.name)
  bootVm(state, kernel, vm, host, copy, kind === 'backup' ? state.description.storage?.backup?.restore : 0)
  return null
}

function forceSoleSurvivor(state: PlatformState, name: string): Refusal | null {
  if (state.store === null) return refuse('no-etcd', name)
  const survivors = controlPlanes(state).filter(isRunning)
  if (survivors.length !== 1 || survivors[0].name !== name) return refuse('not-sole-survivor', name)
  state.forcedVm = survivors[0].index
  return null
}

function takeSnapshot(state: PlatformState, kernel: Kernel, vm: Vm): Refusal | null {
  if (!isRunning(vm)) return refuse('vm-down', vm.name)
  if (state.hosts[vm.host].isolated) return refuse('host-isolated', state.hosts[vm.host].name)
  takeCopy(state, kernel, vm, 'snapshot', siteOf(state, vm))
  return null
}

function revertSnapshot(state: PlatformState, kernel: Kernel, vm: Vm): Refusal | null {
  if (vm.phase === VmPhase.Booting) return refuse('vm-boots', vm.name)
  const snapshot = newestCopy(state, vm, 'snapshot')
  if (snapshot === undefined) return refuse('no-snapshot', vm.name)
  if (needsEtcdToRestore(state, vm)) return refuse('member-of-quorum', vm.name)
  if (state.hosts[vm.host].isolated && isRunning(vm)) return refuse('host-isolated', state.hosts[vm.host].name)
  const host = isRunning(vm) ? vm.host : findRestartHost(state, vm, true)
  if (host < 0) return refuse('snapshot-lost', vm.name)
  bootVm(state, kernel, vm, host, snapshot)
  return null
}

function moveVm(
  state: PlatformState,
  kernel: Kernel,
  vm: Vm,
  { host: to, withDisk }: { host: string; withDisk?: boolean },
): Refusal | null {
  const host = state.hosts.findIndex(h => h.name === to)
  if (host < 0) return refuse('unknown-host', to)
  if (!isRunning(vm)) return refuse('vm-stands', vm.name)
  if (vm.host === host) return refuse('vm-there', `${vm.name}, ${to}`)
  if (!state.hosts[host].up) return refuse('host-already-lost', to)
  const isolatedHost = [host, vm.host].find(h => state.hosts[h].isolated)
  if (isolatedHost !== undefined) return refuse('host-isolated', state.hosts[isolatedHost].name)
  // A replicated or stretched disk is tied to its other copy.
  const takesDisk =
    withDisk && ['local', 'site'].includes(vm.disk) && areLinked(state, siteOf(state, vm), state.hosts[host].site)
  if (!takesDisk && !canReadDisk(state, vm, host)) return refuse('disk-elsewhere', `${vm.name}, ${to}`)
  if (!obeysMustRule(state, vm, host)) return refuse('must-rule', vm.name)
  // A worker's zone label would become wrong on another site.
  if (vm.role === 'node' && state.hosts[host].site !== siteOf(state, vm)) return refuse('node-stays', vm.name)
  migrateVm(state, kernel, vm, host)
  return null
}

function changeRequestRate(state: PlatformState, kernel: Kernel, rate: number): Refusal | null {
  if (state.description.service === undefined) return refuse('no-service', '')
  if (state.traffic.rate === rate) return refuse('same-rate', String(rate))
  state.traffic.rate = rate
  state.needsRefresh = true
  recordEvent(kernel, Code.RateChanged, rate)
  return null
}
