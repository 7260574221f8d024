/** kubectl commands. One that the API cannot serve waits, and still succeeds if the API returns before its timeout. */
import { NOBODY } from '../../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { RESPONSE_DELAY_MICROS } from '../constants.ts'
import { recordApiWrite } from '../disk-copies.ts'
import { Code } from '../events/index.ts'
import { apiEntrySite, canReachApiEndpoint, controlPlanes } from '../reachability.ts'
import { RequestOutcome, type KubectlCommand, type PlatformState, type Vm } from '../state.ts'
import { diagnoseApi, errorText, FAILURE_DELAYS, LOST_WRITE_DELAY, LOST_WRITE_ERROR } from './kubectl-errors.ts'
import { answersFrom, CONNECT_TIMEOUT, leadsToMajority, nextBackend } from './load-balancer.ts'
import { enqueueAll } from './work-queue.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

export function sendRequest(state: PlatformState, kernel: Kernel, client: number, command: KubectlCommand): void {
  const id = state.requests.length
  state.requests.push({
    client,
    command,
    text: commandLine(state, command, id),
    error: '',
    sentAt: kernel.now,
    endedAt: -1,
    outcome: RequestOutcome.Waiting,
  })
  recordEvent(kernel, Code.RequestSent, client, id)
  connect(state, kernel, id)
}

/** Sends a request to the API server that the load balancer picks, and again each time that one stays silent. */
export function connect(state: PlatformState, kernel: Kernel, id: number): void {
  const request = state.requests[id]
  const { command } = request
  const site = clientSite(state, request.client)
  const entrySite = apiEntrySite(state, site)
  // Without a majority, the errors are those recorded on an API server that is reached directly.
  const backend = entrySite >= 0 && leadsToMajority(state, entrySite) ? nextBackend(state, kernel.now, entrySite) : null
  if (backend !== null && !answersFrom(state, entrySite, backend))
    return schedule(kernel, CONNECT_TIMEOUT, ScheduledKind.ConnectTimeout, NOBODY, id)
  // The other commands start with a read, which is retried once there is a new leader.
  if (command.verb === 'create' && backend !== null && followsLostLeader(state, backend)) {
    request.error = LOST_WRITE_ERROR
    return schedule(kernel, LOST_WRITE_DELAY, ScheduledKind.WriteTimeout, NOBODY, id)
  }
  if (canReachApiEndpoint(state, site)) return execute(state, kernel, id, command)
  const answering = controlPlanes(state).filter(vm => entrySite >= 0 && answersFrom(state, entrySite, vm))
  const failure = diagnoseApi(answering, kernel.now)
  request.error = errorText(state, failure, command)
  state.blockedRequests.set(id, command)
  const delay = command.verb === 'create' && failure === 'no-quorum' ? LOST_WRITE_DELAY : FAILURE_DELAYS[failure]
  schedule(kernel, delay, ScheduledKind.RequestTimeout, NOBODY, id)
}

export function retryBlockedRequests(state: PlatformState, kernel: Kernel): void {
  for (const [id, command] of state.blockedRequests) {
    if (!canReachApiEndpoint(state, clientSite(state, state.requests[id].client))) continue
    state.blockedRequests.delete(id)
    execute(state, kernel, id, command)
  }
}

export function timeOutRequest(state: PlatformState, kernel: Kernel, id: number): void {
  if (state.blockedRequests.delete(id)) endRequest(state, kernel, id, RequestOutcome.Failed)
}

export function endRequest(state: PlatformState, kernel: Kernel, id: number, outcome: number): void {
  const request = state.requests[id]
  request.endedAt = kernel.now
  request.outcome = outcome
  recordEvent(kernel, Code.RequestEnded, request.client, id, outcome)
}

const clientSite = ({ sites, description }: PlatformState, client: number) =>
  sites.indexOf(description.clients?.[client].site ?? '')

/** Until its election timer fires, a member forwards writes to a leader that is gone. */
function followsLostLeader({ store, controlPlanes: vmIndexes }: PlatformState, vm: Vm): boolean {
  const memberIndex = vmIndexes.indexOf(vm.index)
  return store !== null && store.knowsLeader[memberIndex] && !store.serving[memberIndex]
}

function commandLine(state: PlatformState, command: KubectlCommand, id: number): string {
  if (command.verb === 'create') return `kubectl create configmap test-${id}`
  if (command.verb === 'get') return `kubectl get ${command.resource}`
  const { kind, name } = state.workloads[command.workload]
  return command.verb === 'scale'
    ? `kubectl scale ${kind}/${name} --replicas=${command.replicas}`
    : `kubectl set image ${kind}/${name} ${name}=${name}:v${state.objects.generations[command.workload] + 1}`
}

function execute(state: PlatformState, kernel: Kernel, id: number, command: KubectlCommand): void {
  schedule(kernel, RESPONSE_DELAY_MICROS, ScheduledKind.RequestAnswered, NOBODY, id)
  if (command.verb === 'get') return
  if (command.verb === 'scale') {
    state.objects.replicas[command.workload] = command.replicas
    recordEvent(kernel, Code.Scaled, command.workload, command.replicas)
  } else if (command.verb === 'deploy') {
    state.objects.generations[command.workload]++
  }
  recordApiWrite(state, kernel)
  enqueueAll(state, kernel)
}
