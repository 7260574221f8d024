/**
 * The instances of a database that an operator manages, modelled on CloudNativePG 1.30: which of them accept writes,
 * and which writes each one holds. A replica that reaches the primary is up to date at once; its lag is not modelled.
 */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import type { PlatformDescription } from './description.ts'
import { Code } from './events/index.ts'
import { areLinked, canReachApi, isRunning, siteOf } from './reachability.ts'
import { findReadyContainer } from './services.ts'
import type { Container, DatabaseInstance, ManagedDatabase, PlatformState, Vm } from './state.ts'

export interface RunningContainer {
  readonly vm: Vm
  readonly site: number
  readonly container: Container
}

export function createDatabase({ database, vms, workloads = [] }: PlatformDescription): ManagedDatabase | null {
  if (database?.operator === undefined) return null
  const indexOf = (name: string) => workloads.findIndex(workload => workload.name === name)
  const apiServer = vms.findIndex(({ name }) => name === database.apiServer)
  return {
    workload: indexOf(database.workload),
    operatorWorkload: indexOf(database.operator.workload),
    instances: new Map([[0, { isPrimary: true, writtenRequests: 0, streamsFrom: -1 }]]),
    confirmedRequests: 0,
    operatorLease: { holder: -1, renewedAt: 0 },
    apiConnection: apiServer < 0 ? null : { vm: apiServer, silentSince: -1 },
    primaryFailingSince: -1,
    promotion: null,
    promotionCount: 0,
    lostBeforeSynchronous: 0,
    erasedRequests: 0,
  }
}

/** The data of the StatefulSet's pod with this ordinal. A new ordinal starts as an empty replica. */
export function instanceOf({ instances }: ManagedDatabase, ordinal: number): DatabaseInstance {
  if (!instances.has(ordinal)) instances.set(ordinal, { isPrimary: false, writtenRequests: 0, streamsFrom: -1 })
  return instances.get(ordinal)!
}

/** The workload's containers that really run and have finished starting. */
export function runningContainers(state: PlatformState, workload: number): RunningContainer[] {
  const found: RunningContainer[] = []
  for (const vm of state.vms)
    for (const container of vm.containers)
      if (container.workload === workload && container.ready && isRunning(vm))
        found.push({ vm, site: siteOf(state, vm), container })
  return found
}

/** The running instances that take themselves for the primary. There are two until a replaced one stops. */
export const runningPrimaries = (state: PlatformState, database: ManagedDatabase) =>
  runningContainers(state, database.workload).filter(({ container }) => isPrimary(database, container))

export const isPrimary = ({ instances }: ManagedDatabase, { ordinal }: Pick<Container, 'ordinal'>) =>
  instances.get(ordinal)?.isPrimary ?? false

/** The primary that the database's Service leads to from this site, if it runs and can be reached. */
function primaryFrom(state: PlatformState, site: number): Container | null {
  const target = findReadyContainer(state, state.routes[site].databasePod)
  if (target === null || !areLinked(state, site, siteOf(state, target.vm))) return null
  return state.database === null || isPrimary(state.database, target.container) ? target.container : null
}

/**
 * A primary that is shutting down has left its Service, but the sessions that its own site had opened go on, even once
 * it has a successor. A synchronous one confirms nothing by then, so its clients reconnect.
 */
export function stoppingPrimaryFor(state: PlatformState, site: number, client?: Container): Container | null {
  if (state.database === null || client === undefined) return null
  if (state.description.database!.synchronous && state.routes[site].databasePod >= 0) return null
  const primaries = runningPrimaries(state, state.database)
  return primaries.find(each => each.site === site && hasOpenSession(state, client, each.container))?.container ?? null
}

/** From 1.31 on, a primary closes its sessions as soon as it starts to stop. */
const hasOpenSession = ({ description }: PlatformState, client: Container, { stoppingSince }: Container) =>
  !description.database!.primaryLease && stoppingSince >= 0 && client.readyAt < stoppingSince

/** The primary that confirms the writes of a pod on this site, or null if they fail. */
export function writablePrimaryFor(state: PlatformState, site: number, client: Container): Container | null {
  const primary = stoppingPrimaryFor(state, site, client) ?? primaryFrom(state, site)
  if (primary === null || state.database === null) return primary
  // During a smart shutdown, only the sessions that were already open go on.
  if (primary.stoppingSince >= 0 && !hasOpenSession(state, client, primary)) return null
  const isSynchronous = state.description.database!.synchronous
  return !isSynchronous || replicasOf(state, state.database, primary).length > 0 ? primary : null
}

/**
 * The running replicas that receive this primary's writes. One that is shutting down refuses new connections, those of
 * replicas too, but goes on feeding the replicas that it had.
 */
export function replicasOf(
  state: PlatformState,
  database: ManagedDatabase,
  primary: Container,
  running = runningContainers(state, database.workload),
): RunningContainer[] {
  const primarySite = running.find(({ container }) => container === primary)?.site ?? -1
  const isConnected = (site: number, { ordinal }: Container) =>
    primary.stoppingSince < 0
      ? primaryFrom(state, site) === primary
      : database.instances.get(ordinal)?.streamsFrom === primary.ordinal && areLinked(state, site, primarySite)
  return running.filter(({ site, container }) => !isPrimary(database, container) && isConnected(site, container))
}

/** Whether the first instance is the primary, and every other one follows it. */
export const isBackToStart = (state: PlatformState, database: ManagedDatabase) =>
  runningPrimaries(state, database).some(
    ({ container }) =>
      container.ordinal === 0 &&
      replicasOf(state, database, container).length === state.objects.replicas[database.workload] - 1,
  )

/** @param requests in units of 10⁻⁹ */
export function confirmWrites(database: ManagedDatabase, ordinal: number, requests: number): void {
  instanceOf(database, ordinal).writtenRequests += requests
  database.confirmedRequests += requests
}

export function replicateWrites(state: PlatformState, database: ManagedDatabase): void {
  const running = runningContainers(state, database.workload)
  const streams: { from: number; to: number }[] = []
  for (const { container: primary } of running) {
    if (!isPrimary(database, primary)) continue
    for (const { container } of replicasOf(state, database, primary, running))
      streams.push({ from: primary.ordinal, to: container.ordinal })
  }
  for (const instance of database.instances.values()) instance.streamsFrom = -1
  for (const { from, to } of streams) {
    const replica = instanceOf(database, to)
    replica.streamsFrom = from
    replica.writtenRequests = instanceOf(database, from).writtenRequests
  }
}

/** Confirmed requests that the current primary does not hold, in units of 10⁻⁹. */
export const lostWrites = ({ database, objects }: PlatformState) =>
  database === null
    ? 0
    : database.confirmedRequests - (database.instances.get(objects.primaryOrdinal)?.writtenRequests ?? 0)

/** The current primary's requests that no replica holds, in units of 10⁻⁹. */
export function uncopiedWrites({ objects }: PlatformState, { instances }: ManagedDatabase): number {
  const copies = [...instances.values()].filter(each => !each.isPrimary).map(each => each.writtenRequests)
  return Math.max(0, (instances.get(objects.primaryOrdinal)?.writtenRequests ?? 0) - Math.max(0, ...copies))
}

/** Whether the container is a primary although its failover has started, or another instance has taken over. */
export const isReplaced = ({ objects }: PlatformState, database: ManagedDatabase, container: Container) =>
  isPrimary(database, container) &&
  (container.ordinal === objects.primaryOrdinal
    ? objects.isFailingOver
    : isPrimary(database, { ordinal: objects.primaryOrdinal }))

/**
 * The operator and the instances exit if they cannot read the API. A replaced primary waits until it reaches its
 * successor, to discard its own writes (pg_rewind) and become a replica.
 */
export function tryToStart(
  state: PlatformState,
  kernel: Kernel,
  vm: Vm,
  container: Container,
): 'starts' | 'waits' | 'exits' {
  const { database } = state
  if (database === null || ![database.workload, database.operatorWorkload].includes(container.workload)) return 'starts'
  const site = siteOf(state, vm)
  if (container.workload === database.operatorWorkload) {
    if (canReachApi(state, site)) return 'starts'
    recordEvent(kernel, Code.OperatorBlocked, container.pod, container.workload, container.exitCount)
    return 'exits'
  }
  if (!canReachApi(state, site)) return 'exits'
  if (!isReplaced(state, database, container)) return 'starts'
  const successor = primaryFrom(state, site)
  if (successor === null || state.objects.isFailingOver) return 'waits'
  database.instances.set(container.ordinal, { ...instanceOf(database, successor.ordinal), isPrimary: false })
  database.erasedRequests = lostWrites(state)
  recordEvent(kernel, Code.PrimaryDemoted, container.pod, container.workload)
  return 'starts'
}
