/**
 * Stops and starts a client process, such as an API server. Stopping abandons its requests and closes its watches.
 * Starting rebuilds each cache with a list, then a watch from the list's revision (client-go tools/cache/reflector.go
 * ListAndWatch, also used by apiserver storage/cacher).
 */
import { NOBODY } from '../../../kernel/queue.ts'
import { record } from '../../../kernel/trace.ts'
import { schedule } from '../../../kernel/world.ts'
import type { Kernel, Refusal } from '../../../kernel/world.ts'
import type { Call, WatchCall } from './calls.ts'
import { sendRequest, giveUp } from './client.ts'
import { interrupt } from '../console/console.ts'
import { EndReason } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import { ScheduledKind, Outcome } from '../state.ts'
import type { KeyRange } from './request.ts'
import type { Client, EtcdState, Request } from '../state.ts'
import { closeWatch, disconnectWatches } from '../member/watches.ts'

/** Delay before a failed list is retried (reflector.go, first backoff), µs. */
const RELIST_DELAY = 800_000

/** A key range that a client must list and watch again after a restart. */
export interface CachedRange {
  readonly range: KeyRange
  readonly requireLeader: boolean
  /** Id of the pending list or watch request; -1 if none was sent yet. */
  readonly requestId: number
}

/** Identifies a cache to rebuild by its client and the id of the request that failed. */
export interface Relist {
  readonly client: number
  readonly failedRequestId: number
}

const refuse = (refused: string, subject: string): Refusal => ({ refused, subject })

/** Stops the process. Replies still in flight are ignored. */
export function stopClient(state: EtcdState, kernel: Kernel, client: Client): Refusal | null {
  const { name } = client.description
  if (client.stopped) return refuse('client-already-stopped', name)
  record(kernel.trace, kernel.now, Code.ClientStopped, client.index)
  // Interrupt the console first, so that an `etcdctl watch` is not mistaken for a cache and resumed later.
  interrupt(state, kernel, client)
  client.cachedRanges = cachedRangesOf(state, client)
  client.stopped = true
  client.stoppedAt = kernel.now
  for (const watcher of state.watchers) {
    if (watcher.client === client.index && watcher.cancelReason === EndReason.None) closeWatch(state, kernel, watcher)
  }
  for (const id of [...client.pendingRequestIds]) giveUp(state, kernel, state.requests[id], EndReason.Interrupted)
  for (const otherClient of state.clients) {
    if (otherClient.description.through !== name) continue
    for (const id of [...otherClient.pendingRequestIds])
      giveUp(state, kernel, state.requests[id], EndReason.ConnectionLost)
    disconnectWatches(state, kernel, otherClient)
  }
  return null
}

/** False while the client's proxy (`through`) is stopped. */
export function isProxyAvailable({ clients }: EtcdState, { description: { through } }: Client): boolean {
  return through === undefined || !clients.some(c => c.stopped && c.description.name === through)
}

/** Restarts the process with empty caches: each range is listed, then watched. */
export function startClient(state: EtcdState, kernel: Kernel, client: Client): Refusal | null {
  if (!client.stopped) return refuse('client-already-up', client.description.name)
  client.stopped = false
  client.restarted = true
  record(kernel.trace, kernel.now, Code.ClientStarted, client.index)
  for (const i of client.cachedRanges.keys()) sendListRequest(state, kernel, client, i)
  return null
}

/** The distinct ranges of the client's open, opening and server-cancelled watches. */
function cachedRangesOf({ watchers, requests }: EtcdState, client: Client): readonly CachedRange[] {
  const ownWatchers = watchers.filter(w => w.client === client.index && w.cancelReason !== EndReason.Interrupted)
  const pendingWatchCalls = client.pendingRequestIds.map(id => requests[id].call).filter(call => call.kind === 'watch')
  const ranges = [
    ...ownWatchers.map(({ range, requireLeader }): CachedRange => ({ range, requireLeader, requestId: -1 })),
    ...pendingWatchCalls.map((call): CachedRange => ({
      range: rangeOf(call as WatchCall),
      requireLeader: (call as WatchCall).requireLeader ?? false,
      requestId: -1,
    })),
    ...client.cachedRanges.map((cachedRange): CachedRange => ({ ...cachedRange, requestId: -1 })),
  ]
  return ranges.filter(
    ({ range: { key, end } }, i) => ranges.findIndex(({ range }) => range.key === key && range.end === end) === i,
  )
}

const rangeOf = ({ key, end }: WatchCall) => ({ key, ...(end === undefined ? {} : { end }) })

function sendListRequest(state: EtcdState, kernel: Kernel, client: Client, cacheIndex: number): void {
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
    schedule(kernel, RELIST_DELAY, ScheduledKind.Relist, NOBODY, {
      client: client.index,
      failedRequestId: id,
    } satisfies Relist)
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
