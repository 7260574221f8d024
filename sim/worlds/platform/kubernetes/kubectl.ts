/** kubectl commands. One that the API cannot serve waits, and still succeeds if the API returns before its timeout. */
import { NOBODY } from '../../../kernel/queue.ts'
import { record } from '../../../kernel/trace.ts'
import { schedule } from '../../../kernel/world.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { recordApiWrite } from '../disk-copies.ts'
import { Code } from '../events/index.ts'
import { canReachApi, controlPlanes, areLinked, siteOf } from '../reachability.ts'
import { ScheduledKind, RequestOutcome } from '../state.ts'
import type { KubectlCommand, PlatformState } from '../state.ts'
import { diagnoseApi, errorText, FAILURE_DELAYS } from './kubectl-errors.ts'
import { enqueueAll } from './work-queue.ts'

const RESPONSE_DELAY_MICROS = 50_000

export function sendRequest(state: PlatformState, kernel: Kernel, client: number, command: KubectlCommand): void {
  const id = state.requests.length
  const site = clientSite(state, client)
  const reachableVms = controlPlanes(state).filter(vm => areLinked(state, site, siteOf(state, vm)))
  const failure = canReachApi(state, site) ? null : diagnoseApi(reachableVms, kernel.now)
  const error = failure === null ? '' : errorText(state, failure, command)
  state.requests.push({
    client,
    command,
    text: commandLine(state, command),
    error,
    sentAt: kernel.now,
    endedAt: -1,
    outcome: RequestOutcome.Waiting,
  })
  record(kernel.trace, kernel.now, Code.RequestSent, client, id)
  if (failure === null) return execute(state, kernel, id, command)
  state.blockedRequests.set(id, command)
  schedule(kernel, FAILURE_DELAYS[failure], ScheduledKind.RequestTimeout, NOBODY, id)
}

export function retryBlockedRequests(state: PlatformState, kernel: Kernel): void {
  for (const [id, command] of state.blockedRequests) {
    if (!canReachApi(state, clientSite(state, state.requests[id].client))) continue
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
  record(kernel.trace, kernel.now, Code.RequestEnded, request.client, id, outcome)
}

const clientSite = ({ sites, description }: PlatformState, client: number) =>
  sites.indexOf(description.clients?.[client].site ?? '')

function commandLine(state: PlatformState, command: KubectlCommand): string {
  if (command.verb === 'get') return `kubectl get ${command.resource}`
  const { kind, name } = state.workloads[command.workload]
  return command.verb === 'scale'
    ? `kubectl scale ${kind}/${name} --replicas=${command.replicas}`
    : `kubectl rollout restart ${kind}/${name}`
}

function execute(state: PlatformState, kernel: Kernel, id: number, command: KubectlCommand): void {
  schedule(kernel, RESPONSE_DELAY_MICROS, ScheduledKind.RequestAnswered, NOBODY, id)
  if (command.verb === 'get') return
  if (command.verb === 'scale') {
    state.objects.replicas[command.workload] = command.replicas
    record(kernel.trace, kernel.now, Code.Scaled, command.workload, command.replicas)
  } else {
    state.objects.generations[command.workload]++
  }
  recordApiWrite(state, kernel)
  enqueueAll(state, kernel)
}
