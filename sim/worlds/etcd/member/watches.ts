/**
 * Watches: a member streams the changes of a key range to a client (server/storage/mvcc/watchable_store.go,
 * api/v3rpc/watch.go), and the client resumes on another member when the stream breaks (clientv3/watch.go). A watch
 * that requires a leader is cancelled after three election timeouts without one (api/v3rpc/interceptor.go
 * monitorLeader).
 *
 * Simplifications: one lost message breaks the stream; the client reconnects after `RECONNECT_DELAY`; there are no
 * progress notifications.
 */
import { transmit } from '../../../kernel/network.ts'
import { ANY_INCARNATION, NOBODY } from '../../../kernel/queue.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { NONE } from '../../../raft/index.ts'
import { rangeOf, type WatchCall } from '../clients/calls.ts'
import { EndReason } from '../end-reasons.ts'
import { inRange } from '../store/records.ts'
import { eventsSince } from '../store/watch.ts'
import { NO_MEMBER, Outcome, type EtcdState, type Member, type Watch, type WatchBatch, type Watcher } from '../state.ts'
import type { WatchEvent } from '../clients/request.ts'
import { nodeOf } from './raft-node.ts'
import { sendAnswer, sendReply } from './answer.ts'
import { ScheduledKind, enqueue, schedule } from '../scheduled.ts'

/** How long a client waits before it looks for another member, µs. */
const RECONNECT_DELAY = 1_000_000
const MAX_LEADERLESS_ELECTION_TIMEOUTS = 3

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
      range: rangeOf(call),
      member: 0,
      stream: 0,
      nextRevision: call.revision || member.store.revision + 1,
      received: [],
      cancelReason: EndReason.None,
    }
    state.watchers.push(watcher)
    sendReply(state, kernel, member, request, { kind: 'done' })
  }
  serveWatch(state, kernel, member, watcher.id)
}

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

/** Sends the revisions that the watch has missed, from the store. */
export function catchUp(state: EtcdState, kernel: Kernel, member: Member, watch: Watch): void {
  if (watch.nextRevision > member.store.revision) return
  const missed = eventsSince(member.store, watch.range, watch.nextRevision)
  if ('compactRevision' in missed) {
    sendBatch(state, kernel, member, watch, {
      cancelReason: EndReason.Compacted,
      compacted: missed.compactRevision,
    })
    return
  }
  for (const batch of missed) if (!sendBatch(state, kernel, member, watch, batch)) return
  watch.nextRevision = member.store.revision + 1
}

/** Sends a revision's events to matching watches. */
export function notifyWatches(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  revision: number,
  events: readonly WatchEvent[],
): void {
  for (const watch of [...member.watches]) {
    if (watch.nextRevision > revision) continue
    const matching = events.filter(e => inRange(watch.range, e.kv.key))
    if (matching.length > 0 && !sendBatch(state, kernel, member, watch, { revision, events: matching })) continue
    watch.nextRevision = revision + 1
  }
}

type BatchContent = Partial<Pick<WatchBatch, 'revision' | 'events' | 'cancelReason' | 'compacted'>>

/** Sends a batch to the client; returns false if the stream broke or was cancelled. */
function sendBatch(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  watch: Watch,
  { revision = 0, events = [], cancelReason = EndReason.None, compacted = 0 }: BatchContent,
): boolean {
  const watcher = state.watchers[watch.watcher]
  const { endpoint } = state.clients[watcher.client]
  // `true`: batches are never reordered. A negative arrival time means that the message is lost.
  const arrival = transmit(state.network, kernel.now, member.id - 1, endpoint, true)
  const isLost = arrival < 0
  if (isLost || cancelReason !== EndReason.None) member.watches = member.watches.filter(w => w !== watch)
  if (isLost) {
    breakStream(kernel, watcher, watch.stream)
    return false
  }
  const body: WatchBatch = {
    watcher: watcher.id,
    stream: watch.stream,
    member: member.id,
    revision,
    events,
    cancelReason,
    compacted,
    at: arrival,
    sentAt: kernel.now,
  }
  enqueue(kernel.queue, arrival, ScheduledKind.WatchEvents, NOBODY, ANY_INCARNATION, body)
  return cancelReason === EndReason.None
}

/** Breaks the streams of an exiting member. */
export function breakWatches(state: EtcdState, kernel: Kernel, member: Member): void {
  for (const { watcher, stream } of member.watches) breakStream(kernel, state.watchers[watcher], stream)
  member.watches = []
}

/** Schedules one reconnection per stream, however many messages are lost. Earlier batches still arrive. */
export function breakStream(kernel: Kernel, watcher: Watcher, stream: number): void {
  if (watcher.stream !== stream || watcher.member === NO_MEMBER) return
  watcher.member = NO_MEMBER
  scheduleResume(kernel, watcher.id)
}

export function scheduleResume(kernel: Kernel, watcherId: number): void {
  schedule(kernel, RECONNECT_DELAY, ScheduledKind.WatchResume, NOBODY, watcherId)
}

export function handleWatchOpen(state: EtcdState, kernel: Kernel, member: Member, watcherId: number): void {
  if (state.watchers[watcherId].cancelReason !== EndReason.None) return
  if (member.node === null || !member.acceptsClients) scheduleResume(kernel, watcherId)
  else serveWatch(state, kernel, member, watcherId)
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
    sendBatch(state, kernel, member, watch, { cancelReason: EndReason.NoLeader })
  }
}
