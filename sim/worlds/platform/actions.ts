/** The actions that can be applied to a platform. */
import { refuse } from '../../kernel/refusals.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { takeCopy, recordApiWrite, newestCopy } from './disk-copies.ts'
import { Code } from './events/index.ts'
import {
  bootVm,
  stopVmsWithoutStretchedStorage,
  findRestartHost,
  isolateHost,
  loseHost,
  migrateVm,
  canReadDisk,
  rejoinHost,
  restoreHost,
  retryStuckVms,
  revertToSnapshot,
} from './hypervisor.ts'
import { sendRequest } from './kubernetes/kubectl.ts'
import { crashContainer } from './kubernetes/kubelet.ts'
import { forceDeletePod } from './kubernetes/pods.ts'
import { enqueueAll } from './kubernetes/work-queue.ts'
import { controlPlanes, isApiUp, isRunning, siteOf, isStretchedStorageAvailable } from './reachability.ts'
import { VmPhase, type PlatformState, type Resource, type Vm } from './state.ts'
import { RemovalCause } from './enums.ts'

export type PlatformAction =
  | { readonly type: 'lose-site' | 'restore-site'; readonly site: string }
  | { readonly type: 'lose-host' | 'restore-host'; readonly host: string }
  /** Cuts or restores the host's management network. Its VMs keep running. */
  | { readonly type: 'isolate-host' | 'rejoin-host'; readonly host: string }
  | { readonly type: 'cut' | 'heal'; readonly from: string; readonly to: string }
  /** Manually starts a VM from its replica, or from its backup after the restore delay. */
  | { readonly type: 'fail-over' | 'restore-backup'; readonly vm: string }
  /** Restarts a control plane's etcd member as a cluster of one. `platform-etcd` carries it out. */
  | { readonly type: 'force-new-cluster'; readonly vm: string }
  /** Snapshots a running VM, or reverts to the snapshot, which requires the VM's own disk. */
  | { readonly type: 'snapshot' | 'revert-snapshot'; readonly vm: string }
  /** Live-migrates a VM to another host that can read its disk. */
  | { readonly type: 'migrate'; readonly vm: string; readonly host: string }
  /** Changes the service's load, in requests per second. */
  | { readonly type: 'set-rate'; readonly rate: number }
  /** A container's process ends. */
  | { readonly type: 'crash-pod'; readonly pod: string }
  /** kubectl delete pod --force --grace-period=0. */
  | { readonly type: 'force-delete'; readonly pod: string }
  | { readonly type: 'out-of-service' | 'in-service'; readonly node: string }
  /** kubectl delete node. */
  | { readonly type: 'delete-node'; readonly node: string }
  | {
      readonly type: 'kubectl'
      readonly client: string
      readonly verb: 'get'
      /** Defaults to pods. */ readonly resource?: Resource
    }
  /** Creates a ConfigMap: one write, with no read before it. */
  | { readonly type: 'kubectl'; readonly client: string; readonly verb: 'create' }
  | { readonly type: 'kubectl'; readonly client: string; readonly verb: 'deploy'; readonly workload: string }
  | {
      readonly type: 'kubectl'
      readonly client: string
      readonly verb: 'scale'
      readonly workload: string
      readonly replicas: number
    }

type ActionOf<Type> = Extract<PlatformAction, { type: Type }>

const REQUEST_LIMIT = 10_000

/**
 * Returns why the action is refused, or null once it is applied. `recordEvent` logs an event, and `needsRefresh` asks
 * for API availability and traffic to be recomputed.
 */
export function act(state: PlatformState, kernel: Kernel, action: PlatformAction): Refusal | null {
  switch (action.type) {
    case 'lose-site':
    case 'restore-site':
      return changeSite(state, kernel, action)
    case 'lose-host':
    case 'restore-host':
      return changeHost(state, kernel, action)
    case 'isolate-host':
    case 'rejoin-host':
      return changeHostIsolation(state, kernel, action)
    case 'cut':
    case 'heal':
      return changeLink(state, kernel, action)
    case 'fail-over':
      return withVm(state, action.vm, vm => startFromCopy(state, kernel, vm, 'replica'))
    case 'restore-backup':
      return withVm(state, action.vm, vm => startFromCopy(state, kernel, vm, 'backup'))
    case 'force-new-cluster':
      return checkSoleSurvivor(state, action.vm)
    case 'snapshot':
      return withVm(state, action.vm, vm => takeSnapshot(state, kernel, vm))
    case 'revert-snapshot':
      return withVm(state, action.vm, vm => revertSnapshot(state, kernel, vm))
    case 'migrate':
      return withVm(state, action.vm, vm => moveVm(state, kernel, vm, action.host))
    case 'set-rate':
      return changeRequestRate(state, kernel, action.rate)
    case 'crash-pod':
      return crashPod(state, kernel, action.pod)
    case 'force-delete':
      return forceDelete(state, kernel, action.pod)
    case 'out-of-service':
    case 'in-service':
      return setOutOfService(state, kernel, action.node, action.type === 'out-of-service')
    case 'delete-node':
      return deleteNode(state, kernel, action.node)
    case 'kubectl':
      return runKubectl(state, kernel, action)
    default:
      return refuse('unknown-action', (action as { type: string }).type)
  }
}

function withVm(state: PlatformState, name: string, apply: (vm: Vm) => Refusal | null): Refusal | null {
  const vm = state.vms.find(candidate => candidate.name === name)
  return vm === undefined ? refuse('unknown-vm', name) : apply(vm)
}

function changeSite(
  state: PlatformState,
  kernel: Kernel,
  { type, site: name }: ActionOf<'lose-site' | 'restore-site'>,
): Refusal | null {
  const site = state.sites.indexOf(name)
  const isLoss = type === 'lose-site'
  if (site < 0) return refuse('unknown-site', name)
  if (state.isSiteLost[site] === isLoss) return refuse(isLoss ? 'site-already-lost' : 'site-already-up', name)
  state.isSiteLost[site] = isLoss
  state.needsRefresh = true
  recordEvent(kernel, isLoss ? Code.SiteLost : Code.SiteRestored, site)
  for (const [i, host] of state.hosts.entries()) {
    if (host.site !== site || host.up !== isLoss) continue
    if (isLoss) loseHost(state, kernel, i)
    else restoreHost(state, kernel, i)
  }
  reactToTopologyChange(state, kernel)
  return null
}

function reactToTopologyChange(state: PlatformState, kernel: Kernel): void {
  stopVmsWithoutStretchedStorage(state, kernel)
  retryStuckVms(state, kernel)
  enqueueAll(state, kernel)
}

function changeHost(
  state: PlatformState,
  kernel: Kernel,
  { type, host: name }: ActionOf<'lose-host' | 'restore-host'>,
): Refusal | null {
  const index = state.hosts.findIndex(h => h.name === name)
  const isLoss = type === 'lose-host'
  if (index < 0) return refuse('unknown-host', name)
  if (state.isSiteLost[state.hosts[index].site]) return refuse('site-down', state.sites[state.hosts[index].site])
  if (state.hosts[index].up !== isLoss) return refuse(isLoss ? 'host-already-lost' : 'host-already-up', name)
  state.needsRefresh = true
  if (isLoss) loseHost(state, kernel, index)
  else restoreHost(state, kernel, index)
  reactToTopologyChange(state, kernel)
  return null
}

function changeHostIsolation(
  state: PlatformState,
  kernel: Kernel,
  { type, host: name }: ActionOf<'isolate-host' | 'rejoin-host'>,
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
  { type, from, to }: ActionOf<'cut' | 'heal'>,
): Refusal | null {
  const [fromSite, toSite] = [from, to].map(name => state.sites.indexOf(name))
  if (fromSite < 0 || toSite < 0 || fromSite === toSite) return refuse('unknown-link', `${from}–${to}`)
  const cut = type === 'cut'
  const siteCount = state.sites.length
  if ((state.linkCuts[fromSite * siteCount + toSite] === 1) === cut)
    return refuse(cut ? 'already-cut' : 'not-cut', `${from}–${to}`)
  state.linkCuts[fromSite * siteCount + toSite] = state.linkCuts[toSite * siteCount + fromSite] = cut ? 1 : 0
  state.needsRefresh = true
  recordEvent(kernel, cut ? Code.SitesCut : Code.SitesHealed, fromSite, toSite)
  reactToTopologyChange(state, kernel)
  return null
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

function checkSoleSurvivor(state: PlatformState, name: string): Refusal | null {
  if (state.store === null) return refuse('no-etcd', name)
  const survivors = controlPlanes(state).filter(isRunning)
  return survivors.length === 1 && survivors[0].name === name ? null : refuse('not-sole-survivor', name)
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
  revertToSnapshot(state, kernel, vm, host, snapshot)
  return null
}

function moveVm(state: PlatformState, kernel: Kernel, vm: Vm, to: string): Refusal | null {
  const host = state.hosts.findIndex(h => h.name === to)
  if (host < 0) return refuse('unknown-host', to)
  if (!isRunning(vm)) return refuse('vm-stands', vm.name)
  if (vm.host === host) return refuse('vm-there', `${vm.name}, ${to}`)
  if (!state.hosts[host].up) return refuse('host-already-lost', to)
  const isolatedHost = [host, vm.host].find(h => state.hosts[h].isolated)
  if (isolatedHost !== undefined) return refuse('host-isolated', state.hosts[isolatedHost].name)
  if (!canReadDisk(state, vm, host)) return refuse('disk-elsewhere', `${vm.name}, ${to}`)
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

function crashPod(state: PlatformState, kernel: Kernel, name: string): Refusal | null {
  for (const vm of state.vms) {
    const container = vm.containers.find(c => state.podNames[c.pod] === name && c.ready)
    if (container === undefined || !isRunning(vm)) continue
    crashContainer(state, kernel, vm, container)
    return null
  }
  return refuse('not-running', name)
}

const findPodByName = (state: PlatformState, name: string) =>
  state.objects.pods.find(p => state.podNames[p.id] === name)

function forceDelete(state: PlatformState, kernel: Kernel, name: string): Refusal | null {
  if (!isApiUp(state)) return refuse('no-api', name)
  const pod = findPodByName(state, name)
  if (pod === undefined) return refuse('unknown-pod', name)
  forceDeletePod(state, kernel, pod, RemovalCause.Forced)
  recordApiWrite(state, kernel)
  return null
}

function setOutOfService(state: PlatformState, kernel: Kernel, name: string, isOutOfService: boolean): Refusal | null {
  if (!isApiUp(state)) return refuse('no-api', name)
  const node = findNode(state, name)
  if (node < 0) return refuse('unknown-node', name)
  const nodeObject = state.objects.nodes[node]
  if (nodeObject.outOfService === isOutOfService) return refuse(isOutOfService ? 'already-out' : 'not-out', name)
  nodeObject.outOfService = isOutOfService
  recordEvent(kernel, isOutOfService ? Code.OutOfService : Code.InService, node)
  recordApiWrite(state, kernel)
  enqueueAll(state, kernel)
  return null
}

/** The Node's pods stay in the API until the pod garbage collector removes them. */
function deleteNode(state: PlatformState, kernel: Kernel, name: string): Refusal | null {
  if (!isApiUp(state)) return refuse('no-api', name)
  const node = findNode(state, name)
  if (node < 0) return refuse('unknown-node', name)
  const nodeObject = state.objects.nodes[node]
  nodeObject.registered = false
  nodeObject.outOfService = false
  nodeObject.taintedAt = -1
  recordEvent(kernel, Code.NodeDeleted, node)
  recordApiWrite(state, kernel)
  enqueueAll(state, kernel)
  return null
}

const findNode = ({ objects, vms }: PlatformState, name: string) =>
  objects.nodes.findIndex(node => node.registered && vms[node.vm].name === name)

function runKubectl(state: PlatformState, kernel: Kernel, action: ActionOf<'kubectl'>): Refusal | null {
  const client = state.description.clients?.findIndex(c => c.name === action.client) ?? -1
  if (client < 0) return refuse('unknown-client', action.client)
  if (state.requests.length >= REQUEST_LIMIT) return refuse('too-many-requests', action.client)
  const site = state.description.clients?.[client].site ?? ''
  if (state.isSiteLost[state.sites.indexOf(site)]) return refuse('site-down', site)
  if (action.verb === 'get' || action.verb === 'create') {
    const command =
      action.verb === 'get' ? { verb: action.verb, resource: action.resource ?? 'pods' } : { verb: action.verb }
    sendRequest(state, kernel, client, command)
    return null
  }
  const workload = state.workloads.findIndex(w => w.name === action.workload)
  if (workload < 0) return refuse('unknown-workload', action.workload)
  const { kind } = state.workloads[workload]
  if (action.verb === 'deploy' && kind !== 'deployment') return refuse('not-a-deployment', action.workload)
  if (kind === 'daemonset' || kind === 'pod') return refuse('not-scalable', action.workload)
  sendRequest(state, kernel, client, { ...action, workload })
  return null
}
