/**
 * A process that can crash, restart, pause and resume. Each start increments `incarnation`, which cancels earlier
 * timers. A paused process (SIGSTOP, a frozen VM) keeps its memory and connections; its timers and messages are
 * deferred and handled in order when it resumes.
 */
import type { Scheduled } from './queue.ts'

export const ProcessStatus = { Up: 0, Down: 1, Paused: 2 } as const
export type ProcessStatus = (typeof ProcessStatus)[keyof typeof ProcessStatus]

export interface Process {
  status: ProcessStatus
  /** Number of starts; 0 for a process that never started. */
  incarnation: number
  /** Queue entries deferred while the process is paused. */
  waiting: Scheduled[]
}

export function createProcess(): Process {
  return { status: ProcessStatus.Down, incarnation: 0, waiting: [] }
}
