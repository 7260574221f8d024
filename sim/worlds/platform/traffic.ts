/**
 * User traffic: requests are served, served late, or fail. They enter through a site's load balancer or, if none is
 * described, through every site with a running worker, and are split evenly among the pods or VMs in that site's
 * routes. Excess load queues up; once the wait exceeds the users' timeout, every request to that server fails.
 * This is a fluid model: rates are integers in 10⁻³ requests per second, and amounts are rate × µs.
 */
import { NOBODY } from '../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { confirmWrites, replicateWrites, writablePrimaryFor } from './database.ts'
import { DEFAULT_REQUEST_TIMEOUT } from './description.ts'
import { Code } from './events/index.ts'
import { findPod } from './kubernetes/api-objects.ts'
import { answersOn, isRunning, areLinked, siteOf } from './reachability.ts'
import { findReadyContainer } from './services.ts'
import type { RequestCounts, PlatformState, Server, Traffic, Vm } from './state.ts'
import { isStoragePaused } from './stretched-storage.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

const MILLI = 1_000
/** A queue holds at most 1.5 times the users' timeout of work; the excess is dropped. */
const QUEUE_LIMIT_FACTOR = 1.5

export function createTraffic(rate: number): Traffic {
  const zero: RequestCounts = { served: 0, degraded: 0, failed: 0 }
  return {
    rate,
    servers: [],
    flow: zero,
    previousFlow: zero,
    flowChangedAt: -1,
    total: zero,
    accumulatedUntil: 0,
    totalDowntime: 0,
    downSince: -1,
    failingSince: -1,
    longestOutage: 0,
    downtimeSinceCut: 0,
    lostRequests: 0,
    queueTimerId: 0,
  }
}

const requestTimeoutOf = ({ description: { service } }: PlatformState) => service?.patience ?? DEFAULT_REQUEST_TIMEOUT

/** Updates totals and backlogs for the time elapsed since the last call. */
export function accumulateTraffic(state: PlatformState, kernel: Kernel): void {
  const { traffic } = state
  const elapsed = kernel.now - traffic.accumulatedUntil
  if (elapsed === 0) return
  const { flow, total } = traffic
  traffic.total = {
    served: total.served + flow.served * elapsed,
    degraded: total.degraded + flow.degraded * elapsed,
    failed: total.failed + flow.failed * elapsed,
  }
  if (!isWaitingForStorage(state)) writeData(state, kernel, elapsed)
  for (const server of traffic.servers) {
    const maxBacklog = server.capacity * requestTimeoutOf(state) * QUEUE_LIMIT_FACTOR
    server.backlog = Math.min(maxBacklog, Math.max(0, server.backlog + (server.inflow - server.capacity) * elapsed))
  }
  traffic.accumulatedUntil = kernel.now
}

const isWaitingForStorage = (state: PlatformState) =>
  isStoragePaused(state) && state.vms.some(vm => vm.disk === 'stretched' && vm.role !== 'control-plane')

/** Records the requests served during `elapsed` µs in the database, or on the disks of the service's running VMs. */
function writeData(state: PlatformState, kernel: Kernel, elapsed: number): void {
  const { database, traffic } = state
  if (database !== null) {
    for (const { databaseOrdinal, inflow, isOverloaded } of traffic.servers)
      if (databaseOrdinal >= 0 && !isOverloaded) confirmWrites(database, databaseOrdinal, inflow * elapsed)
    replicateWrites(state, database)
  }
  const writtenRequests = (traffic.flow.served + traffic.flow.degraded) * elapsed
  if (writtenRequests === 0) return
  for (const vm of appVms(state)) {
    // Each VM records all the requests, as if they shared one volume on stretched storage.
    if (isRunning(vm)) vm.data = { writtenRequests: vm.data.writtenRequests + writtenRequests, writtenAt: kernel.now }
  }
}

export const appVms = ({ vms, description: { service } }: PlatformState) =>
  vms.filter(vm => service?.vms?.includes(vm.name))

export function refreshTraffic(state: PlatformState, kernel: Kernel): void {
  if (!state.needsRefresh) return
  state.needsRefresh = false
  if (state.description.service === undefined) return
  accumulateTraffic(state, kernel)
  const before = state.traffic.flow
  const failed = distributeInflow(state)
  updateOverload(state, kernel)
  const flow = flowOf(state, failed)
  if (flow.served === before.served && flow.degraded === before.degraded && flow.failed === before.failed) return
  if (state.traffic.flowChangedAt < kernel.now) state.traffic.previousFlow = kernel.now === 0 ? flow : before
  state.traffic.flowChangedAt = kernel.now
  state.traffic.flow = flow
  if (before.failed === 0) state.traffic.failingSince = kernel.now
  recordEvent(kernel, Code.ServiceChanged, ...rateFieldsOf(flow))
  trackOutage(state, kernel)
}

const toRequestsPerSecond = (rate: number) => Math.round(rate / MILLI)

const rateFieldsOf = ({ served, degraded, failed }: RequestCounts) =>
  [toRequestsPerSecond(served), toRequestsPerSecond(degraded), toRequestsPerSecond(failed)] as const

/** One site per equal share of the customers. */
export function entrySitesOf(state: PlatformState): readonly number[] {
  if (state.addresses) return state.addresses.service.clientRoutes.map(route => route.value)
  const workers = workersOf(state).filter(isRunning)
  return [...state.sites.keys()].filter(site => workers.some(vm => siteOf(state, vm) === site))
}

/** A control plane counts if it has no taint, or if it runs one of the service's pods all the same. */
function workersOf(state: PlatformState): readonly Vm[] {
  if (state.description.service?.vms !== undefined) return appVms(state)
  const runsService = (vm: Vm) =>
    vm.containers.some(({ pod }) => state.routes[siteOf(state, vm)].servicePods.includes(pod))
  return state.vms.filter(vm => vm.role === 'node' || state.nodeSpecs[vm.node]?.taints.length === 0 || runsService(vm))
}

/** Sets each server's inflow, and returns the rate of the requests that reach none. */
function distributeInflow(state: PlatformState): number {
  const { traffic } = state
  const rate = traffic.rate * MILLI
  const address = state.addresses?.service
  const entrySites = entrySitesOf(state)
  for (const server of traffic.servers) server.inflow = 0
  if (entrySites.length === 0) return rate
  let failed = 0
  for (const [i, site] of entrySites.entries()) {
    const share = integerShare(rate, entrySites.length, i)
    failed += address && !answersOn(state, address, site) ? share : addInflowFromSite(state, site, share)
  }
  return failed
}

/** The i-th of n integer shares that add up to `rate`. */
const integerShare = (rate: number, n: number, i: number) => Math.floor(rate / n) + (i < rate % n ? 1 : 0)

/** Shares a site's requests among its targets, and returns the rate of those whose target cannot answer. */
function addInflowFromSite(state: PlatformState, site: number, rate: number): number {
  const targets = targetsOf(state, site)
  if (targets.length === 0) return rate
  let failed = 0
  for (const [i, target] of targets.entries()) {
    const share = integerShare(rate, targets.length, i)
    if (target === null) failed += share
    else getOrCreateServer(state, target).inflow += share
  }
  return failed
}

type Target = Pick<Server, 'id' | 'capacity' | 'databaseOrdinal'>

export const targetsOf = (state: PlatformState, site: number) =>
  state.description.service?.vms === undefined ? podTargets(state, site) : hostTargets(state, site)

/** Whether some of the requests that enter through this site reach a pod or VM that can answer them. */
export const canServeFrom = (state: PlatformState, site: number) => targetsOf(state, site).some(Boolean)

/** The pods in this site's routes; null for one that cannot answer. */
const podTargets = (state: PlatformState, site: number) =>
  endpointsFor(state, site)
    .map(pod => followRequest(state, site, pod))
    .map(target => (typeof target === 'string' ? null : target))

/** Where a request from this site to this pod is served, or else which of the pod and its database does not answer. */
export function followRequest(state: PlatformState, site: number, pod: number): Target | 'pod' | 'database' {
  const { service, database } = state.description
  const location = findReadyContainer(state, pod)
  if (location === null || !areLinked(state, site, siteOf(state, location.vm))) return 'pod'
  const primary = database && writablePrimaryFor(state, siteOf(state, location.vm), location.container)
  if (primary === null) return 'database'
  return { id: pod, capacity: (service?.capacity ?? 0) * MILLI, databaseOrdinal: primary?.ordinal ?? -1 }
}

/** Zones come from the nodes' labels, which do not follow a VM to another site. */
export function endpointsFor(state: PlatformState, site: number): readonly number[] {
  const { servicePods } = state.routes[site]
  if (state.description.service?.trafficDistribution === undefined) return servicePods
  const sameZonePods = servicePods.filter(
    id => state.nodeSpecs[findPod(state.objects, id)?.node ?? -1]?.zone === state.sites[site],
  )
  return sameZonePods.length > 0 ? sameZonePods : servicePods
}

/** The hosts with a reachable VM of the service. The load balancer's health checks exclude the others. */
function hostTargets(state: PlatformState, site: number): readonly Target[] {
  const hosts = [
    ...new Set(
      appVms(state)
        .filter(vm => isRunning(vm) && areLinked(state, site, siteOf(state, vm)))
        .map(vm => vm.host),
    ),
  ]
  return hosts.map(host => ({ id: host, capacity: state.hosts[host].capacity * MILLI, databaseOrdinal: -1 }))
}

function getOrCreateServer({ traffic: { servers } }: PlatformState, target: Target): Server {
  let server = servers.find(({ id }) => id === target.id)
  if (server === undefined) servers.push((server = { ...target, inflow: 0, backlog: 0, isOverloaded: false }))
  server.databaseOrdinal = target.databaseOrdinal
  return server
}

/** Marks overloaded servers, and schedules a refresh for when a queue next crosses the limit or empties. */
function updateOverload(state: PlatformState, kernel: Kernel): void {
  const { traffic } = state
  traffic.servers = traffic.servers.filter(s => s.inflow > 0)
  let nextThresholdDelay = Infinity
  const before = overloadedSites(state)
  for (const server of traffic.servers) {
    // The backlog at which the wait equals the users' timeout.
    const limit = server.capacity * requestTimeoutOf(state)
    const growth = server.inflow - server.capacity
    const isOverloaded = server.backlog >= limit
    server.isOverloaded = isOverloaded
    if (!isOverloaded && growth > 0)
      nextThresholdDelay = Math.min(nextThresholdDelay, Math.ceil((limit - server.backlog) / growth))
    // A shrinking queue next changes state when it falls below the limit, or else when it empties.
    if (growth < 0 && server.backlog > 0)
      nextThresholdDelay = Math.min(
        nextThresholdDelay,
        Math.floor((server.backlog - (isOverloaded ? limit : 0)) / -growth) + 1,
      )
  }
  const after = overloadedSites(state)
  for (const site of after) if (!before.includes(site)) recordEvent(kernel, Code.Overloaded, site)
  for (const site of before) if (!after.includes(site)) recordEvent(kernel, Code.Relieved, site)
  traffic.queueTimerId++
  if (nextThresholdDelay < Infinity)
    schedule(kernel, nextThresholdDelay, ScheduledKind.QueueThreshold, NOBODY, traffic.queueTimerId)
}

const overloadedSites = (state: PlatformState): readonly number[] => [
  ...new Set(state.traffic.servers.filter(s => s.isOverloaded).map(s => siteOfServer(state, s))),
]

/** A server's `id` is a host index if the service runs on VMs, otherwise a pod id. */
export function siteOfServer(state: PlatformState, { id }: Server): number {
  if (state.description.service?.vms !== undefined) return state.hosts[id].site
  const location = findReadyContainer(state, id)
  return location === null ? 0 : siteOf(state, location.vm)
}

export function handleQueueThreshold(state: PlatformState, timerId: number): void {
  if (timerId === state.traffic.queueTimerId) state.needsRefresh = true
}

export function outcomeAt(state: PlatformState, { inflow, capacity, backlog, isOverloaded }: Server) {
  if (isOverloaded) return 'overloaded'
  return backlog > 0 || inflow > capacity || isWaitingForStorage(state) ? 'late' : 'served'
}

function flowOf(state: PlatformState, unrouted: number): RequestCounts {
  let [served, degraded, failed] = [0, 0, unrouted]
  for (const server of state.traffic.servers) {
    const outcome = outcomeAt(state, server)
    if (outcome === 'overloaded') failed += server.inflow
    else if (outcome === 'late') degraded += server.inflow
    else served += server.inflow
  }
  return { served, degraded, failed }
}

/** An outage lasts as long as no request is served. */
function trackOutage(state: PlatformState, kernel: Kernel): void {
  const { traffic } = state
  const isDown = traffic.flow.served + traffic.flow.degraded === 0
  if (isDown && traffic.downSince < 0) traffic.downSince = kernel.now
  if (isDown || traffic.downSince < 0) return
  const outageDuration = kernel.now - traffic.downSince
  traffic.totalDowntime += outageDuration
  traffic.longestOutage = Math.max(traffic.longestOutage, outageDuration)
  traffic.downtimeSinceCut += outageDuration
  traffic.downSince = -1
  recordEvent(kernel, Code.ServiceRestored, Math.round(outageDuration / 1_000))
}

/** Records the periodic traffic sample, which also paces playback while nothing else happens. */
export function handleSample(state: PlatformState, kernel: Kernel): void {
  const { sample } = state.settings
  schedule(kernel, sample, ScheduledKind.Sample, NOBODY, null)
  recordEvent(kernel, Code.Sampled, ...rateFieldsOf(state.traffic.flow), sample / 1_000)
}
