import { openRecordings } from '../recordings.ts'
import type { Plan } from './plan.ts'

/** What happened to a topic's only partition. Times are seconds from the start of the plan. */
export interface TopicHistory {
  readonly replicas: readonly string[]
  /** Each state is `leader/ISR/ELR`. */
  readonly states: readonly (readonly [at: number, state: string])[]
  /** `result` is `OK` or the producer's error. A record that is still waiting is absent. */
  readonly results: readonly (readonly [id: number, result: string, at: number])[]
  /** At the end, by broker that still has its disk. */
  readonly logs: Readonly<Record<string, readonly number[]>>
  /** What consumers read, in order. */
  readonly read: readonly number[]
}

export interface Outcome {
  /** The brokers that are not running at the end. */
  readonly stopped: readonly string[]
  readonly topics: Readonly<Record<string, TopicHistory>>
}

export interface RealRun extends Outcome {
  /** The active controllers, in order. */
  readonly elections: readonly (readonly [at: number, controller: string])[]
  /** The longest delay that the machine's load caused, ms. */
  readonly stallMs: number
}

export interface Recording {
  readonly version: string
  readonly plan: Plan
  readonly runs: readonly RealRun[]
}

/** One line per run, and one per topic. */
const formatRecording = (recording: Recording) =>
  `${JSON.stringify(recording).replaceAll(/\{"elections"|"[^"]+":\{"replicas"/g, '\n$&')}\n`

export const { listRecordings, readRecording, writeRecording } = openRecordings(
  new URL('recorded/', import.meta.url),
  formatRecording,
)

export const formatState = (leader: string, isr: readonly string[], elr: readonly string[]) =>
  [leader, isr.toSorted(), elr.toSorted()].join('/')
