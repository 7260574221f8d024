/** Ends a member's process after a crash, a panic or its removal from the cluster. */
import { crashDisk } from '../../../kernel/disk.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { lastIndex, NONE } from '../../../raft/index.ts'
import { commitBatches } from './backend.ts'
import { EndReason } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import { ExitCause, Outcome, type EtcdState, type Member } from '../state.ts'
import { breakWatches, scheduleResume } from './watches.ts'
import { sendAnswer } from './answer.ts'
import { ScheduledKind, deferredEntries } from '../scheduled.ts'

/** A member exits one second after applying its own removal (server.go stopWithDelay). */
export const REMOVAL_DELAY = 1_000_000

/** Stops the process like a power failure: unsynced writes are lost. */
export function crash(state: EtcdState, kernel: Kernel, member: Member, exit: ExitCause = ExitCause.Stopped): void {
  recordEvent(kernel, Code.Stopped, member.id)
  exitProcess(state, kernel, member, exit)
}

/** Is this what etcd's raft panics with when a leader claims more than the log holds (log.go commitTo)? */
export function isPanic(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith('tocommit(')
}

/** Exits like etcd on a truncated log: "tocommit(N) is out of range [lastIndex(M)]". */
export function panic(state: EtcdState, kernel: Kernel, member: Member, commit: number): void {
  const lastLogIndex = member.node === null ? 0 : lastIndex(member.node.log)
  member.panic = { at: kernel.now, commit, lastIndex: lastLogIndex }
  recordEvent(kernel, Code.Panicked, member.id, commit, lastLogIndex)
  exitProcess(state, kernel, member, ExitCause.Panicked)
}

/** Exits with "the member has been permanently removed from the cluster". */
export function exitRemoved(state: EtcdState, kernel: Kernel, member: Member): void {
  if (member.node === null) return
  recordEvent(kernel, Code.Gone, member.id)
  exitProcess(state, kernel, member, ExitCause.Removed)
}

function exitProcess(state: EtcdState, kernel: Kernel, member: Member, exit: ExitCause): void {
  const process = kernel.processes[member.id - 1]
  member.exit = exit
  member.diskChange = null
  const bufferedEvents = deferredEntries(process)
  process.status = ProcessStatus.Down
  state.availability.stale = true
  process.waiting = []
  commitBatches(member, kernel.now)
  crashDisk(member.disk)
  member.node = null
  member.readyInProgress = null
  member.isStalled = false
  member.lead = NONE
  member.acceptsClients = false
  breakWatches(state, kernel, member)
  // Watches that were being opened during a pause look for another member too.
  for (const { kind, body } of bufferedEvents) if (kind === ScheduledKind.WatchOpen) scheduleResume(kernel, body)
  // Fail all pending requests, including those buffered during a pause.
  const unanswered = [
    ...member.pendingRequests.map(s => s.request),
    ...member.earlyRequests,
    ...(member.readBatch?.requests ?? []),
    ...member.waitingReads,
    ...bufferedEvents.flatMap(scheduled => (scheduled.kind === ScheduledKind.Request ? scheduled.body.request : [])),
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
