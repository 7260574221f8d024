/**
 * Service endpoints and the database operator. Endpoints change only while the API is up; each site's kube-proxy keeps
 * the last ones it received. The operator also needs the API to point the database's Service at a new primary.
 */
import { NOBODY } from '../../kernel/queue.ts'
import { schedule, recordEvent, type Kernel } from '../../kernel/world.ts'
import { Code } from './events/index.ts'
import { isTerminating } from './kubernetes/api-objects.ts'
import { enqueueAll } from './kubernetes/work-queue.ts'
import { canReachApi, canReachApiEndpoint, isRunning, areLinked, siteOf } from './reachability.ts'
import { ScheduledKind, type Container, type PlatformState, type Vm } from './state.ts'

/** Failed health checks before the operator promotes another pod. */
const FAILURE_THRESHOLD = 3

export function syncEndpoints(state: PlatformState, kernel: Kernel): void {
  const {
    objects,
    workloads,
    description: { service, database },
  } = state
  const readyPodsOf = (workload: string | undefined) => {
    if (workload === undefined) return []
    const index = workloads.findIndex(w => w.name === workload)
    return objects.pods.filter(pod => pod.workload === index && pod.ready && !isTerminating(pod))
  }
  const endpoints = readyPodsOf(service?.workload).map(pod => pod.id)
  const primaryPod = readyPodsOf(database?.workload).find(pod => pod.ordinal === objects.primaryOrdinal)?.id ?? -1
  if (areSameIds(endpoints, objects.endpoints) && primaryPod === objects.primaryPod) return
  objects.endpoints = endpoints
  objects.primaryPod = primaryPod
  recordEvent(
    kernel,
    Code.EndpointsChanged,
    endpoints.length,
    endpoints.filter(id => findReadyContainer(state, id) !== null).length,
  )
  enqueueAll(state, kernel)
}

export function syncRoutes(state: PlatformState): void {
  const { endpoints, primaryPod } = state.objects
  for (const site of state.sites.keys()) {
    const { servicePods, databasePod } = state.routes[site]
    if ((servicePods === endpoints && databasePod === primaryPod) || !canReachApiEndpoint(state, site)) continue
    state.routes[site] = { servicePods: endpoints, databasePod: primaryPod }
    state.needsRefresh = true
  }
}

const areSameIds = (a: readonly number[], b: readonly number[]) =>
  a.length === b.length && a.every((x, i) => x === b[i])

/** The pod's VM and container if it is really running and ready, otherwise null. */
export function findReadyContainer(
  state: PlatformState,
  pod: number,
): { readonly vm: Vm; readonly container: Container } | null {
  for (const vm of state.vms) {
    const container = vm.containers.find(c => c.pod === pod && c.ready)
    if (container !== undefined && isRunning(vm)) return { vm, container }
  }
  return null
}

export function runOperatorCheck(state: PlatformState, kernel: Kernel): void {
  const { database } = state.description
  if (database?.operator === undefined) return
  schedule(kernel, database.operator.every, ScheduledKind.OperatorCheck, NOBODY, null)
  const operatorWorkload = state.workloads.findIndex(w => w.name === database.operator?.workload)
  const operatorVm = state.vms.find(
    vm => isRunning(vm) && vm.containers.some(c => c.workload === operatorWorkload && c.ready),
  )
  if (operatorVm === undefined) return
  const site = siteOf(state, operatorVm)
  const primary = findReadyContainer(state, state.objects.primaryPod)
  if (primary !== null && areLinked(state, site, siteOf(state, primary.vm))) {
    state.operator = { failureCount: 0, blocked: false }
    return
  }
  state.operator.failureCount++
  if (state.operator.failureCount >= FAILURE_THRESHOLD) promoteNewPrimary(state, kernel, site)
}

function promoteNewPrimary(state: PlatformState, kernel: Kernel, site: number): void {
  if (!canReachApi(state, site)) {
    if (!state.operator.blocked) recordEvent(kernel, Code.OperatorBlocked)
    state.operator.blocked = true
    return
  }
  const workload = state.workloads.findIndex(w => w.name === state.description.database?.workload)
  const candidate = state.objects.pods.find(pod => {
    const location = pod.workload === workload && !isTerminating(pod) ? findReadyContainer(state, pod.id) : null
    return location !== null && areLinked(state, site, siteOf(state, location.vm))
  })
  if (candidate === undefined) return
  state.objects.primaryOrdinal = candidate.ordinal
  state.operator = { failureCount: 0, blocked: false }
  recordEvent(kernel, Code.PrimaryChanged, candidate.id, candidate.workload)
  enqueueAll(state, kernel)
}
