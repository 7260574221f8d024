/**
 * Watches: a member streams the changes of a key range to a client (server/storage/mvcc/watchable_store.go,
 * api/v3rpc/watch.go), and the client resumes on another member when the stream breaks (clientv3/watch.go). A watch
 * that requires a leader is cancelled after three election timeouts without one (api/v3rpc/interceptor.go
 * monitorLeader).
 *
 * Simplifications: one lost message breaks the stream; the client reconnects after `RECONNECT_DELAY`; there are no
 * progress notifications.
 *
 * A `Watcher` is the client side: it outlives reconnections, and its `member` is the id of the serving member, or 0. A
 * `Watch` is the server side of one stream. Streams are numbered, so that the client can ignore an abandoned one.
 */
import { isCut, isLostInTransit, transmit } from '../../../kernel/network.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import { ANY_INCARNATION, enqueue, NOBODY } from '../../../kernel/queue.ts'
import { record } from '../../../kernel/trace.ts'
import { schedule } from '../../../kernel/world.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { NONE } from '../../../raft/index.ts'
import type { WatchCall } from '../clients/calls.ts'
import { isProxyAvailable } from '../clients/client-process.ts'
import { sendAnswer } from '../clients/client.ts'
import { printWatchCancellation, printWatchEvents } from '../console/command-requests.ts'
import { EndReason } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import { nodeOf } from './member.ts'
import { inRange } from '../store/records.ts'
import { eventsSince } from '../store/watch.ts'
import { ScheduledKind, Outcome } from '../state.ts'
import type { Client, EtcdState, Member, Watch, WatchBatch, Watcher } from '../state.ts'
import type { WatchEvent } from '../clients/request.ts'

/** How long a client waits before it looks for another member, µs. */
const RECONNECT_DELAY = 1_000_000
/** Number of recent batches kept per watcher; the trace records all of them. */
const MAX_BATCHES = 100
const MAX_LEADERLESS_ELECTION_TIMEOUTS = 3

/** Opens a client's watch on this member. */
export function openWatch(state: EtcdState, kernel: Kernel, member: Member, request: number, call: WatchCall): void {
  // The client has already given up.
  if (state.requests[request].outcome !== Outcome.Waiting) return
  if (call.requireLeader && nodeOf(member).lead === NONE) {
    sendAnswer(state, kernel, member, request, Outcome.Failed, EndReason.NoLeader)
    return
  }
  let watcher = state.watchers.find(w => w.request === request)
  if (!watcher) {
    watcher = {
      id: state.watchers.length,
      client: state.requests[request].client,
      request,
      requireLeader: call.requireLeader ?? false,
      range: { key: call.key, ...(call.end === undefined ? {} : { end: call.end }) },
      member: 0,
      stream: 0,
      nextRevision: call.revision || member.store.revision + 1,
      eventCount: 0,
      received: [],
      cancelReason: EndReason.None,
    }
    state.watchers.push(watcher)
    sendAnswer(state, kernel, member, request, Outcome.Ok, EndReason.None, { kind: 'done' })
  }
  serveWatch(state, kernel, member, watcher.id)
}

/** Opens a new stream for the watcher and sends the events it has missed. */
function serveWatch(state: EtcdState, kernel: Kernel, member: Member, watcherId: number): void {
  const watcher = state.watchers[watcherId]
  watcher.member = member.id
  watcher.stream++
  const watch: Watch = {
    watcher: watcherId,
    stream: watcher.stream,
    range: watcher.range,
    nextRevision: watcher.nextRevision,
    requireLeader: watcher.requireLeader,
  }
  member.watches.push(watch)
  catchUp(state, kernel, member, watch)
}

function catchUp(state: EtcdState, kernel: Kernel, member: Member, watch: Watch): void {
  if (watch.nextRevision > member.store.revision) return
  const missed = eventsSince(member.store, watch.range, watch.nextRevision)
  if ('compactRevision' in missed) {
    sendBatch(state, kernel, member, watch, {
      revision: 0,
      events: [],
      cancelReason: EndReason.Compacted,
      compacted: missed.compactRevision,
    })
    return
  }
  for (const { revision, events } of missed) {
    if (!sendBatch(state, kernel, member, watch, { revision, events, cancelReason: EndReason.None, compacted: 0 }))
      return
  }
  watch.nextRevision = member.store.revision + 1
}

/**
 * Sends a revision's events to matching watches. `events` is null after a snapshot: watches catch up from the store.
 */
export function notifyWatches(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  revision: number,
  events: readonly WatchEvent[] | null,
): void {
  for (const watch of [...member.watches]) {
    if (events === null) {
      catchUp(state, kernel, member, watch)
      continue
    }
    if (watch.nextRevision > revision) continue
    const matching = events.filter(e => inRange(watch.range, e.kv.key))
    if (
      matching.length > 0 &&
      !sendBatch(state, kernel, member, watch, {
        revision,
        events: matching,
        cancelReason: EndReason.None,
        compacted: 0,
      })
    )
      continue
    watch.nextRevision = revision + 1
  }
}

type BatchContent = Pick<WatchBatch, 'revision' | 'events' | 'cancelReason' | 'compacted'>

/** Sends a batch to the client; returns false if the stream broke or was cancelled. */
function sendBatch(state: EtcdState, kernel: Kernel, member: Member, watch: Watch, content: BatchContent): boolean {
  const watcher = state.watchers[watch.watcher]
  const { endpoint } = state.clients[watcher.client]
  // `true`: batches are never reordered. A negative arrival time means that the message is lost.
  const arrival = transmit(state.network, kernel.now, member.id - 1, endpoint, true)
  const isLost = arrival < 0
  if (isLost || content.cancelReason !== EndReason.None) member.watches = member.watches.filter(w => w !== watch)
  if (isLost) {
    breakStream(kernel, watcher, watch.stream)
    return false
  }
  const body: WatchBatch = {
    watcher: watcher.id,
    stream: watch.stream,
    member: member.id,
    ...content,
    at: arrival,
    sentAt: kernel.now,
  }
  enqueue(kernel.queue, arrival, ScheduledKind.WatchEvents, NOBODY, ANY_INCARNATION, body)
  return content.cancelReason === EndReason.None
}

/** Breaks the streams of an exiting member. `bufferedWatcherIds`: open requests buffered during a pause. */
export function breakWatches(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  bufferedWatcherIds: readonly number[],
): void {
  for (const { watcher, stream } of member.watches) breakStream(kernel, state.watchers[watcher], stream)
  for (const watcher of bufferedWatcherIds) scheduleResume(kernel, watcher)
  member.watches = []
}

/** Closes the streams of a client whose proxy has stopped. The client keeps trying to resume them. */
export function disconnectWatches(state: EtcdState, kernel: Kernel, client: Client): void {
  for (const watcher of state.watchers) {
    const { member: machineId, stream } = watcher
    if (watcher.client !== client.index || machineId === 0) continue
    const member = state.members[machineId - 1]
    member.watches = member.watches.filter(w => w.watcher !== watcher.id)
    breakStream(kernel, watcher, stream)
    // Discard batches still in flight, which could leave a gap.
    watcher.stream++
  }
}

/** Schedules one reconnection per stream, however many messages are lost. Earlier batches still arrive. */
function breakStream(kernel: Kernel, watcher: Watcher, stream: number): void {
  if (watcher.stream !== stream || watcher.member === 0) return
  watcher.member = 0
  scheduleResume(kernel, watcher.id)
}

function scheduleResume(kernel: Kernel, watcherId: number): void {
  schedule(kernel, RECONNECT_DELAY, ScheduledKind.WatchResume, NOBODY, watcherId)
}

/** Delivers a batch to the client, unless it belongs to an abandoned stream. */
export function handleWatchEvents(state: EtcdState, kernel: Kernel, body: WatchBatch): void {
  const watcher = state.watchers[body.watcher]
  const { endpoint } = state.clients[watcher.client]
  if (watcher.cancelReason !== EndReason.None || watcher.stream !== body.stream) return
  if (isLostInTransit(state.network, body.member - 1, endpoint, body.sentAt)) {
    const member = state.members[body.member - 1]
    member.watches = member.watches.filter(w => w.watcher !== watcher.id)
    breakStream(kernel, watcher, body.stream)
    // Abandon the stream: later batches would leave a gap.
    watcher.stream++
    return
  }
  if (body.cancelReason !== EndReason.None) {
    watcher.cancelReason = body.cancelReason
    watcher.member = 0
    record(kernel.trace, kernel.now, Code.WatchCancelled, watcher.client, watcher.id, body.cancelReason, body.compacted)
    printWatchCancellation(state, kernel, watcher)
    return
  }
  // Duplicate sent after a resumption.
  if (body.revision < watcher.nextRevision) return
  watcher.nextRevision = body.revision + 1
  watcher.eventCount += body.events.length
  watcher.received = [...watcher.received.slice(1 - MAX_BATCHES), body]
  record(
    kernel.trace,
    kernel.now,
    Code.Watched,
    watcher.client,
    watcher.id,
    body.revision,
    body.events.length,
    body.member,
  )
  printWatchEvents(state, kernel, watcher, body.events)
}

/** The client looks for a member that can serve its watch. */
export function handleWatchResume(state: EtcdState, kernel: Kernel, watcherId: number): void {
  const watcher = state.watchers[watcherId]
  if (watcher.cancelReason !== EndReason.None) return
  const client = state.clients[watcher.client]
  for (const name of isProxyAvailable(state, client) ? client.description.endpoints : []) {
    const member = state.members.find(m => m.name === name) as Member
    const isReachable =
      !isCut(state.network, client.endpoint, member.id - 1) && !isCut(state.network, member.id - 1, client.endpoint)
    if (!isReachable || !member.acceptsClients || kernel.processes[member.id - 1].status !== ProcessStatus.Up) continue
    const arrival = transmit(state.network, kernel.now, client.endpoint, member.id - 1)
    if (arrival < 0) break
    enqueue(kernel.queue, arrival, ScheduledKind.WatchOpen, member.id - 1, ANY_INCARNATION, watcherId)
    return
  }
  scheduleResume(kernel, watcherId)
}

/** Resumes a watch on this member, from the next revision that the client expects. */
export function handleWatchOpen(state: EtcdState, kernel: Kernel, member: Member, watcherId: number): void {
  if (state.watchers[watcherId].cancelReason !== EndReason.None) return
  if (member.node === null || !member.acceptsClients) scheduleResume(kernel, watcherId)
  else serveWatch(state, kernel, member, watcherId)
}

/** Cancels a watch from the client side and notifies its member. */
export function closeWatch(state: EtcdState, kernel: Kernel, watcher: Watcher): void {
  const { id: watcherId, member, client } = watcher
  watcher.cancelReason = EndReason.Interrupted
  watcher.member = 0
  record(kernel.trace, kernel.now, Code.WatchCancelled, client, watcherId, EndReason.Interrupted, 0)
  if (member === 0) return
  const arrival = transmit(state.network, kernel.now, state.clients[client].endpoint, member - 1)
  if (arrival >= 0) enqueue(kernel.queue, arrival, ScheduledKind.WatchClose, member - 1, ANY_INCARNATION, watcherId)
}

export function handleWatchClose(member: Member, watcherId: number): void {
  member.watches = member.watches.filter(w => w.watcher !== watcherId)
}

/** Ends watches that require a leader when there has been none for three election timeouts. */
export function monitorLeader(state: EtcdState, kernel: Kernel, member: Member): void {
  if (nodeOf(member).lead !== NONE) {
    member.leaderlessTicks = 0
    return
  }
  if (++member.leaderlessTicks < MAX_LEADERLESS_ELECTION_TIMEOUTS * state.settings.electionTicks) return
  member.leaderlessTicks = 0
  for (const watch of member.watches.filter(w => w.requireLeader)) {
    sendBatch(state, kernel, member, watch, { revision: 0, events: [], cancelReason: EndReason.NoLeader, compacted: 0 })
  }
}
