/**
 * The platform world: sites, hypervisors and VMs, one Kubernetes cluster on them, and a service with users. etcd is not
 * simulated here: the API is up whenever a majority of control planes is connected. `platform-etcd` adds it.
 */
import { NOBODY } from '../../kernel/queue.ts'
import { recordEvent, type Kernel, type Refusal, type World } from '../../kernel/world.ts'
import { actionMethods, actionSchemas, type PlatformAction } from './actions.ts'
import { build } from './build.ts'
import { runOperatorRound } from './database-operator.ts'
import { handleBackup, handleReplicate } from './disk-copies.ts'
import { descriptionSchema, validateDescription } from './description-schema.ts'
import type { PlatformDescription } from './description.ts'
import { refreshAddresses } from './entry-point.ts'
import { Code, GROUPS, eventMethods } from './events/index.ts'
import { explainRefusal, modelLimits } from './french.ts'
import {
  handleBooted,
  handleHostDeclaredLost,
  handlePrimaryElected,
  handleIsolation,
  checkSilentHost,
  refreshHypervisor,
} from './hypervisor.ts'
import { inspect } from './inspect.ts'
import { probePrimaries } from './isolation-check.ts'
import { tickNodeMonitor, tickPodGc } from './kubernetes/controller-manager.ts'
import { recordKubeEvents } from './kubernetes/event-recorder.ts'
import { connect, endRequest, retryBlockedRequests, timeOutRequest } from './kubernetes/kubectl.ts'
import { markContainerReady, renewNodeLease } from './kubernetes/kubelet.ts'
import { pollLeaderLease, renewLeaderLeases } from './kubernetes/leader-election.ts'
import { dropBackend, refreshLoadBalancer } from './kubernetes/load-balancer.ts'
import { taintQueuedNodes } from './kubernetes/node-lifecycle.ts'
import { reconcile } from './kubernetes/reconcile.ts'
import { syncEvictions } from './kubernetes/taint-eviction.ts'
import { enqueueAll } from './kubernetes/work-queue.ts'
import { controlPlanes, isApiUp, isEntryPointDown, isRunning } from './reachability.ts'
import { majorityOf } from './rules.ts'
import { RequestOutcome, IMMUTABLE_PROPERTIES, type PlatformState } from './state.ts'
import { handleSample, handleQueueThreshold, refreshTraffic, accumulateTraffic } from './traffic.ts'
import { healthView, view } from './build-view.ts'
import type { PlatformView } from './view.ts'
import { ENUM_NAMES } from './enums.ts'
import { ScheduledKind, schedule, type Scheduled } from './scheduled.ts'

export const platform: World<PlatformDescription, PlatformState, PlatformAction, PlatformView> = {
  id: 'platform',
  messageSentEvent: 'request-sent',
  ...eventMethods,
  valueLabels: fieldValueNames,
  validateDescription,
  ...actionMethods,
  schemas: { description: descriptionSchema, actions: actionSchemas },
  build,
  act,
  handle,
  view,
  healthView,
  inspect,
  groups: GROUPS,
  modelLimits,
  explainRefusal,
  // A restore can take hours.
  stepTimeout: 24 * 3_600_000_000,
  immutableProperties: IMMUTABLE_PROPERTIES,
}
export default platform

function fieldValueNames(state: PlatformState, kind: string): readonly string[] | null {
  switch (kind) {
    case 'site':
      return state.sites
    case 'zone':
      return state.zones
    case 'host':
      return state.hosts.map(h => h.name)
    case 'vm':
      return state.vms.map(vm => vm.name)
    case 'node':
      return state.nodes.map(vm => state.vms[vm].name)
    case 'pod':
      return state.podNames
    case 'workload':
      return state.workloads.map(w => w.name)
    case 'client':
      return (state.description.clients ?? []).map(c => c.name)
    default:
      return ENUM_NAMES[kind] ?? null
  }
}

function act(state: PlatformState, kernel: Kernel, action: PlatformAction): Refusal | null {
  accumulateTraffic(state, kernel)
  const refusal = actionMethods.act(state, kernel, action)
  if (refusal === null) refreshAvailability(state, kernel)
  recordKubeEvents(state, kernel)
  return refusal
}

function handle(state: PlatformState, kernel: Kernel, timer: Scheduled): void {
  accumulateTraffic(state, kernel)
  dispatchTimer(state, kernel, timer)
  refreshAvailability(state, kernel)
  recordKubeEvents(state, kernel)
}

export function refreshAvailability(state: PlatformState, kernel: Kernel): void {
  if (!state.needsRefresh) return
  refreshAddresses(state, kernel)
  if (state.blockedRequests.size > 0) schedule(kernel, 0, ScheduledKind.RetryRequests, NOBODY, null)
  const controlPlaneVms = controlPlanes(state)
  if (isApiUp(state) !== state.apiUp) {
    state.apiUp = !state.apiUp
    if (state.apiUp) state.apiRestoredAt = kernel.now
    else state.apiLostAt = kernel.now
    recordEvent(
      kernel,
      state.apiUp ? Code.ApiRestored : Code.ApiLost,
      controlPlaneVms.filter(isRunning).length,
      majorityOf(controlPlaneVms.length),
      Number(isEntryPointDown(state)),
    )
  }
  refreshLoadBalancer(state, kernel)
  refreshTraffic(state, kernel)
}

function dispatchTimer(state: PlatformState, kernel: Kernel, { kind, owner, body }: Scheduled): void {
  switch (kind) {
    case ScheduledKind.HostDeclaredLost:
      return handleHostDeclaredLost(state, kernel, body)
    case ScheduledKind.Booted:
      return handleBooted(state, kernel, body)
    case ScheduledKind.Replicate:
      return handleReplicate(state, kernel, state.vms[body])
    case ScheduledKind.Backup:
      return handleBackup(state, kernel, state.vms[body])
    case ScheduledKind.LeaderElectionRound:
      return renewLeaderLeases(state, kernel)
    case ScheduledKind.PollLeaderLease:
      return pollLeaderLease(state, kernel, body)
    case ScheduledKind.DropBackend:
      return dropBackend(state, kernel, body)
    case ScheduledKind.StorageChange:
      return refreshHypervisor(state, kernel)
    case ScheduledKind.AddressChange:
      state.needsRefresh = true
      return
    case ScheduledKind.ConnectTimeout:
      return connect(state, kernel, body)
    case ScheduledKind.RenewNodeLease:
      return renewNodeLease(state, kernel, state.vms[owner])
    case ScheduledKind.NodeMonitor:
      return tickNodeMonitor(state, kernel, body)
    case ScheduledKind.TaintNodes:
      return taintQueuedNodes(state, kernel)
    case ScheduledKind.EvictPods:
      return syncEvictions(state, kernel, [body])
    case ScheduledKind.Reconcile:
      return reconcile(state, kernel)
    case ScheduledKind.ContainerReady:
      return markContainerReady(state, kernel, state.vms[owner], body)
    case ScheduledKind.Resync:
      return enqueueAll(state, kernel)
    case ScheduledKind.OperatorRound:
      return runOperatorRound(state, kernel, state.database!)
    case ScheduledKind.ProbePrimaries:
      return probePrimaries(state, kernel, state.database!)
    case ScheduledKind.QueueThreshold:
      return handleQueueThreshold(state, body)
    case ScheduledKind.RequestAnswered:
      return endRequest(state, kernel, body, RequestOutcome.Ok)
    case ScheduledKind.WriteTimeout:
      return endRequest(state, kernel, body, RequestOutcome.Failed)
    case ScheduledKind.IsolationCheck:
      return handleIsolation(state, kernel, body)
    case ScheduledKind.SilentHostCheck:
      return checkSilentHost(state, kernel, body)
    case ScheduledKind.RetryRequests:
      return retryBlockedRequests(state, kernel)
    case ScheduledKind.RequestTimeout:
      return timeOutRequest(state, kernel, body)
    case ScheduledKind.PrimaryHostElectionEnd:
      return handlePrimaryElected(state, kernel, body)
    case ScheduledKind.PodGc:
      return tickPodGc(state, kernel, body)
    case ScheduledKind.LeaderExit:
      return recordEvent(kernel, Code.LeaderLost, owner, body)
    case ScheduledKind.Sample:
      return handleSample(state, kernel)
    default:
      throw new Error(`invariant platform/due-known: unknown scheduled event kind ${kind satisfies never}`)
  }
}
