/**
 * A member's process: start from its data directory, pause, resume, and exit by crash, panic or removal
 * (server/etcdserver/bootstrap.go).
 */
import { crashDisk } from '../../../kernel/disk.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import type { Scheduled } from '../../../kernel/queue.ts'
import { randomInt } from '../../../kernel/random.ts'
import { record } from '../../../kernel/trace.ts'
import { releaseWaiting, schedule } from '../../../kernel/world.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { createNode, lastIndex, NONE } from '../../../raft/index.ts'
import { loadSnapshot } from './apply.ts'
import { BATCH_INTERVAL, commitBatches } from './backend.ts'
import { isSameCluster } from './cluster-identity.ts'
import { sendAnswer } from '../clients/client.ts'
import { EndReason } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import { PEER_POLL_INTERVAL, advanceTicks, refillElectionDraws, processReady, tickPeriod } from './member.ts'
import { ScheduledKind, ExitCause, Outcome } from '../state.ts'
import type { RequestMessage, DataDir, EtcdState, Member } from '../state.ts'
import { connectedSince, delayBetween, hasStreamTimedOut } from './transport.ts'
import { replay } from './wal.ts'
import type { RecoveredLog } from './wal.ts'
import { breakWatches } from './watches.ts'

/** adjustTicks (server.go): a starting member polls for connected peers for 5 s. */
const MAX_PEER_POLLS = 100
/** A member exits one second after applying its own removal (server.go stopWithDelay). */
export const REMOVAL_DELAY = 1_000_000

/** Starts the process from what is on disk. The process must be down and have a data directory. */
export function startFromDisk(state: EtcdState, kernel: Kernel, member: Member): void {
  const process = kernel.processes[member.id - 1]
  const data = member.data as DataDir
  process.status = ProcessStatus.Up
  // Counts the starts, so that the previous process's timers never fire.
  process.incarnation++
  state.availability.stale = true
  const { hardState, snapshot, entries } = recover(state, member)
  const electionDraws: number[] = []
  refillElectionDraws(state, member, electionDraws)
  member.node = createNode(
    {
      id: data.raftId,
      electionTick: state.settings.electionTicks,
      heartbeatTick: 1,
      checkQuorum: true,
      preVote: state.settings.preVote,
      maxInflightMsgs: 512,
      maxSizePerMsg: 1024 * 1024,
      probesBelowMatch: state.rules.probesBelowMatch,
      loneReadsWait: true,
    },
    { hardState, snapshot, entries },
    electionDraws,
  )
  member.startedAt = member.connectedAt = kernel.now
  member.pausedAt = -1
  member.backend.nextFlushAt = kernel.now + BATCH_INTERVAL
  loadSnapshot(state, member, snapshot)
  record(
    kernel.trace,
    kernel.now,
    Code.Started,
    member.id,
    process.incarnation,
    lastIndex(member.node.log),
    hardState.term,
  )
  dialPeers(state, kernel, member)
  // The first tick comes at a random time, so that members do not tick in step.
  member.tickPhase = kernel.now + 1 + randomInt(member.tickPhaseRandom, tickPeriod(state, member))
  schedule(kernel, member.tickPhase - kernel.now, ScheduledKind.Tick, member.id - 1, null)
  const { members } = member.membership
  if (members.length > 1) schedule(kernel, PEER_POLL_INTERVAL, ScheduledKind.AdjustTicks, member.id - 1, MAX_PEER_POLLS)
  // A single-member cluster (new, or according to its snapshot) need not wait a full election timeout.
  else if (snapshot.index > 0 || hardState.term === 0) advanceTicks(kernel, member, state.settings.electionTicks - 1)
  processReady(state, kernel, member)
}

/** Records that the process exited during startup, and returns `reason`, a `StartFailure` code. */
export function recordStartFailure(kernel: Kernel, member: Member, reason: number): number {
  record(kernel.trace, kernel.now, Code.StartRefused, member.id, reason)
  return reason
}

/**
 * Connects to the known peers. A peer that has removed this member answers 410 Gone (rafthttp stream.go), which stops
 * it even when it was started with --force-new-cluster.
 */
function dialPeers(state: EtcdState, kernel: Kernel, member: Member): void {
  const dataDir = member.data as DataDir
  for (const { machineId } of member.membership.members) {
    if (machineId === 0) continue
    const peer = state.members[machineId - 1]
    const hasRemovedMember =
      peer !== member &&
      peer.node !== null &&
      peer.data !== null &&
      isSameCluster(state, peer.data, dataDir) &&
      peer.membership.removed.includes(dataDir.raftId)
    // `connectedSince` is -1 when the two cannot connect. The notice takes one round trip.
    if (!hasRemovedMember || connectedSince(state, kernel, member, peer) < 0) continue
    schedule(kernel, 2 * delayBetween(state, peer.id, member.id), ScheduledKind.RemovalNotice, member.id - 1, null)
    return
  }
}

/** Reads the last snapshot and the write-ahead log from disk. */
export function recover(state: EtcdState, member: Member): RecoveredLog {
  const data = member.data as DataDir
  return replay(state.clusters[data.cluster].origin, member.wal, member.disk.records)
}

/** Stops the process like a power failure: unsynced writes are lost. */
export function crash(state: EtcdState, kernel: Kernel, member: Member, exit: ExitCause = ExitCause.Stopped): void {
  record(kernel.trace, kernel.now, Code.Stopped, member.id)
  exitProcess(state, kernel, member, exit)
}

/** SIGSTOP. */
export function pauseMember(kernel: Kernel, member: Member): void {
  kernel.processes[member.id - 1].status = ProcessStatus.Paused
  member.pausedAt = kernel.now
  record(kernel.trace, kernel.now, Code.Paused, member.id)
}

/**
 * SIGCONT. Timers fire first. Connections are then read in random order (etcd has one goroutine for each), keeping the
 * order within each connection.
 */
export function resumeMember(state: EtcdState, kernel: Kernel, member: Member): void {
  const process = kernel.processes[member.id - 1]
  process.status = ProcessStatus.Up
  if (hasStreamTimedOut(state, kernel, member)) member.connectedAt = kernel.now
  member.pausedAt = -1
  record(kernel.trace, kernel.now, Code.Resumed, member.id)
  // `process.waiting` holds the events that fell due during the pause.
  const byConnection = new Map<number, Scheduled[]>([[LOCAL_CONNECTION, []]])
  for (const scheduled of process.waiting) {
    const connection = connectionOf(scheduled)
    const queuedEvents = byConnection.get(connection)
    if (queuedEvents) queuedEvents.push(scheduled)
    else byConnection.set(connection, [scheduled])
  }
  const [timers, ...unreadConnections] = byConnection.values()
  process.waiting = timers
  while (unreadConnections.length > 0) {
    const next = randomInt(member.resumeOrderRandom, unreadConnections.length)
    process.waiting.push(...unreadConnections[next])
    unreadConnections[next] = unreadConnections[unreadConnections.length - 1]
    unreadConnections.pop()
  }
  releaseWaiting(kernel, member.id - 1)
}

/** Connection key of local events, such as timers. */
const LOCAL_CONNECTION = 0

/** Connection key: the peer's machine id, or a negative number for each client request. */
function connectionOf({ kind, body, from }: Scheduled): number {
  return kind === ScheduledKind.Message
    ? from
    : kind === ScheduledKind.Request
      ? -1 - (body as RequestMessage).request
      : LOCAL_CONNECTION
}

/** Is this what etcd's raft panics with when a leader claims more than the log holds (log.go commitTo)? */
export function isPanic(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith('tocommit(')
}

/** Exits like etcd on a truncated log: "tocommit(N) is out of range [lastIndex(M)]". */
export function panic(state: EtcdState, kernel: Kernel, member: Member, commit: number): void {
  const lastLogIndex = member.node === null ? 0 : lastIndex(member.node.log)
  member.panic = { at: kernel.now, commit, lastIndex: lastLogIndex }
  record(kernel.trace, kernel.now, Code.Panicked, member.id, commit, lastLogIndex)
  exitProcess(state, kernel, member, ExitCause.Panicked)
}

/** Exits with "the member has been permanently removed from the cluster". */
export function exitRemoved(state: EtcdState, kernel: Kernel, member: Member): void {
  if (member.node === null) return
  record(kernel.trace, kernel.now, Code.Gone, member.id)
  exitProcess(state, kernel, member, ExitCause.Removed)
}

/** Discards everything that the process held in memory, and breaks its clients' connections. */
function exitProcess(state: EtcdState, kernel: Kernel, member: Member, exit: ExitCause): void {
  const process = kernel.processes[member.id - 1]
  member.exit = exit
  member.diskChange = null
  const bufferedEvents = process.waiting
  process.status = ProcessStatus.Down
  state.availability.stale = true
  process.waiting = []
  commitBatches(member, kernel.now)
  crashDisk(member.disk)
  member.node = null
  member.readyInProgress = null
  member.lead = NONE
  member.acceptsClients = false
  breakWatches(
    state,
    kernel,
    member,
    bufferedEvents.flatMap(scheduled => (scheduled.kind === ScheduledKind.WatchOpen ? (scheduled.body as number) : [])),
  )
  // Fail all pending requests, including those buffered during a pause.
  const unanswered = [
    ...member.pendingRequests.map(s => s.request),
    ...member.earlyRequests,
    ...(member.readBatch?.requests ?? []),
    ...member.waitingReads,
    ...bufferedEvents.flatMap(scheduled =>
      scheduled.kind === ScheduledKind.Request ? (scheduled.body as RequestMessage).request : [],
    ),
  ]
  member.pendingRequests = []
  member.earlyRequests = []
  member.waitingReads = []
  member.readBatch = null
  member.transfer = null
  member.timeoutScheduled = false
  for (const request of unanswered)
    sendAnswer(state, kernel, member, request, Outcome.Unknown, EndReason.ConnectionLost)
}
