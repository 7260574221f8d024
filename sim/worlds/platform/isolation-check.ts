/**
 * The check with which an isolated primary stops itself. From CloudNativePG 1.27 to 1.30, it is the liveness probe
 * (probes/liveness.go and pinger.go). In 1.31, it runs at each renewal of the primary's Lease (lease/stepdown.go).
 */
import { NOBODY } from '../../kernel/queue.ts'
import type { Micros } from '../../kernel/time.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { RENEW_DEADLINE, RETRY_PERIOD } from './database-operator.ts'
import { runningContainers, runningPrimaries, type RunningContainer } from './database.ts'
import { DEFAULT_PROBE_PERIOD, DEFAULT_SMART_SHUTDOWN_TIMEOUT, type DatabaseDescription } from './description.ts'
import { Code } from './events/index.ts'
import { isBound, isTerminating } from './kubernetes/api-objects.ts'
import { exitContainer } from './kubernetes/kubelet.ts'
import { enqueuePod } from './kubernetes/work-queue.ts'
import { areLinked, canReachApi, hasQuorum, siteOf } from './reachability.ts'
import type { ManagedDatabase, PlatformState } from './state.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

/** The default `failureThreshold` of a probe. */
const FAILURE_THRESHOLD = 3
/** client-go pings a silent HTTP/2 connection after 30 s, and closes it 15 s later. */
const CONNECTION_TIMEOUT: Micros = 45_000_000

export function scheduleIsolationCheck({ description: { database } }: PlatformState, kernel: Kernel): void {
  if (database?.operator !== undefined && database.isolationCheck !== false)
    schedule(kernel, periodOf(database), ScheduledKind.ProbePrimaries, NOBODY, null)
}

export function probePrimaries(state: PlatformState, kernel: Kernel, database: ManagedDatabase): void {
  scheduleIsolationCheck(state, kernel)
  for (const primary of runningPrimaries(state, database)) probePrimary(state, kernel, database, primary)
}

function probePrimary(state: PlatformState, kernel: Kernel, database: ManagedDatabase, primary: RunningContainer) {
  const { vm, site, container } = primary
  if (container.stoppingSince < 0) {
    const settings = state.description.database!
    const lacksApi = !tryToReadApi(state, kernel, database, site)
    const isIsolated = lacksApi && isInstanceMissing(state, database, site)
    // The Lease gets older even while every instance answers.
    const hasFailed = settings.primaryLease ? lacksApi : isIsolated
    container.failedProbes = hasFailed ? container.failedProbes + 1 : 0
    if (!isIsolated || container.failedProbes < failureThresholdOf(settings)) return
    container.stoppingSince = kernel.now
    state.needsRefresh = true
    recordEvent(kernel, Code.PrimaryIsolated, container.pod, container.workload)
    enqueuePod(state, kernel, { id: container.pod, workload: container.workload })
  }
  if (!hasFinishedStopping(state, kernel, database, primary)) return
  recordEvent(kernel, Code.PrimaryStopped, container.pod, container.workload)
  exitContainer(state, kernel, vm, container)
}

function hasFinishedStopping(
  state: PlatformState,
  kernel: Kernel,
  database: ManagedDatabase,
  { site, container }: RunningContainer,
): boolean {
  const { primaryLease, smartShutdownTimeout = DEFAULT_SMART_SHUTDOWN_TIMEOUT } = state.description.database!
  // The kubelet's signal starts a smart shutdown, in which open sessions can still commit (CloudNativePG 11280).
  if (!primaryLease) return kernel.now >= container.stoppingSince + smartShutdownTimeout
  // PostgreSQL has stopped, but its manager waits on the silent connection to release the Lease (run/cmd.go).
  return tryToReadApi(state, kernel, database, site) || database.apiConnection === null
}

const periodOf = ({ primaryLease, operator }: DatabaseDescription) =>
  primaryLease ? RETRY_PERIOD : (operator!.every ?? DEFAULT_PROBE_PERIOD)

function failureThresholdOf(settings: DatabaseDescription): number {
  const { primaryLease, livenessProbeTimeout } = settings
  const timeout = primaryLease ? (primaryLease.renewDeadline ?? RENEW_DEADLINE) : livenessProbeTimeout
  return timeout === undefined ? FAILURE_THRESHOLD : Math.max(1, Math.ceil(timeout / periodOf(settings)))
}

/** The probe stays on its API server until the connection times out, even if the others answer. */
function tryToReadApi(state: PlatformState, kernel: Kernel, database: ManagedDatabase, site: number): boolean {
  const connection = database.apiConnection
  if (connection === null) return canReachApi(state, site)
  const server = state.vms[connection.vm]
  if (areLinked(state, site, siteOf(state, server)) && hasQuorum(state, server)) {
    connection.silentSince = -1
    return true
  }
  if (connection.silentSince < 0) connection.silentSince = kernel.now
  if (kernel.now < connection.silentSince + CONNECTION_TIMEOUT) return false
  database.apiConnection = null
  return canReachApi(state, site)
}

/** Without the API, a single instance that does not answer is enough. */
function isInstanceMissing(state: PlatformState, database: ManagedDatabase, site: number): boolean {
  const answering = runningContainers(state, database.workload).filter(other => areLinked(state, site, other.site))
  return state.objects.podsByWorkload[database.workload].some(
    pod => isBound(pod) && !isTerminating(pod) && !answering.some(({ container }) => container.pod === pod.id),
  )
}
