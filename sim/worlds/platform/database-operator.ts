/**
 * The database's operator, modelled on CloudNativePG 1.30 (cluster_controller.go, replicas.go). One of its pods holds a
 * Lease, and exits if it cannot renew it. It replaces the primary only once Kubernetes has marked that pod not Ready,
 * so it does nothing about a primary that it cannot reach but whose kubelet reaches the API. A failover that has
 * started is never called off: an old primary that returns stops, and waits for its successor (instance_startup.go).
 */
import { NOBODY } from '../../kernel/queue.ts'
import type { Micros } from '../../kernel/time.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import {
  instanceOf,
  isPrimary,
  isReplaced,
  replicasOf,
  runningContainers,
  runningPrimaries,
  type RunningContainer,
} from './database.ts'
import { Code } from './events/index.ts'
import { findPod, isTerminating } from './kubernetes/api-objects.ts'
import { exitContainer } from './kubernetes/kubelet.ts'
import { enqueueAll } from './kubernetes/work-queue.ts'
import { areLinked, canReachApi } from './reachability.ts'
import type { ManagedDatabase, PlatformState } from './state.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

/** The defaults of the operator's Lease. The primary's own Lease, new in 1.30, has the same ones. */
const LEASE_DURATION: Micros = 15_000_000
export const RENEW_DEADLINE: Micros = 10_000_000
export const RETRY_PERIOD: Micros = 2_000_000
/** The operator's grace period of 10 s, then the 60 s for which the API still accepts the token of a deleted pod. */
const TOKEN_LIFE_AFTER_DELETION: Micros = 70_000_000

export function startOperator(state: PlatformState, kernel: Kernel, database: ManagedDatabase): void {
  const [firstPod] = state.objects.podsByWorkload[database.operatorWorkload].filter(pod => pod.ready)
  database.operatorLease.holder = firstPod?.id ?? -1
  schedule(kernel, RETRY_PERIOD, ScheduledKind.OperatorRound, NOBODY, null)
}

export function runOperatorRound(state: PlatformState, kernel: Kernel, database: ManagedDatabase): void {
  schedule(kernel, RETRY_PERIOD, ScheduledKind.OperatorRound, NOBODY, null)
  const leader = renewOrAcquireLease(state, kernel, database)
  if (leader !== null && database.promotion === null) chooseSuccessor(state, kernel, database, leader.site)
  if (isStoppingWithLease(state, database)) return
  if (database.promotion !== null) continuePromotion(state, kernel, database, database.promotion)
  for (const { vm, site, container } of runningPrimaries(state, database))
    if (container.stoppingSince < 0 && isReplaced(state, database, container) && canReachApi(state, site)) {
      recordEvent(kernel, Code.PrimaryStopped, container.pod, container.workload)
      exitContainer(state, kernel, vm, container)
      // It releases its Lease, so its successor need not wait any longer.
      if (database.promotion !== null) database.promotion = { ...database.promotion, at: kernel.now }
    }
}

/** A failover cannot hurry a primary that is already shutting down. It keeps its Lease while it reaches the API. */
export const isStoppingWithLease = (state: PlatformState, database: ManagedDatabase) =>
  runningPrimaries(state, database).some(
    ({ site, container }) =>
      container.stoppingSince >= 0 && isCurrentPrimary(state, database, container) && canReachApi(state, site),
  )

/** The operator's running pod that holds its Lease. After a restart, that pod's new process is not the holder. */
export const leaseHolderOf = (state: PlatformState, { operatorWorkload, operatorLease }: ManagedDatabase) =>
  runningContainers(state, operatorWorkload).find(
    ({ container }) => container.pod === operatorLease.holder && container.readyAt <= operatorLease.renewedAt,
  )

/** Returns the operator's pod that holds the Lease and reaches the API, or null. */
function renewOrAcquireLease(state: PlatformState, kernel: Kernel, database: ManagedDatabase): RunningContainer | null {
  const lease = database.operatorLease
  const pods = runningContainers(state, database.operatorWorkload)
  const holder = leaseHolderOf(state, database)
  if (holder !== undefined && !canUseApi(state, kernel, holder)) {
    if (kernel.now - lease.renewedAt < RETRY_PERIOD + RENEW_DEADLINE) return null
    recordEvent(kernel, Code.OperatorBlocked, holder.container.pod, holder.container.workload, 0)
    exitContainer(state, kernel, holder.vm, holder.container)
    return null
  }
  // A process that has just started waits a full lease duration, however old the Lease is.
  const hasSeenLeaseExpire = ({ container }: RunningContainer) =>
    kernel.now - Math.max(lease.renewedAt, container.readyAt) > LEASE_DURATION
  const leader = holder ?? pods.find(pod => hasSeenLeaseExpire(pod) && canUseApi(state, kernel, pod))
  if (leader === undefined) return null
  if (leader !== holder) recordEvent(kernel, Code.OperatorElected, leader.container.pod, leader.container.workload)
  database.operatorLease = { holder: leader.container.pod, renewedAt: kernel.now }
  return leader
}

/** An evicted pod runs on while its kubelet has no API, but its token expires. */
function canUseApi(state: PlatformState, kernel: Kernel, { site, container }: RunningContainer): boolean {
  const pod = findPod(state.objects, container.pod)
  const hasToken = pod !== undefined && (!isTerminating(pod) || kernel.now < pod.deletedAt + TOKEN_LIFE_AFTER_DELETION)
  return hasToken && canReachApi(state, site)
}

/** The operator does not query a pod that is being deleted (`IsPodActive`), and one that is shutting down refuses. */
function reportsTo(state: PlatformState, operatorSite: number, { site, container }: RunningContainer): boolean {
  const pod = findPod(state.objects, container.pod)
  return pod !== undefined && !isTerminating(pod) && container.stoppingSince < 0 && areLinked(state, operatorSite, site)
}

const isCurrentPrimary = ({ objects }: PlatformState, database: ManagedDatabase, instance: { ordinal: number }) =>
  instance.ordinal === objects.primaryOrdinal && isPrimary(database, instance)

/** Starts a failover if one is needed, or goes on with one whose successor could not take over. */
function chooseSuccessor(state: PlatformState, kernel: Kernel, database: ManagedDatabase, site: number): void {
  const { objects } = state
  const running = runningContainers(state, database.workload)
  const reporting = running.filter(instance => reportsTo(state, site, instance))
  const primary = running.find(({ container }) => isCurrentPrimary(state, database, container))
  if (!objects.isFailingOver && !isFailoverDue(state, kernel, database, reporting)) return
  // A primary that still feeds a replica must stop first, and only the API can tell it to.
  const canBeStopped = primary !== undefined && canReachApi(state, primary.site)
  if (primary !== undefined && !canBeStopped && replicasOf(state, database, primary.container).length > 0) return
  const writesOf = ({ container }: RunningContainer) => instanceOf(database, container.ordinal).writtenRequests
  const [candidate] = reporting
    .filter(instance => instance !== primary)
    .sort((a, b) => writesOf(b) - writesOf(a) || a.container.ordinal - b.container.ordinal)
  if (candidate === undefined || !findPod(objects, candidate.container.pod)?.ready) return
  const { leaseDuration = LEASE_DURATION } = state.description.database!.primaryLease ?? {}
  // A primary that is told to stop releases its Lease. Otherwise its successor waits for it to expire.
  database.promotion = { pod: candidate.container.pod, at: kernel.now + (canBeStopped ? 0 : leaseDuration) }
  objects.isFailingOver = true
  recordEvent(kernel, Code.FailoverStarted, candidate.container.pod, database.workload)
  enqueueAll(state, kernel)
}

/** Also notes since when the primary has been failing. */
function isFailoverDue(
  state: PlatformState,
  kernel: Kernel,
  database: ManagedDatabase,
  reporting: readonly RunningContainer[],
): boolean {
  const pods = state.objects.podsByWorkload[database.workload]
  const { synchronous, failoverDelay = 0 } = state.description.database!
  const isReady = pods.some(pod => pod.ready && isCurrentPrimary(state, database, pod))
  if (isReady || reporting.some(({ container }) => isCurrentPrimary(state, database, container))) {
    database.primaryFailingSince = -1
    return false
  }
  if (database.primaryFailingSince < 0) database.primaryFailingSince = kernel.now
  // `failoverQuorum`: any one replica may be the only one with the last writes, so all of them must answer.
  const hasQuorum = !synchronous || reporting.length >= state.objects.replicas[database.workload] - 1
  return hasQuorum && kernel.now >= database.primaryFailingSince + failoverDelay
}

/** The chosen replica promotes itself, unless it has stopped or lost the API in the meantime. */
function continuePromotion(
  state: PlatformState,
  kernel: Kernel,
  database: ManagedDatabase,
  { pod, at }: NonNullable<ManagedDatabase['promotion']>,
): void {
  if (kernel.now < at) return
  database.promotion = null
  const replica = runningContainers(state, database.workload).find(({ container }) => container.pod === pod)
  if (replica === undefined || !canReachApi(state, replica.site)) return
  instanceOf(database, replica.container.ordinal).isPrimary = true
  database.promotionCount++
  // The successor has just written the Lease, so its own connection works.
  if (state.description.database!.primaryLease) database.apiConnection = null
  database.primaryFailingSince = -1
  state.objects.primaryOrdinal = replica.container.ordinal
  state.objects.isFailingOver = false
  state.needsRefresh = true
  recordEvent(kernel, Code.PrimaryChanged, pod, database.workload)
  enqueueAll(state, kernel)
}
