/**
 * The `World` interface, which each simulated system (etcd, Kafka…) implements, and the event loop that drives it.
 * Runs, links, timelines and checks use a simulated system only through this interface.
 *
 * The kernel is what all worlds share: clock, event queue, random streams, processes and the trace of events. World
 * state and kernel state are plain data (no functions or class instances), so a snapshot (a keyframe) is one deep copy
 * of both that preserves shared references.
 */
import type { GenericSchema } from 'valibot'
import type { ActionSchemas } from './schema.ts'
import { ANY_INCARNATION, createQueue, dequeue, enqueue, NOBODY, type EventQueue, type Scheduled } from './queue.ts'
import { createRandom, type RandomSource } from './random.ts'
import { ProcessStatus, type Process } from './process.ts'
import { cloneState, type ImmutableProperties } from './clone.ts'
import { createTrace, checkpointOf, MAX_CODES, resumeTrace, record, type Trace, type TraceCheckpoint } from './trace.ts'
import type { Micros } from './time.ts'

export interface Kernel {
  now: Micros
  readonly queue: EventQueue
  readonly random: RandomSource
  readonly processes: Process[]
  /**
   * Index of the process that the last queue entry changed, so that invariant checks can skip the others. It is the
   * entry's `owner` unless the handler sets it. `NOBODY`: no process changed. `ANYONE`: any may have.
   */
  activeProcess: number
  /** Not copied into keyframes, which store only a `TraceCheckpoint`. */
  trace: Trace
}

/** Why an action was refused: a world-specific code, and the name of the thing concerned. */
export interface Refusal {
  readonly refused: string
  readonly subject: string
}

export type ActionKind =
  /** Something breaks or degrades. */
  | 'fault'
  /** What a fault broke is put back. */
  | 'repair'
  /** A person administers the system: a failover, a restore, a new setting. */
  | 'intervention'
  /** What clients do in normal use: send requests, start and stop. */
  | 'client'
  /** Picks one of the outcomes that chance could have given. */
  | 'steering'

export interface ActionTraits {
  readonly kind: ActionKind
  /** The names of the site, link or machine that the action is about. Absent if it declares no subject. */
  readonly subject?: string
  /** Stems that find the action in the command search, in lower case without accents. */
  readonly searchWords: readonly string[]
}

/** What an action does and risks if the card advises it, in one state. */
export interface RepairTraits<ActionType = string> {
  /** The types of the faults that it undoes, if they have the same subject. */
  readonly undoes?: readonly ActionType[]
  /** It changes a speed or a delay, so it only mends a fault that had changed the same. */
  readonly isTuning?: boolean
  /** It can stop one of two sides that both accept writes. */
  readonly endsSplit?: boolean
  /** The simulated system accepts it, but an operator must not do it. */
  readonly isForbidden?: boolean
  /** A French sentence that says how it can lose confirmed writes. */
  readonly risk?: string
}

/** A property that must hold after every event. */
export interface Invariant<State> {
  readonly id: string
  /** Creates a stateful checker, which returns a message for the first violation it sees, or null. */
  start(): (state: State, kernel: Kernel) => string | null
}

export type InvariantChecker<State> = (state: State, kernel: Kernel) => readonly BrokenInvariant[]
export interface BrokenInvariant {
  readonly invariant: string
  readonly sentence: string
}

/**
 * An event's name and fields. Each field has a name and a kind; `World.valueLabels` maps the values of a kind to labels
 * ("role" 2 → "leader").
 */
export interface EventType {
  readonly name: string
  readonly fields: readonly (readonly [name: string, kind: string])[]
}

/** An outcome that the presenter asks for, such as a given member being elected. Each world defines its verbs. */
export interface Goal {
  readonly verb: string
  readonly member?: string
}
export interface EventGroup {
  readonly id: string
  readonly title: string
}

export type Subject =
  { readonly kind: 'member'; readonly name: string } | { readonly kind: 'message'; readonly id: number }

/** The details of one subject at an instant, in French. */
export interface Inspection {
  readonly title: string
  readonly sections: readonly InspectionSection[]
}

/** A table. With `columns`, a row has one cell per column; without, a name, a value and usually an explanation. */
export interface InspectionSection {
  readonly title: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly string[])[]
  readonly empty: string
}

export const keyValueSection = (title: string, rows: InspectionSection['rows'], empty = ''): InspectionSection => ({
  title,
  columns: [],
  rows,
  empty,
})

/** Tab completion: candidate words that replace the line from offset `from`. */
export interface Completion {
  readonly from: number
  readonly words: readonly string[]
}

/**
 * @typeParam Description the plain data that the world is built from, part of a scenario
 * @typeParam View the frozen plain data that a frame exposes
 */
export interface World<Description, State, Action, View> {
  readonly id: string
  /** Event codes are indexes into this list. */
  readonly eventTypes: readonly EventType[]
  /** Labels for the values of a field kind, indexed by value; null for plain numbers. */
  valueLabels(state: State, kind: string): readonly string[] | null
  /** Validates an untrusted description. Returns an error message, or null. */
  validateDescription(description: unknown): string | null
  /** Validates the shape of an untrusted action. Returns an error message, or null. */
  validateAction(action: unknown): string | null
  /** The schemas behind the two validators, also used to normalize hand-written files. */
  readonly schemas?: { readonly description: GenericSchema; readonly actions: ActionSchemas }
  build(description: Description, kernel: Kernel): State
  /** Applies an action now, or returns a refusal and changes nothing. */
  act(state: State, kernel: Kernel, action: Action): Refusal | null
  /** Classifies a valid action. The result is the same for the state of any instant of a run. */
  classifyAction(state: State, action: Action): ActionTraits
  /** Undefined for an action that the card never advises. Omitted by a world that has no other. */
  asRepair?(state: State, action: Action): RepairTraits | undefined
  handle(state: State, kernel: Kernel, entry: Scheduled): void
  /** Called when an entry is due for a paused process. Returns the entry to keep (the default), or null to drop it. */
  deferWhilePaused?(state: State, kernel: Kernel, entry: Scheduled): Scheduled | null
  view(state: State, kernel: Kernel): View
  /** The part of `view` that the comparison reads at every second. Omitted if the whole view is cheap enough. */
  healthView?(state: State, kernel: Kernel): unknown
  /** How playback slows down for an event; null if it does not. */
  slowMotionOf(code: number, fields: ArrayLike<number>): SlowMotion | null
  /**
   * Replaces `slowMotionOf` during a click, for the events that are drawn or not depending on the state at their
   * instant. Undefined for the others.
   */
  clickSlowMotionOf?(
    state: State,
    kernel: Kernel,
    code: number,
    fields: ArrayLike<number>,
  ): SlowMotion | null | undefined
  /** An event's priority in playback and for screen readers, from 0 (routine) to 3 (a new leader, a lost site). */
  importance(code: number, fields: ArrayLike<number>): Importance
  /** A French sentence that gives the event and its cause; null to leave it out of the on-screen log. */
  narrate(state: State, code: number, fields: ArrayLike<number>): string | null
  /** The event's mark on the timeline; null for most events. */
  landmark(state: State, code: number, fields: ArrayLike<number>): Landmark | null
  /**
   * Searches, by trial runs, for an action that achieves the goal within the simulated system's rules. Returns null if
   * there is none.
   */
  actionForGoal?(engine: Engine<State>, goal: Goal): Action | null
  /** The on-screen log's filters. `group` returns the id of an event's group. */
  readonly groups?: readonly EventGroup[]
  group?(code: number, fields: ArrayLike<number>): string
  /** Details of a subject; null if it does not exist. More expensive than `view`, so called on demand. */
  inspect?(state: State, kernel: Kernel, subject: Subject): Inspection | null
  complete?(state: State, line: string): Completion
  /** Whether an action only asks what to do. `state` can be that of any instant. */
  isHelpRequest?(state: State, action: Action): boolean
  /** Name of the event recorded when a message or request is sent, used to count messages. */
  readonly messageSentEvent?: string
  readonly modelLimits: string
  explainRefusal(refusal: Refusal): string
  /** A likely reason why the event that a scenario step waits for does not come. */
  explainStall?(state: State): string | undefined
  /** How long a scenario step waits for its event, and a forecast for a recovery, µs. Default: `STEP_TIMEOUT`. */
  readonly stepTimeout?: Micros
  /**
   * Immutable state properties, which keyframes share with the engine instead of copying (syntax: `clone.ts`). A check
   * in sim/check detects a listed property that does change.
   */
  readonly immutableProperties: ImmutableProperties
}

/** A world's invariants, for tests and the CLI. Separate from `World` so that browsers do not download them. */
export interface Verification<State> {
  readonly invariants: readonly Invariant<State>[]
  /**
   * Creates one combined checker, so that invariants can share expensive reads. Default: each is checked separately.
   */
  readonly combineChecks?: (invariants: readonly Invariant<State>[]) => InvariantChecker<State>
}

export type Importance = 0 | 1 | 2 | 3

/** The `virtualDuration` that follows an event takes `playbackMs` on screen. A duration of 0 makes a pause. */
export interface SlowMotion {
  readonly virtualDuration: Micros
  readonly playbackMs: number
  /** It keeps its time in a short click, whatever the event's importance, as the vote that elects a leader must. */
  readonly isEssential?: boolean
  /** Slows down the wait before the event, such as a timer running out. It starts no earlier than its cause. */
  readonly leadIn?: Pick<SlowMotion, 'virtualDuration' | 'playbackMs'>
}

/**
 * A mark on the timeline. A period of leadership, such as a Raft term, ends when its leader steps down, stops or starts
 * another. `owner` is the leader's id, and `no` the number of the term or its equivalent. Leader and request ids are
 * world-specific. Texts are a few words of French.
 */
export type Landmark =
  /** `text`: the leader's name. `labels`: alternatives, longest first. `screenReaderText` defaults to `labels[0]`. */
  | {
      readonly kind: 'leadership-started'
      readonly owner: number
      readonly no: number
      readonly text: string
      readonly labels: readonly string[]
      readonly screenReaderText?: string
    }
  | { readonly kind: 'leadership-ended'; readonly owner: number }
  /** An election starts. */
  | { readonly kind: 'contest'; readonly no: number; readonly text: string }
  /** `owner`: the process whose leadership ends with this mark, if any. */
  | { readonly kind: 'fault' | 'repair'; readonly text: string; readonly owner?: number }
  | { readonly kind: 'asked'; readonly request: number; readonly by: number; readonly text: string }
  | { readonly kind: 'ended'; readonly request: number; readonly outcome: 'ok' | 'failed' | 'unknown' }

// For code that works with every world: runs, links and scenes.
// eslint-disable-next-line @typescript-eslint/no-explicit-any
export type AnyWorld = World<any, any, any, any>
// eslint-disable-next-line @typescript-eslint/no-explicit-any
export type WorldWithInvariants = AnyWorld & Verification<any>

export interface Engine<State = unknown> {
  readonly world: AnyWorld
  readonly kernel: Kernel
  readonly state: State
}

interface EngineOptions {
  readonly seed: number
  /** Trace rows to retain: all (true), at least this many, or the last few thousand (default). */
  readonly keepTrace?: boolean | number
}

/** Schedules a timer for a process (or `NOBODY`). It does not fire if the process stops or restarts first. */
export function schedule(kernel: Kernel, delay: Micros, kind: number, owner: number, body: unknown): void {
  const incarnation = owner === NOBODY ? ANY_INCARNATION : kernel.processes[owner].incarnation
  enqueue(kernel.queue, kernel.now + delay, kind, owner, incarnation, body)
}

/** Records an event at the current instant. */
export function recordEvent({ trace, now }: Kernel, code: number, a = 0, b = 0, c = 0, d = 0, e = 0, f = 0): void {
  record(trace, now, code, a, b, c, d, e, f)
}

export function createEngine<Description, State, Action, View>(
  world: World<Description, State, Action, View>,
  description: Description,
  options: EngineOptions,
): Engine<State> {
  if (world.eventTypes.length > MAX_CODES)
    throw new Error(`invariant world/vocabulary: ${world.id} names more than ${MAX_CODES} events`)
  const kernel: Kernel = {
    now: 0,
    queue: createQueue(),
    random: createRandom(options.seed),
    processes: [],
    activeProcess: NOBODY,
    trace: createTrace(options.keepTrace === true ? Infinity : options.keepTrace || undefined),
  }
  return { world, kernel, state: world.build(description, kernel) }
}

/** Handles the next queue entry, if one is due by `until` (µs); false when none is. */
export function stepEngine(engine: Engine, until: Micros): boolean {
  const { kernel } = engine
  const entry = dequeue(kernel.queue, until)
  if (entry === undefined) return false
  kernel.now = entry.at
  kernel.activeProcess = entry.owner
  if (entry.owner === NOBODY || acceptOrDefer(engine, entry)) engine.world.handle(engine.state, kernel, entry)
  return true
}

/**
 * Whether the entry's process can handle it now. Drops a timer if the process has stopped or restarted since (its
 * `incarnation` counts its starts). A message (`ANY_INCARNATION`) is left to the world. Defers both if it is paused.
 */
function acceptOrDefer({ world, state, kernel }: Engine, entry: Scheduled): boolean {
  const process = kernel.processes[entry.owner]
  if (
    entry.incarnation !== ANY_INCARNATION &&
    (entry.incarnation !== process.incarnation || process.status === ProcessStatus.Down)
  )
    return false
  if (process.status !== ProcessStatus.Paused) return true
  const deferred = world.deferWhilePaused ? world.deferWhilePaused(state, kernel, entry) : entry
  if (deferred) process.waiting.push(deferred)
  return false
}

/** Handles all queue entries up to and including `until` (µs), then sets the clock to `until`. */
export function runUntil(engine: Engine, until: Micros): void {
  while (stepEngine(engine, until));
  if (engine.kernel.now < until) engine.kernel.now = until
}

/** Requeues, for now and in order, the entries that were deferred while the process was paused. */
export function releaseWaiting(kernel: Kernel, owner: number): void {
  const process = kernel.processes[owner]
  const waiting = process.waiting
  process.waiting = []
  for (const entry of waiting)
    enqueue(kernel.queue, kernel.now, entry.kind, entry.owner, entry.incarnation, entry.body, entry.from, entry.sentAt)
}

const KERNEL_IMMUTABLE_PROPERTIES: ImmutableProperties = ['waiting[]', 'scheduled[]']

export interface Keyframe {
  readonly at: Micros
  readonly traceCheckpoint: TraceCheckpoint
  readonly snapshot: { readonly kernel: Omit<Kernel, 'trace'>; readonly state: unknown }
}

export function saveKeyframe({ world, kernel: { trace, ...kernel }, state }: Engine): Keyframe {
  return {
    at: kernel.now,
    traceCheckpoint: checkpointOf(trace),
    snapshot: cloneState({ kernel, state }, [...KERNEL_IMMUTABLE_PROPERTIES, ...world.immutableProperties]),
  }
}

/** Creates an engine from a keyframe. Its trace continues the row numbering and retains `retainedRows` rows. */
export function restoreKeyframe(
  world: AnyWorld,
  { snapshot, traceCheckpoint }: Keyframe,
  retainedRows?: number,
): Engine {
  const { kernel, state } = cloneState(snapshot, [...KERNEL_IMMUTABLE_PROPERTIES, ...world.immutableProperties])
  return { world, kernel: { ...kernel, trace: resumeTrace(traceCheckpoint, retainedRows) }, state }
}
