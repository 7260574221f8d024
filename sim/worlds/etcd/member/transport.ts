/**
 * Peer transport (etcd's rafthttp): ordered TCP-like links and a separate channel for snapshots. Messages from another
 * cluster or from a removed member are rejected.
 *
 * `from` and `to` parameters are machine ids, from 1; the network and the processes are indexed by that id minus 1.
 * `message.from` and `message.to` are raft ids. `transmit` returns a negative arrival time for a lost message.
 */
import {
  drawDuplicate,
  isLostInTransit,
  mayDuplicate,
  transmit,
  isOpenBothWays,
  type Network,
} from '../../../kernel/network.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import { ANY_INCARNATION } from '../../../kernel/queue.ts'
import { recordLong } from '../../../kernel/trace.ts'
import type { Micros } from '../../../kernel/time.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { createSnapshot, MsgType, reportUnreachable, type Message, type RaftNode } from '../../../raft/index.ts'
import { isSameCluster } from './cluster-identity.ts'
import { Code } from '../events/index.ts'
import { Loss, lossReasonOf } from '../events/enums.ts'
import { snapshotData } from './snapshots.ts'
import type { EtcdState, Member, SnapshotData } from '../state.ts'
import { hasWrongUrl } from './peer-urls.ts'
import { ScheduledKind, enqueue, schedule, type SnapshotDelivery } from '../scheduled.ts'

/** Snapshot throughput, bytes per µs (100 MB/s). */
const SNAPSHOT_THROUGHPUT = 100

export function sendRaftMessages(state: EtcdState, kernel: Kernel, member: Member, messages: readonly Message[]): void {
  // Of several append answers in one batch only the last is sent: it covers the others (raft.go
  // processMessages).
  let lastAppendResponse = -1
  for (let i = 0; i < messages.length; i++) if (messages[i].type === MsgType.AppResp) lastAppendResponse = i
  for (let i = 0; i < messages.length; i++) {
    const message = messages[i]
    if (message.type === MsgType.AppResp && i !== lastAppendResponse) continue
    const to = state.machineIds[message.to]
    // Skip recipients without a machine: just removed, or registered with an unknown host.
    if (to > 0 && canEitherDial(state, kernel, member, message)) sendOne(state, kernel, member, to, message)
  }
}

/**
 * One right peer URL is enough for two members: messages take the stream that the recipient opens, or else the sender's
 * pipeline (rafthttp peer.go pick). With two wrong ones, only a connection from before the change is left.
 */
function canEitherDial(state: EtcdState, kernel: Kernel, member: Member, { from, to }: Message): boolean {
  const { members } = member.membership
  if (!members.some(m => hasWrongUrl(state, m))) return true
  const misplaced = members.filter(m => hasWrongUrl(state, m) && (m.raftId === from || m.raftId === to))
  if (misplaced.length < 2) return true
  const connectedAt = connectedSince(state, kernel, member, state.members[state.machineIds[to] - 1])
  return misplaced.some(({ movedAt = -1 }) => connectedAt >= 0 && connectedAt <= movedAt)
}

function sendOne({ network }: EtcdState, kernel: Kernel, member: Member, to: number, message: Message): void {
  if (message.type === MsgType.Snap) return sendSnapshot(network, kernel, member, to, message)
  const from = member.id
  const arrival = transmit(network, kernel.now, from - 1, to - 1)
  if (arrival < 0) return recordLoss(kernel, from, to, message, lossReasonOf(arrival))
  scheduleDelivery(kernel, from, to, message, arrival)
  if (mayDuplicate(network, from - 1, to - 1)) sendDuplicate(network, kernel, from, to, message)
}

/** Raft tolerates duplicates of any message except forwarded proposals, for which it relies on TCP. */
function sendDuplicate(network: Network, kernel: Kernel, from: number, to: number, message: Message): void {
  if (message.type === MsgType.Prop || !drawDuplicate(network, from - 1, to - 1)) return
  const duplicateArrival = transmit(network, kernel.now, from - 1, to - 1)
  if (duplicateArrival >= 0)
    enqueue(kernel.queue, duplicateArrival, ScheduledKind.Message, to - 1, ANY_INCARNATION, message, from, kernel.now)
}

function sendSnapshot(network: Network, kernel: Kernel, member: Member, to: number, original: Message): void {
  const message = withLatestSnapshot(member, original)
  const arrival = transmit(network, kernel.now, member.id - 1, to - 1)
  const transferTime = snapshotTransferTime(message)
  if (arrival >= 0) return scheduleDelivery(kernel, member.id, to, message, arrival + transferTime)
  recordLoss(kernel, member.id, to, message, lossReasonOf(arrival))
  reportSnapshotLater(kernel, member, to, kernel.now + transferTime, false)
}

function scheduleDelivery(kernel: Kernel, from: number, to: number, message: Message, arrival: Micros): void {
  recordLong(
    kernel.trace,
    kernel.now,
    Code.MessageSent,
    from,
    to,
    message.type,
    message.term,
    message.logTerm,
    message.index,
    message.entries.length,
    message.commit,
    message.reject ? message.rejectHint : -1,
    arrival - kernel.now,
  )
  enqueue(kernel.queue, arrival, ScheduledKind.Message, to - 1, ANY_INCARNATION, message, from, kernel.now)
}

/**
 * Sends the current state, not the last saved snapshot, whose configuration may lack the recipient (server.go
 * createMergedSnapshotMessage).
 */
function withLatestSnapshot(member: Member, message: Message): Message {
  return { ...message, snapshot: createSnapshot(member.node as RaftNode, member.applied, snapshotData(member)) }
}

function snapshotTransferTime(message: Message): number {
  return 1 + Math.floor((message.snapshot?.data as SnapshotData).size / SNAPSHOT_THROUGHPUT)
}

/** The sender's transport tells raft how the transfer ended (rafthttp snapshot_sender.go). */
function reportSnapshotLater(kernel: Kernel, sender: Member, to: number, at: number, ok: boolean): void {
  const body: SnapshotDelivery = { to, ok }
  schedule(kernel, at - kernel.now, ScheduledKind.SnapshotStatus, sender.id - 1, body)
}

/**
 * Returns whether the message reaches the Raft node, and traces it if it is dropped. Also reports snapshot delivery to
 * the sender, and notifies a sender that has been removed.
 */
export function acceptMessage(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  message: Message,
  from: number,
  sentAt: number,
): boolean {
  if (dropMessageIfCut(state, kernel, message, from, member.id, sentAt)) return false
  const { data, membership } = member
  const sender = state.members[from - 1]
  const isValidPeer =
    member.node !== null &&
    data !== null &&
    sender.data !== null &&
    (sender.data.cluster === data.cluster || isSameCluster(state, sender.data, data)) &&
    message.to === data.raftId
  // The common case needs no further check.
  return (
    (isValidPeer && membership.removed.length === 0 && message.type !== MsgType.Snap) ||
    acceptMessageSlowPath(state, kernel, member, message, from)
  )
}

/** Handles snapshots, and drops messages to a stopped member, from another cluster or from a removed member. */
function acceptMessageSlowPath(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  message: Message,
  from: number,
): boolean {
  const sender = state.members[from - 1]
  if (member.node === null || member.data === null) {
    recordLoss(kernel, from, member.id, message, Loss.Down)
    // The recipient is down: report it to the sender's node (rafthttp, ReportUnreachable).
    if (sender.node !== null) reportUnreachable(sender.node, message.to)
    if (message.type === MsgType.Snap) notifySnapshotSender(state, kernel, sender, member.id, false)
    return false
  }
  const { data, membership } = member
  if (sender.data === null || !isSameCluster(state, sender.data, data) || message.to !== data.raftId) {
    recordLoss(kernel, from, member.id, message, Loss.OtherCluster)
    return false
  }
  if (membership.removed.length > 0 && membership.removed.includes(message.from)) {
    recordLoss(kernel, from, member.id, message, Loss.Removed)
    if (sender.data.raftId === message.from && sender.node !== null)
      schedule(kernel, delayBetween(state, member.id, from), ScheduledKind.RemovalNotice, from - 1, null)
    return false
  }
  if (message.type === MsgType.Snap) notifySnapshotSender(state, kernel, sender, member.id, true)
  return true
}

function notifySnapshotSender(state: EtcdState, kernel: Kernel, sender: Member, to: number, ok: boolean): void {
  if (sender.node !== null) reportSnapshotLater(kernel, sender, to, kernel.now + delayBetween(state, to, sender.id), ok)
}

export function delayBetween(state: EtcdState, from: number, to: number): number {
  const { endpoints, sites, links } = state.network
  return links[endpoints[from - 1].site * sites.length + endpoints[to - 1].site].latency
}

/** Returns true, and traces the loss, if the link was cut while the message was in flight. */
export function dropMessageIfCut(
  state: EtcdState,
  kernel: Kernel,
  message: Message,
  from: number,
  to: number,
  sentAt: number,
): boolean {
  if (!isLostInTransit(state.network, from - 1, to - 1, sentAt)) return false
  dropInTransit(state, kernel, message, from, to, Loss.Cut)
  return true
}

export function dropInTransit(
  state: EtcdState,
  kernel: Kernel,
  message: Message,
  from: number,
  to: number,
  reason: number,
): void {
  recordLoss(kernel, from, to, message, reason)
  if (message.type === MsgType.Snap) notifySnapshotSender(state, kernel, state.members[from - 1], to, false)
}

function recordLoss(kernel: Kernel, from: number, to: number, message: Message, reason: number): void {
  recordEvent(kernel, Code.MessageLost, from, to, message.type, message.term, reason)
}

/** An idle stream is closed after this long (rafthttp ConnReadTimeout), µs. */
const READ_TIMEOUT = 5_000_000

export const hasStreamTimedOut = ({ rules }: EtcdState, { now }: Kernel, { pausedAt }: Member) =>
  rules.closesStreamsToPausedPeer && pausedAt >= 0 && now - pausedAt >= READ_TIMEOUT

/** Since when two members have had a connection in both directions; -1 while they have none. */
export function connectedSince(state: EtcdState, kernel: Kernel, member: Member, peer: Member): number {
  if (member === peer) return member.startedAt
  const { network } = state
  const endpointCount = network.endpoints.length
  const [memberIndex, peerIndex] = [member.id - 1, peer.id - 1]
  const isRunning = (i: number) => kernel.processes[i].status !== ProcessStatus.Down
  if (
    !isRunning(memberIndex) ||
    !isRunning(peerIndex) ||
    !isOpenBothWays(network, memberIndex, peerIndex) ||
    hasStreamTimedOut(state, kernel, member) ||
    hasStreamTimedOut(state, kernel, peer)
  )
    return -1
  return Math.max(
    member.connectedAt,
    peer.connectedAt,
    network.openSince[memberIndex * endpointCount + peerIndex],
    network.openSince[peerIndex * endpointCount + memberIndex],
  )
}
