/** The client side of a watch (clientv3/watch.go): it receives events, and resumes on another member. */
import { isCut, isLostInTransit, transmit } from '../../../kernel/network.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import { ANY_INCARNATION, enqueue } from '../../../kernel/queue.ts'
import { record } from '../../../kernel/trace.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { EndReason } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import { ScheduledKind, type Client, type EtcdState, type Member, type WatchBatch, type Watcher } from '../state.ts'
import { isProxyAvailable } from './client.ts'
import { breakStream, scheduleResume } from '../member/watches.ts'
import { printWatchEvents } from '../console/console.ts'

const MAX_BATCHES = 100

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
    printWatchEvents(state, kernel, watcher, [])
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

export function closeWatch(state: EtcdState, kernel: Kernel, watcher: Watcher): void {
  const { id: watcherId, member, client } = watcher
  watcher.cancelReason = EndReason.Interrupted
  watcher.member = 0
  record(kernel.trace, kernel.now, Code.WatchCancelled, client, watcherId, EndReason.Interrupted, 0)
  if (member === 0) return
  const arrival = transmit(state.network, kernel.now, state.clients[client].endpoint, member - 1)
  if (arrival >= 0) enqueue(kernel.queue, arrival, ScheduledKind.WatchClose, member - 1, ANY_INCARNATION, watcherId)
}
