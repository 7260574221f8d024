/** The state of a run, which `run.ts`, its recorder and its caches share. */
import type { AnyWorld, Engine, Keyframe } from '../kernel/world.ts'
import type { Micros } from '../kernel/time.ts'
import type { EventMatcher } from './match.ts'
import type { Scenario } from './scenario.ts'

/** A user action. `id` identifies it across windows. */
export interface TimedAction {
  readonly at: Micros
  readonly id: string
  readonly action: { readonly type: string } & Readonly<Record<string, unknown>>
}

export interface Cue {
  readonly at: Micros
  readonly caption: string
  readonly focus: readonly string[]
  /** Number of events (trace rows) recorded when the cue is reached. */
  readonly rows: number
}

export interface Frame<V = unknown> {
  readonly scenario: string
  readonly at: Micros
  /** Index of the last cue at or before the instant; -1 before the first. */
  readonly cue: number
  /** Number of events (trace rows) up to the instant. */
  readonly rows: number
  readonly view: V
}

export interface Run {
  readonly world: AnyWorld
  readonly scenario: Scenario
  /** The user's actions in time order, including any that the world refuses. */
  readonly log: readonly TimedAction[]
  readonly recorder: Engine
  /** Story and user actions applied so far, in order. */
  readonly actions: { readonly at: Micros; readonly action: TimedAction['action'] }[]
  readonly cues: Cue[]
  stepIndex: number
  /** Instant of the previous step, from which the next one waits. */
  stepWaitStart: Micros
  /** Trace rows already searched for the event that the step waits for. */
  scannedRows: number
  /** Matching events seen so far, for a step that waits for the n-th. */
  matchCount: number
  matcher: EventMatcher | null
  /** Instant of the event that the step waits for; -1 until it occurs. */
  awaitedEventAt: Micros
  /** True once all steps are done or a user action has forked the run. */
  isStoryOver: boolean
  processedLogCount: number
  keyframes: RunKeyframe[]
  nextKeyframeEventCount: number
  /** Cache of evicted rows, see `rows.ts`. */
  replays: Replay[]
  player: { engine: Engine; appliedActionCount: number }
}

export interface JournalEntry {
  readonly rowIndex: number
  readonly at: Micros
  readonly text: string
  /** Id of the event's group; empty if the world has no groups. */
  readonly group: string
}

export interface RunKeyframe {
  readonly keyframe: Keyframe
  readonly appliedActionCount: number
  /** The last entries of each group in the on-screen log, so that building that log never scans past a keyframe. */
  readonly journal: readonly JournalEntry[]
}

/** An engine that recomputes part of the trace. Sequential reads advance it. */
export interface Replay {
  readonly engine: Engine
  appliedActionCount: number
}
