/**
 * Builds the initial state: every VM runs, pods are ready, and the periodic timers are scheduled. Sites, hosts, VMs and
 * nodes are referred to by index. An index or a time of -1 means none.
 */
import { createProcess, ProcessStatus } from '../../kernel/process.ts'
import { NOBODY } from '../../kernel/queue.ts'
import { randomInt, streamOf } from '../../kernel/random.ts'
import type { Kernel } from '../../kernel/world.ts'
import { createDatabase } from './database.ts'
import { startOperator } from './database-operator.ts'
import { createCopy, replicaSiteOf } from './disk-copies.ts'
import { DEFAULT_BOOT_DURATION, settingsOf, type PlatformDescription } from './description.ts'
import { createAddresses } from './entry-point.ts'
import { scheduleIsolationCheck } from './isolation-check.ts'
import { ElectedComponent } from './kubernetes/controller-state.ts'
import { createInitialPods } from './kubernetes/initial-pods.ts'
import { startLeaderElection } from './kubernetes/leader-election.ts'
import { createNodeSpec, UNLABELLED_ZONE } from './kubernetes/node-spec.ts'
import { usageOf } from './kubernetes/node-usage.ts'
import { createPodSpecs } from './kubernetes/pod-spec.ts'
import { bestPrimaryCandidate } from './primary-host.ts'
import { VmPhase, type PlatformState, type Vm } from './state.ts'
import { createStretchedStorage } from './stretched-storage.ts'
import { createTraffic, refreshTraffic } from './traffic.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

export function build(description: PlatformDescription, kernel: Kernel): PlatformState {
  const state = createState(description)
  // One simulator process per VM. A timer owned by a VM dies with it, unlike one owned by `NOBODY`.
  for (const _ of state.vms) kernel.processes.push({ ...createProcess(), status: ProcessStatus.Up, incarnation: 1 })
  createInitialPods(state)
  initializeEndpoints(state)
  startTimers(state, kernel)
  if (state.settings.ha)
    state.primaryHosts.push({ host: bestPrimaryCandidate(state, [...state.sites.keys()]), electedAt: 0 })
  refreshTraffic(state, kernel)
  return state
}

function createState(description: PlatformDescription): PlatformState {
  const settings = settingsOf(description)
  const sites = description.sites.map(s => s.name)
  const hosts = description.hosts.map(host => ({
    name: host.name,
    site: sites.indexOf(host.site),
    capacity: host.capacity ?? 0,
    up: true,
    isolated: false,
    lastHeartbeatAt: -1,
  }))
  // The VM index of each Kubernetes Node. An `app` VM is outside the cluster, and the role `node` is a worker.
  const nodes = description.vms.flatMap((vm, index) => (vm.role === 'app' ? [] : [index]))
  const vms = description.vms.map((vm, index): Vm => ({
    index,
    node: nodes.indexOf(index),
    name: vm.name,
    role: vm.role,
    disk: vm.disk ?? 'local',
    bootDuration: vm.boot ?? DEFAULT_BOOT_DURATION,
    homeSite: hosts.find(host => host.name === vm.host)!.site,
    placement: vm.placement,
    host: hosts.findIndex(host => host.name === vm.host),
    phase: VmPhase.Running,
    phaseStartedAt: 0,
    stuckReason: 0,
    lostAt: -1,
    lossNoticedAt: -1,
    data: { writtenRequests: 0, writtenAt: 0 },
    copies: [],
    bootCopy: null,
    containers: [],
  }))
  const nodeSpecs = nodes.map(i =>
    createNodeSpec(description.vms[i], settings.zones ? sites[hosts[vms[i].host].site] : null),
  )
  const workloads = description.workloads ?? []
  return {
    description,
    settings,
    prefersSameZoneFromStart: description.service?.trafficDistribution !== undefined,
    workloads,
    sites,
    isSiteLost: sites.map(() => false),
    stoppedParts: [],
    linkCuts: new Array<number>(sites.length * sites.length).fill(0),
    linkCutTimes: new Array<number>(sites.length * sites.length).fill(0),
    hosts,
    primaryHosts: [],
    hostElectionEnds: sites.map(() => -1),
    stretchedStorage: createStretchedStorage(description),
    vms,
    nodes,
    controlPlanes: nodes.filter(i => vms[i].role === 'control-plane'),
    nodeSpecs,
    nodesByName: new Map(nodeSpecs.map(({ name }, node) => [name, node])),
    podSpecs: createPodSpecs(workloads, settings.defaultUnreachableTolerationSeconds),
    zones: [...new Set([...(settings.zones ? sites : [UNLABELLED_ZONE]), ...nodeSpecs.map(spec => spec.zone)])],
    podNames: [],
    podNameCounters: new Map(),
    bindingCounts: workloads.map(() => 0),
    readyCounts: workloads.map(() => 0),
    objects: {
      nodes: nodes.map(vm => ({
        vm,
        registered: true,
        ready: true,
        leaseRenewedAt: 0,
        taintedAt: -1,
        outOfService: false,
      })),
      pods: [],
      podsByWorkload: workloads.map(() => []),
      podsByNode: nodes.map(() => []),
      unboundPods: [],
      usageByNode: nodes.map(() => usageOf([], [])),
      replicas: [],
      generations: workloads.map(() => 1),
      endpoints: [],
      primaryOrdinal: 0,
      isFailingOver: false,
      primaryPod: -1,
      events: [],
    },
    volumes: new Map(),
    leaderLeases: Object.values(ElectedComponent).map(() => ({ holder: -1, renewedAt: 0, observations: new Map() })),
    controllerManager: {
      startedAt: -1,
      nodeLeases: [],
      taintQueues: [],
      areAllZonesDown: false,
      evictionDeadlines: new Map(),
      missingSince: new Map(),
    },
    store: null,
    forcedVm: -1,
    apiUp: vms.some(vm => vm.role === 'control-plane'),
    apiLostAt: -1,
    apiRestoredAt: -1,
    loadBalancers: sites.map(() => ({ dropTimes: new Map(), lastBackend: -1 })),
    disruption: null,
    addresses: createAddresses(description),
    routes: sites.map(() => ({ servicePods: [], databasePod: -1 })),
    traffic: createTraffic(description.service?.rate ?? 0),
    requests: [],
    blockedRequests: new Map(),
    recoveries: [],
    forceDeletedPodNames: new Set(),
    database: createDatabase(description),
    workQueue: null,
    nextEventRow: 0,
    needsRefresh: true,
  }
}

function initializeEndpoints({ description: { service, database }, workloads, objects, routes }: PlatformState): void {
  const readyPodsOf = (name: string | undefined) =>
    objects.pods.filter(p => p.ready && workloads[p.workload].name === name)
  objects.endpoints = readyPodsOf(service?.workload).map(p => p.id)
  objects.primaryPod = readyPodsOf(database?.workload)[0]?.id ?? -1
  for (const site of routes.keys()) routes[site] = { servicePods: objects.endpoints, databasePod: objects.primaryPod }
}

function startTimers(state: PlatformState, kernel: Kernel): void {
  const {
    description: { storage },
    settings,
    vms,
  } = state
  for (const vm of vms) {
    if (vm.node >= 0) {
      const offset =
        settings.leaseSpread === 0 ? 0 : randomInt(streamOf(kernel.random, `${vm.name}/lease`), settings.leaseSpread)
      schedule(kernel, offset % settings.nodeLeaseRenewInterval, ScheduledKind.RenewNodeLease, vm.index, null)
    }
    const otherSite = replicaSiteOf(state, vm)
    if (vm.disk === 'replicated' && storage?.every !== undefined && otherSite !== undefined) {
      vm.copies = [createCopy(state, kernel.now, vm, 'replica', otherSite)]
      schedule(kernel, storage.every, ScheduledKind.Replicate, NOBODY, vm.index)
    }
    if (vm.role !== 'node' && storage?.backup !== undefined) {
      vm.copies = [...vm.copies, createCopy(state, kernel.now, vm, 'backup', state.sites.indexOf(storage.backup.to))]
      schedule(kernel, storage.backup.first ?? storage.backup.every, ScheduledKind.Backup, NOBODY, vm.index)
    }
  }
  startLeaderElection(state, kernel)
  if (state.database !== null) startOperator(state, kernel, state.database)
  scheduleIsolationCheck(state, kernel)
  schedule(kernel, settings.sample, ScheduledKind.Sample, NOBODY, null)
}
