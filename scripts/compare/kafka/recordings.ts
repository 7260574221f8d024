/** `recorded/NAME.json` holds a plan and what real Kafka did with it, but no simulator result. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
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

export interface Recording extends Outcome {
  readonly version: string
  readonly plan: Plan
  /** The active controllers, in order. */
  readonly elections: readonly (readonly [at: number, controller: string])[]
  /** The longest delay of a timer in the clients or in the check, ms. */
  readonly stallMs: number
}

const FOLDER = new URL('recorded/', import.meta.url)

export const listRecordings = () =>
  readdirSync(FOLDER)
    .map(file => file.replace('.json', ''))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))

export function readRecording(name: string): Recording {
  if (!listRecordings().includes(name))
    throw new Error(`Unknown case "${name}". Known: ${listRecordings().join(', ')}.`)
  return JSON.parse(readFileSync(new URL(`${name}.json`, FOLDER), 'utf8')) as Recording
}

/** One line per topic. */
export const writeRecording = (recording: Recording) =>
  writeFileSync(
    new URL(`${recording.plan.name}.json`, FOLDER),
    `${JSON.stringify(recording).replaceAll(/"[^"]+":\{"replicas"/g, '\n$&')}\n`,
  )

export const formatState = (leader: string, isr: readonly string[], elr: readonly string[]) =>
  [leader, isr.toSorted(), elr.toSorted()].join('/')
