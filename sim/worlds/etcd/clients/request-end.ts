/** Ends or retries the request of a client when its answer arrives or its deadline passes. */
import { isLostInTransit } from '../../../kernel/network.ts'
import { NOBODY } from '../../../kernel/queue.ts'
import { randomInt } from '../../../kernel/random.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { isRepeatable } from './calls.ts'
import { EndReason, END_REASONS } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import { Loss } from '../events/enums.ts'
import { removeAt } from '../lists.ts'
import { Outcome, type Client, type EtcdState, type Request } from '../state.ts'
import { commandRequestOf } from '../console/running-commands.ts'
import { continueCacheSync } from './cache.ts'
import { deadlineOf } from './client.ts'
import type { Answer } from './messages.ts'
import { handleRequestEnded } from '../console/console.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

/** clientv3's backoff between two attempts: 25 ms, ± half (retry_interceptor.go), µs. */
const RETRY_BACKOFF = 25_000

/** Maximum attempts for a read (clientv3 options.go defaultUnaryMaxRetries). */
const MAX_ATTEMPTS = 100

export function handleAnswer(state: EtcdState, kernel: Kernel, body: Answer): void {
  const request = state.requests[body.request]
  const client = state.clients[request.client]
  if (isLostInTransit(state.network, body.member - 1, client.endpoint, body.sentAt)) {
    recordEvent(kernel, Code.AnswerLost, body.member, request.id, Loss.Cut)
    return
  }
  // Ignore a reply that comes after the deadline, or from an earlier attempt's member.
  if (request.outcome !== Outcome.Waiting || request.member !== body.member) return
  const hasFailed = body.outcome !== Outcome.Ok
  if (hasFailed && shouldRetry(state, request, body.endReason) && request.attempts < MAX_ATTEMPTS) {
    recordEvent(kernel, Code.RequestRetried, client.index, request.id, body.endReason)
    const backoff = RETRY_BACKOFF / 2 + randomInt(client.retryRandom, RETRY_BACKOFF)
    schedule(kernel, backoff, ScheduledKind.Retry, NOBODY, request.id)
    return
  }
  endRequest(state, kernel, request, body)
}

/** clientv3's retry policy (retry_interceptor.go). Console commands also retry writes never proposed. */
function shouldRetry(state: EtcdState, { id, call }: Request, reason: EndReason): boolean {
  // A watch that finds no leader ends at once (clientv3/watch.go run).
  if (call.kind === 'watch' && reason === EndReason.NoLeader) return false
  if (END_REASONS[reason].unavailable && isRepeatable(call)) return true
  const command = commandRequestOf(state, id)
  if (!command) return false
  if (reason === EndReason.LearnerRefuses) return state.rules.retriesAfterLearner && command.machineIds.length > 1
  return reason === EndReason.Deadline && state.rules.retriesLeaderlessWrite
}

/** Gives up the requests that are past the client's default deadline, and sets the timer for the next one. */
export function handleDeadline(state: EtcdState, kernel: Kernel, client: Client): void {
  const timeout = deadlineOf(client)
  while (
    client.pendingRequestIds.length > 0 &&
    state.requests[client.pendingRequestIds[0]].sentAt + timeout <= kernel.now
  ) {
    giveUp(state, kernel, state.requests[client.pendingRequestIds[0]], EndReason.Deadline)
  }
  client.timeoutScheduled = client.pendingRequestIds.length > 0
  if (!client.timeoutScheduled) return
  const timeLeft = state.requests[client.pendingRequestIds[0]].sentAt + timeout - kernel.now
  schedule(kernel, timeLeft, ScheduledKind.ClientDeadline, NOBODY, client.index)
}

export function giveUp(state: EtcdState, kernel: Kernel, request: Request, reason: EndReason): void {
  if (request.outcome !== Outcome.Waiting) return
  endRequest(state, kernel, request, { outcome: Outcome.Unknown, endReason: reason, reply: null, responder: null })
}

function endRequest(
  state: EtcdState,
  kernel: Kernel,
  request: Request,
  { outcome, endReason, reply, responder }: Pick<Answer, 'outcome' | 'endReason' | 'reply' | 'responder'>,
): void {
  const client = state.clients[request.client]
  const position = client.pendingRequestIds.indexOf(request.id)
  if (position >= 0) removeAt(client.pendingRequestIds, position)
  // A read has no effect, so its outcome is never unknown.
  request.outcome = outcome !== Outcome.Ok && isRepeatable(request.call) ? Outcome.Failed : outcome
  request.endReason = endReason
  request.answeredAt = kernel.now
  request.reply = reply
  request.final = true
  recordEvent(kernel, Code.RequestEnded, client.index, request.id, request.outcome, endReason)
  if (state.runningCommandIds.length > 0) handleRequestEnded(state, kernel, request, responder)
  if (client.cachedRanges.length > 0) continueCacheSync(state, kernel, client, request)
}
