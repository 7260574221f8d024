/** Fills a client's cache with a list, then keeps it current with a watch, as an API server does. */
import { NOBODY } from '../../../kernel/queue.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { rangeOf, type Call } from './calls.ts'
import { sendRequest } from './client.ts'
import { EndReason } from '../end-reasons.ts'
import { Outcome, type Client, type EtcdState, type Request } from '../state.ts'
import type { CachedRange } from './types.ts'
import { ScheduledKind, schedule, type Relist } from '../scheduled.ts'

/** Delay before a failed list is retried (reflector.go, first backoff), µs. */
const RELIST_DELAY = 800_000

export function cachedRangesOf({ watchers, requests }: EtcdState, client: Client): readonly CachedRange[] {
  const ownWatchers = watchers.filter(w => w.client === client.index && w.cancelReason !== EndReason.Interrupted)
  const pendingWatchCalls = client.pendingRequestIds.map(id => requests[id].call).filter(call => call.kind === 'watch')
  const ranges = [
    ...ownWatchers,
    ...pendingWatchCalls.map(call => ({ range: rangeOf(call), requireLeader: call.requireLeader ?? false })),
    ...client.cachedRanges,
  ]
  return ranges
    .filter(
      ({ range: { key, end } }, i) => ranges.findIndex(({ range }) => range.key === key && range.end === end) === i,
    )
    .map(({ range, requireLeader }) => ({ range, requireLeader, requestId: -1 }))
}

export function sendListRequest(state: EtcdState, kernel: Kernel, client: Client, cacheIndex: number): void {
  sendCacheRequest(state, kernel, client, cacheIndex, { kind: 'range', ...client.cachedRanges[cacheIndex].range })
}

function sendCacheRequest(state: EtcdState, kernel: Kernel, client: Client, cacheIndex: number, call: Call): void {
  const { id } = sendRequest(state, kernel, client, call)
  client.cachedRanges = client.cachedRanges.map((cachedRange, i) =>
    i === cacheIndex ? { ...cachedRange, requestId: id } : cachedRange,
  )
}

/** Called when a request ends: a successful list is followed by a watch, a failure by another list. */
export function continueCacheSync(
  state: EtcdState,
  kernel: Kernel,
  client: Client,
  { id, outcome, reply }: Request,
): void {
  const cacheIndex = client.cachedRanges.findIndex(({ requestId }) => requestId === id)
  if (cacheIndex < 0 || client.stopped) return
  const { range, requireLeader } = client.cachedRanges[cacheIndex]
  if (outcome !== Outcome.Ok) {
    schedule(kernel, RELIST_DELAY, ScheduledKind.Relist, NOBODY, { client: client.index, failedRequestId: id })
  } else if (reply?.kind === 'range') {
    sendCacheRequest(state, kernel, client, cacheIndex, {
      kind: 'watch',
      ...range,
      revision: reply.revision + 1,
      ...(requireLeader ? { requireLeader } : {}),
    })
  } else {
    // The watch is open, so this cache is rebuilt and needs no more tracking.
    client.cachedRanges = client.cachedRanges.filter((_, i) => i !== cacheIndex)
  }
}

/** Time to list again, unless the client was stopped meanwhile. */
export function handleRelist(state: EtcdState, kernel: Kernel, { client: index, failedRequestId }: Relist): void {
  const client = state.clients[index]
  const cacheIndex = client.cachedRanges.findIndex(({ requestId }) => requestId === failedRequestId)
  if (!client.stopped && cacheIndex >= 0) sendListRequest(state, kernel, client, cacheIndex)
}
