/**
 * The server loop around a member's Raft node (server/etcdserver/raft.go start). It ticks the node, persists each
 * `Ready` and then sends its messages; a leader sends in parallel with the write. Committed entries go to `apply.ts`,
 * client requests to `serve.ts`.
 *
 * Simplifications: applying takes no time; the store is rebuilt from the snapshot and log after a crash, where etcd has
 * a database file; the next `Ready` waits for the current write; a write shorter than a tick delays no tick.
 */
import { beginSync, endSync } from '../../../kernel/disk.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import { randomInt } from '../../../kernel/random.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import {
  advance,
  DRAWS_AHEAD,
  firstIndex,
  hasReady,
  lastIndex,
  NONE,
  reportSnapshot,
  Role,
  step,
  takeReady,
  termAt,
  tick,
  readIndex,
  type RaftNode,
  type Ready,
} from '../../../raft/index.ts'
import { applyEntries, installSnapshot } from './apply.ts'
import { Code } from '../events/index.ts'
import { recordRaftEvents } from '../events/record.ts'
import { checkLeases } from './leases.ts'
import { confirmRead, READ_INDEX_RETRY_DELAY, failBatch } from './reads.ts'
import { handleLeaderChange, proposeBlocked, becomeReady, serve } from './serve.ts'
import { compactLog } from './snapshots.ts'
import type { EtcdState, Member } from '../state.ts'
import { connectedSince, acceptMessage, sendRaftMessages } from './transport.ts'
import { mergeSynced, writeRecord } from './wal.ts'
import { monitorLeader } from './watches.ts'
import { nodeOf } from './raft-node.ts'
import { isPanic, panic } from './exit.ts'
import { serverTimeout } from '../description.ts'
import { EndReason } from '../end-reasons.ts'
import { ScheduledKind, schedule, type Scheduled, type SnapshotDelivery } from '../scheduled.ts'

/** adjustTicks (server.go): polls for active peers every 50 ms. */
export const PEER_POLL_INTERVAL = 50_000

/** The tick interval adjusted for the member's clock drift, µs. */
export function tickPeriod(state: EtcdState, member: Member): number {
  const { heartbeatInterval } = state.settings
  return member.drift === 0
    ? heartbeatInterval
    : Math.max(1, Math.round((heartbeatInterval * 1_000_000) / (1_000_000 + member.drift)))
}

export function refillElectionDraws(state: EtcdState, member: Member, draws: number[]): void {
  while (draws.length < DRAWS_AHEAD) draws.push(randomInt(member.electionRandom, state.settings.electionTicks))
}

export function handleTick(state: EtcdState, kernel: Kernel, member: Member): void {
  const period = tickPeriod(state, member)
  // After a pause only one tick fires, not all the missed ones, and the phase is preserved.
  schedule(kernel, period - ((kernel.now - member.tickPhase) % period), ScheduledKind.Tick, member.id - 1, null)
  const node = nodeOf(member)
  if (!member.isStalled) tick(node)
  if (member.watches.length > 0) monitorLeader(state, kernel, member)
  if (node.role === Role.Leader && member.store.lessor.leases.size > 0) checkLeases(state, kernel, member)
  processReady(state, kernel, member)
}

/** Once two peers or more are connected, a fresh start need not wait a whole election timeout. */
export function handleAdjustTicks(state: EtcdState, kernel: Kernel, member: Member, pollsLeft: number): void {
  const peers = member.membership.members.filter(
    ({ machineId }) =>
      machineId > 0 &&
      machineId !== member.id &&
      kernel.processes[machineId - 1].status === ProcessStatus.Up &&
      connectedSince(state, kernel, member, state.members[machineId - 1]) >= 0,
  )
  if (peers.length > 1) {
    advanceTicks(kernel, member, state.settings.electionTicks - 2)
    processReady(state, kernel, member)
  } else if (pollsLeft > 1) {
    schedule(kernel, PEER_POLL_INTERVAL, ScheduledKind.AdjustTicks, member.id - 1, pollsLeft - 1)
  }
}

export function advanceTicks(kernel: Kernel, member: Member, ticks: number): void {
  recordEvent(kernel, Code.TicksAdvanced, member.id, ticks)
  for (let i = 0; i < ticks; i++) tick(nodeOf(member))
}

export function handleMessage(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  { body: message, from, sentAt }: Scheduled<typeof ScheduledKind.Message>,
): void {
  if (!acceptMessage(state, kernel, member, message, from, sentAt)) return
  state.deliveredMessageCount++
  try {
    step(nodeOf(member), message)
  } catch (error) {
    // Raft's corrupted-log panic stops the member; any other exception is a simulator bug.
    if (!isPanic(error)) throw error
    panic(state, kernel, member, message.commit)
    return
  }
  processReady(state, kernel, member)
}

export function handleSnapshotStatus(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  { to, ok }: SnapshotDelivery,
): void {
  const node = nodeOf(member)
  const peer = member.membership.members.find(m => m.machineId === to)
  if (peer) reportSnapshot(node, peer.raftId, ok)
  processReady(state, kernel, member)
}

/** A disk sync has ended. `alreadySent`: the member, as leader, sent the `Ready`'s messages before the sync. */
export function handleSynced(state: EtcdState, kernel: Kernel, member: Member, alreadySent: boolean): void {
  endSync(member.disk)
  mergeSynced(member.wal, member.disk)
  recordEvent(kernel, Code.SyncEnded, member.id, lastIndex(nodeOf(member).log))
  finishReady(state, kernel, member, alreadySent)
  // Go's ticker keeps one of the ticks that it could not deliver.
  if (member.isStalled) tick(nodeOf(member))
  member.isStalled = false
  processReady(state, kernel, member)
}

/**
 * Call after any input to the node. Proposes requests that waited for a leader, and processes `Ready`s until a disk
 * write is in progress or nothing is left.
 */
export function processReady(state: EtcdState, kernel: Kernel, member: Member): void {
  const node = nodeOf(member)
  while (true) {
    if (node.draws.length < DRAWS_AHEAD) refillElectionDraws(state, member, node.draws)
    // Notes are the node's buffered events, such as votes and role changes.
    if (node.notes.count > 0) recordRaftEvents(state, kernel, member, node)
    if (node.lead !== member.lead) handleLeaderChange(state, kernel, member, node)
    if (member.pendingRequests.length > 0 && node.lead !== NONE) {
      proposeBlocked(state, kernel, member, node)
      if (node.notes.count > 0) recordRaftEvents(state, kernel, member, node)
    }
    if (member.readyInProgress !== null || !hasReady(node)) return
    compactLog(state, kernel, member, node)
    persistReady(state, kernel, member, node)
    if (member.node !== node || member.readyInProgress !== null) return
  }
}

/** Takes the next `Ready` (entries to persist and apply, messages to send) and starts its disk sync, if any. */
function persistReady(state: EtcdState, kernel: Kernel, member: Member, node: RaftNode): void {
  const ready = takeReady(node)
  member.readyInProgress = ready
  const isLeader = node.role === Role.Leader
  if (isLeader) sendRaftMessages(state, kernel, member, ready.messages)
  // With a snapshot, applying waits until the snapshot is durable.
  if (ready.snapshot === null && ready.committed.length > 0) applyEntries(state, kernel, member, node, ready.committed)
  if (node.notes.count > 0) recordRaftEvents(state, kernel, member, node)
  if (ready.readStates.length > 0) confirmRead(state, kernel, member, ready.readStates)
  if (ready.hardState !== null || ready.entries.length > 0 || ready.snapshot !== null) writeRecord(member.disk, ready)
  if (ready.mustSync || ready.snapshot !== null) {
    const duration = beginSync(member.disk)
    member.isStalled = duration >= tickPeriod(state, member)
    recordEvent(kernel, Code.SyncBegan, member.id, ready.entries.length, duration)
    schedule(kernel, duration, ScheduledKind.Synced, member.id - 1, isLeader)
    return
  }
  finishReady(state, kernel, member, isLeader)
}

/** Completes a `Ready` once it is durable: a follower sends its messages, and the node advances. */
function finishReady(state: EtcdState, kernel: Kernel, member: Member, alreadySent: boolean): void {
  const ready = member.readyInProgress as Ready
  member.readyInProgress = null
  const node = nodeOf(member)
  if (ready.snapshot !== null) {
    installSnapshot(state, kernel, member, ready.snapshot)
    if (ready.committed.length > 0) applyEntries(state, kernel, member, node, ready.committed)
  }
  if (!alreadySent) sendRaftMessages(state, kernel, member, ready.messages)
  advance(node, ready)
  if (!member.acceptsClients && member.applied > 0 && node.lead !== NONE && agreesWithLeader(state, node))
    becomeReady(state, kernel, member)
  if (node.notes.count > 0) recordRaftEvents(state, kernel, member, node)
}

/**
 * Whether the leader's log contains this member's committed entries. If not, the member can never apply its own publish
 * entry, and so never serves clients (server.go publishV3, ReadyNotify).
 */
function agreesWithLeader({ members, machineIds }: EtcdState, { lead, log }: RaftNode): boolean {
  const leader = members[machineIds[lead] - 1].node
  return (
    leader === null ||
    log.committed < firstIndex(leader.log) ||
    termAt(leader.log, log.committed) === termAt(log, log.committed)
  )
}

export function handleRequest(state: EtcdState, kernel: Kernel, member: Member, id: number): void {
  if (!member.acceptsClients) {
    // The port is open but the server is not ready, so the client waits.
    member.earlyRequests.push(id)
    recordEvent(kernel, Code.RequestBlocked, member.id, id)
    return
  }
  serve(state, kernel, member, id)
  if (member.node !== null) processReady(state, kernel, member)
}

export function handleReadRetry(state: EtcdState, kernel: Kernel, member: Member, context: number): void {
  const { readBatch } = member
  if (readBatch === null || readBatch.context !== context || readBatch.index >= 0) return
  if (kernel.now - readBatch.since >= serverTimeout(state.settings)) {
    failBatch(state, kernel, member, EndReason.ServerTimeout)
  } else {
    readIndex(nodeOf(member), context)
    schedule(kernel, READ_INDEX_RETRY_DELAY, ScheduledKind.ReadRetry, member.id - 1, context)
  }
  processReady(state, kernel, member)
}
