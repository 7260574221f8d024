/** Converts the state of the simulated VMs and Kubernetes cluster into display data, documented in `view.ts`. */
import { SECOND } from '../../kernel/time.ts'
import type { Kernel } from '../../kernel/world.ts'
import { lostWrites } from './database.ts'
import { holdersOf } from './entry-point.ts'
import { STUCK_REASON_NAMES } from './enums.ts'
import { entryPointView, isOperatorBlocked, managedDatabaseView, stretchedStorageView } from './failover-views.ts'
import {
  ContainerStatus,
  isBound,
  isTerminating,
  PENDING_REASON_NAMES,
  type NodeObject,
  type Pod,
} from './kubernetes/api-objects.ts'
import { diagnoseApi, ERROR_SUMMARIES } from './kubernetes/kubectl-errors.ts'
import { REGION_LABEL, UNREACHABLE_NO_EXECUTE, ZONE_LABEL } from './kubernetes/node-spec.ts'
import { podTemplateOf } from './kubernetes/pod-template.ts'
import { toleratedSeconds } from './kubernetes/selectors.ts'
import {
  activeControllerManager,
  canReachApiEndpoint,
  controlPlanes,
  isApiUp,
  isEntryPointDown,
  isRunning,
  siteOf,
  vmOfNode,
} from './reachability.ts'
import { routeViews } from './route-views.ts'
import { majorityOf } from './rules.ts'
import { findReadyContainer } from './services.ts'
import { RequestOutcome, VmPhase, type PlatformState, type RequestCounts, type Vm } from './state.ts'
import { isStretchedStorageAvailable } from './stretched-storage.ts'
import { siteOfServer } from './traffic.ts'
import type { CommonView, HealthView, NodeView, PlatformView, PodView, ServiceView, VmView } from './view.ts'
import { findRestartHost } from './vm-placement.ts'

const READY_CONDITION = { status: 'True', reason: 'KubeletReady' } as const
const UNKNOWN_CONDITION = { status: 'Unknown', reason: 'NodeStatusUnknown' } as const
const VM_STATUSES = ['running', 'booting', 'lost', 'stuck'] as const
const REQUEST_OUTCOMES = ['waiting', 'ok', 'failed'] as const
const MAX_REQUESTS = 24
const MAX_EVENTS = 24

export function view(state: PlatformState, kernel: Kernel): PlatformView {
  const { sites, hosts, vms, description } = state
  const activeControllerVm = activeControllerManager(state)
  const readyContainers = vms.filter(isRunning).flatMap(vm => vm.containers.filter(container => container.ready))
  const alivePods = new Set(readyContainers.map(container => container.pod))
  const restartingPods = new Set(
    vms.flatMap(vm => vm.containers.filter(c => !c.ready && c.exitCount > 0).map(c => c.pod)),
  )
  const aliveCounts = state.workloads.map(() => 0)
  for (const { workload } of readyContainers) aliveCounts[workload]++
  const nodesOf = (role: Vm['role']) =>
    state.objects.nodes.filter(node => vms[node.vm].role === role).map(node => nodeView(state, kernel, node))
  const podIds = new Set(state.objects.pods.map(p => p.id))
  return {
    startsAt: state.settings.startsAt ?? null,
    sites: sites.map((name, i) => ({
      name,
      lost: state.isSiteLost[i],
      witness: name === description.storage?.witness,
      hasStretchedStorage: isStretchedStorageAvailable(state, i),
      reachesApi: canReachApiEndpoint(state, i),
    })),
    hosts: hosts.map(h => ({ name: h.name, site: sites[h.site], up: h.up, isolated: h.isolated })),
    stoppedParts: state.stoppedParts,
    vms: vms.map(vm => vmView(state, kernel, vm, vm === activeControllerVm)),
    nodes: nodesOf('node'),
    controlPlaneNodes: nodesOf('control-plane'),
    workloads: state.workloads.map((workload, i) => ({
      name: workload.name,
      kind: workload.kind,
      replicas: state.objects.replicas[i],
      pinned: workload.pinned ?? '',
      evictionDelay: evictionDelayOf(state, i),
      volume: workload.volume ?? 'none',
      alive: aliveCounts[i],
      topologySpreadConstraints: podTemplateOf(workload).topologySpreadConstraints,
    })),
    pods: state.objects.pods.map(p => podView(state, p, alivePods.has(p.id), restartingPods.has(p.id))),
    events: state.objects.events
      .slice(-MAX_EVENTS)
      .map(({ type, reason, object, message, count, firstAt, lastAt }) => ({
        type,
        reason,
        object,
        message,
        count,
        first: floorToSecond(kernel.now - firstAt),
        last: floorToSecond(kernel.now - lastAt),
      })),
    // Containers that still run although their Pod object is gone.
    strays: vms
      .filter(isRunning)
      .flatMap(vm =>
        vm.containers.filter(c => !podIds.has(c.pod)).map(c => ({ name: state.podNames[c.pod], node: vm.name })),
      ),
    store: null,
    service: serviceView(state, kernel),
    database: description.database?.workload ?? '',
    operator: description.database?.operator?.workload ?? '',
    operatorBlocked: isOperatorBlocked(state),
    clients: (description.clients ?? []).map((c, client) => ({
      name: c.name,
      site: c.site,
      requests: state.requests
        .flatMap((entry, id) =>
          entry.client === client
            ? [
                {
                  id,
                  label: entry.text,
                  command: entry.command,
                  sentAt: entry.sentAt,
                  answeredAt: entry.endedAt,
                  outcome: REQUEST_OUTCOMES[entry.outcome],
                  error: entry.outcome === RequestOutcome.Failed ? entry.error : '',
                },
              ]
            : [],
        )
        .slice(-MAX_REQUESTS),
    })),
    // Spreads come last: V8 adds the fields that follow one much more slowly.
    ...(state.settings.hideVotes && { hideVotes: true }),
    ...(state.settings.drawing && { drawing: state.settings.drawing }),
    ...(state.stretchedStorage.isInUse && { stretchedStorage: stretchedStorageView(state) }),
    ...(state.addresses && { entryPoint: entryPointView(state) }),
    ...commonView(state, kernel),
  }
}

export function healthView(state: PlatformState, kernel: Kernel): HealthView {
  const { sites, addresses, description } = state
  return {
    sites: sites.map((name, i) => ({ name, lost: state.isSiteLost[i] })),
    vms: controlPlanes(state).map(vm => ({
      role: vm.role,
      site: sites[siteOf(state, vm)],
      initialSite: sites[vm.homeSite],
      status: VM_STATUSES[vm.phase],
    })),
    service: description.service ? { ...perSecond(state.traffic.flow), lost: lostRequestsOf(state) } : null,
    ...(addresses && { entryPoint: { service: { holders: holdersOf(state, addresses.service).map(i => sites[i]) } } }),
    ...commonView(state, kernel),
  }
}

function commonView(state: PlatformState, kernel: Kernel): CommonView {
  const { vms } = state
  const controlPlaneVms = controlPlanes(state)
  const answers = isApiUp(state)
  const { disruption, isDisrupted } = disruptionView(state, kernel)
  return {
    links: linkViews(state),
    controlPlane: {
      members: controlPlaneVms.length,
      up: controlPlaneVms.filter(isRunning).length,
      quorum: majorityOf(controlPlaneVms.length),
      answers,
      downtime: apiDowntime(state, kernel),
      gracePeriod: state.settings.nodeMonitorGracePeriod,
      holder: activeControllerManager(state)?.name ?? '',
      error: answers
        ? ''
        : ERROR_SUMMARIES[diagnoseApi(isEntryPointDown(state) ? [] : controlPlaneVms.filter(isRunning), kernel.now)],
      disruption,
      isDisrupted,
    },
    primary: state.podNames[state.objects.primaryPod] ?? '',
    recoveries: state.recoveries
      .filter(entry => vms[entry.vm].role !== 'node')
      .map(entry => ({ vm: vms[entry.vm].name, kind: entry.kind, rpo: entry.rpo, rto: entry.rto, at: entry.at })),
    ...(state.database && { managedDatabase: managedDatabaseView(state, state.database) }),
  }
}

function linkViews({ sites, linkCuts, linkCutTimes }: PlatformState): CommonView['links'] {
  const links: CommonView['links'][number][] = []
  for (let a = 0; a < sites.length; a++) {
    for (let b = a + 1; b < sites.length; b++) {
      const [from, to, index] = [sites[a], sites[b], a * sites.length + b]
      links.push(linkCuts[index] === 1 ? { from, to, cut: true, cutAt: linkCutTimes[index] } : { from, to, cut: false })
    }
  }
  return links
}

/** Ages are rounded down so that a view changes at most once a second. */
const floorToSecond = (micros: number) => Math.floor(micros / 1_000_000) * 1_000_000

/**
 * Length of the current or latest API outage, µs. It is 0 if the API never went down (`apiLostAt` is -1), or if a VM
 * was lost since then without stopping it. After a cut link, it is the time for which that cut stopped the service.
 */
function apiDowntime(state: PlatformState, kernel: Kernel): number {
  const { apiUp, apiLostAt, apiRestoredAt, vms, linkCuts, linkCutTimes, traffic } = state
  if (!apiUp && apiLostAt >= 0) return floorToSecond(kernel.now - apiLostAt)
  const [cutAt, vmLostAt] = [Math.max(...linkCutTimes), Math.max(...vms.map(vm => vm.lostAt))]
  if (cutAt > Math.max(0, apiRestoredAt, vmLostAt)) return linkCuts.includes(1) ? 0 : traffic.downtimeSinceCut
  return apiLostAt < 0 || vmLostAt > apiRestoredAt ? 0 : apiRestoredAt - apiLostAt
}

function evictionDelayOf({ podSpecs }: PlatformState, workload: number) {
  const seconds = toleratedSeconds([UNREACHABLE_NO_EXECUTE], podSpecs[workload].tolerations)
  return seconds === Infinity ? null : seconds * SECOND
}

function disruptionView({ disruption }: PlatformState, { now }: Kernel) {
  if (disruption === null) return { disruption: 0, isDisrupted: false }
  const { startedAt, endedAt } = disruption
  const isDisrupted = endedAt < 0 || now < endedAt
  return { disruption: floorToSecond((isDisrupted ? now : endedAt) - startedAt), isDisrupted }
}

function vmView(state: PlatformState, kernel: Kernel, vm: Vm, isActiveController: boolean): VmView {
  const newestCopies = (['replica', 'backup', 'snapshot'] as const).flatMap(kind =>
    vm.copies.filter(copy => copy.kind === kind).slice(-1),
  )
  return {
    name: vm.name,
    role: vm.role,
    host: state.hosts[vm.host].name,
    site: state.sites[siteOf(state, vm)],
    initialSite: state.sites[vm.homeSite],
    status: VM_STATUSES[vm.phase],
    since: vm.phaseStartedAt,
    disk: vm.disk,
    isolated: state.hosts[vm.host].isolated,
    lostAt: vm.lostAt,
    acts: isActiveController,
    copies: newestCopies.map(copy => ({
      kind: copy.kind,
      site: state.sites[copy.kind === 'snapshot' ? siteOf(state, vm) : copy.site],
      age: floorToSecond(kernel.now - copy.takenAt),
      takenAt: copy.takenAt,
      // A snapshot is stored with the VM's own disk, so it needs a connected host that can read that disk.
      usable:
        copy.kind !== 'snapshot'
          ? !state.isSiteLost[copy.site]
          : isRunning(vm)
            ? !state.hosts[vm.host].isolated
            : findRestartHost(state, vm, true) >= 0,
    })),
    ...(vm.movedAt !== undefined && { movedAt: vm.movedAt }),
    ...(vm.phase === VmPhase.Stuck && { why: STUCK_REASON_NAMES[vm.stuckReason] }),
    ...(vm.placement && { placement: vm.placement }),
  }
}

function nodeView(state: PlatformState, kernel: Kernel, node: NodeObject): NodeView {
  const vm = state.vms[node.vm]
  const { labels, taints } = state.nodeSpecs[vm.node]
  return {
    name: vm.name,
    site: state.sites[siteOf(state, vm)],
    zone: labels.get(ZONE_LABEL) ?? '',
    region: labels.get(REGION_LABEL) ?? '',
    registered: node.registered,
    ready: node.ready,
    condition: node.ready ? READY_CONDITION : UNKNOWN_CONDITION,
    taintEffects: taints.map(taint => taint.effect),
    tainted: node.taintedAt >= 0,
    outOfService: node.outOfService,
    silent: floorToSecond(kernel.now - node.leaseRenewedAt),
    running: isRunning(vm),
  }
}

function podView(state: PlatformState, pod: Pod, alive: boolean, isRestarting: boolean): PodView {
  const status = isTerminating(pod)
    ? 'Terminating'
    : !isBound(pod)
      ? 'Pending'
      : pod.containerStatus === ContainerStatus.NotStarted
        ? 'ContainerCreating'
        : 'Running'
  const name = state.podNames[pod.id]
  const isRecreated = state.workloads[pod.workload].kind === 'statefulset' && state.podNames.indexOf(name) < pod.id
  const workload = state.workloads[pod.workload].name
  return {
    name,
    workload,
    node: !isBound(pod) ? '' : vmOfNode(state, pod.node).name,
    status,
    ready: pod.containerStatus === ContainerStatus.Ready ? '1/1' : '0/1',
    alive,
    isRestarting,
    why: PENDING_REASON_NAMES[pod.pendingReason],
    message: pod.schedulingError,
    release: pod.generation,
    ...(isRecreated && { isRecreated }),
    ...(workload === state.description.database?.workload && { role: databaseRoleOf(state, pod) }),
  }
}

function databaseRoleOf({ objects }: PlatformState, { ordinal }: Pod): PodView['role'] {
  const isPrimary = ordinal === objects.primaryOrdinal
  if (ordinal === 0) return isPrimary ? 'primary' : 'former-primary'
  return isPrimary ? 'promoted' : 'replica'
}

function serviceView(state: PlatformState, kernel: Kernel): ServiceView | null {
  const {
    description: { service },
    traffic,
  } = state
  if (service === undefined) return null
  // `traffic.flow` is in 10⁻³ requests per second. Totals are in 10⁻⁹ requests, counted up to `accumulatedUntil`.
  const elapsed = kernel.now - traffic.accumulatedUntil
  const sum = (key: 'served' | 'degraded' | 'failed') => traffic.total[key] + traffic.flow[key] * elapsed
  const totalRequests = sum('served') + sum('degraded') + sum('failed')
  const currentOutage = traffic.downSince < 0 ? 0 : kernel.now - traffic.downSince
  return {
    name: service.name,
    rate: traffic.rate,
    endpoints: endpointViews(state),
    routes: routeViews(state),
    previous: { ...perSecond(traffic.previousFlow), until: traffic.flowChangedAt },
    availability: totalRequests === 0 ? 1 : (sum('served') + sum('degraded')) / totalRequests,
    down: traffic.totalDowntime + currentOutage,
    longest: Math.max(traffic.longestOutage, currentOutage),
    failingFor: traffic.flow.failed > 0 ? floorToSecond(kernel.now - traffic.failingSince) : 0,
    prefersSameZone: service.trafficDistribution !== undefined,
    prefersSameZoneFromStart: state.prefersSameZoneFromStart,
    workload: service.workload ?? '',
    lost: lostRequestsOf(state),
    loads: loadViews(state),
    ...perSecond(traffic.flow),
  }
}

const lostRequestsOf = (state: PlatformState) => Math.round((state.traffic.lostRequests + lostWrites(state)) / 1e9)

const perSecond = ({ served, degraded, failed }: RequestCounts): RequestCounts => ({
  served: served / 1_000,
  degraded: degraded / 1_000,
  failed: failed / 1_000,
})

function endpointViews(state: PlatformState): ServiceView['endpoints'] {
  const { service } = state.description
  if (service?.vms !== undefined)
    return service.vms.map(name => ({
      name,
      alive: state.vms.some(vm => vm.name === name && isRunning(vm)),
    }))
  const routedPodIds = [
    ...new Set(state.routes.filter((_, site) => !state.isSiteLost[site]).flatMap(r => r.servicePods)),
  ]
  return routedPodIds.map(id => ({ name: state.podNames[id], alive: findReadyContainer(state, id) !== null }))
}

function loadViews(state: PlatformState): ServiceView['loads'] {
  return state.sites.flatMap((site, siteIndex) => {
    const servers = state.traffic.servers.filter(server => siteOfServer(state, server) === siteIndex)
    if (servers.length === 0) return []
    const sum = (rate: 'inflow' | 'capacity') => servers.reduce((all, server) => all + server[rate], 0) / 1_000
    const collapsed = servers.some(server => server.isOverloaded)
    return [{ site, inflow: sum('inflow'), capacity: sum('capacity'), collapsed }]
  })
}
