/**
 * Advances a run's recorder, the engine that simulates ahead of what is displayed, in small batches. It plays the
 * scenario's scripted steps until the first user action, then the user's actions. On the way it saves keyframes:
 * snapshots to seek back to. Internal to `run.ts`, which documents the fields of `Run`.
 */
import { handledCount, nextDueTime } from '../kernel/queue.ts'
import type { Micros } from '../kernel/time.ts'
import { rowAt, codeAt } from '../kernel/trace.ts'
import { saveKeyframe, stepEngine, type Refusal } from '../kernel/world.ts'
import { journalCacheAt } from './journal.ts'
import { nextKeyframeDue, thinKeyframes } from './keyframes.ts'
import { EVENT_LIMIT } from './limits.ts'
import { compileEventMatcher, matchesEvent } from './match.ts'
import { DEFAULT_TAIL, STEP_TIMEOUT, type Step } from './scenario.ts'
import type { Run, TimedAction } from './types.ts'

/** Size of one batch of work: in events, and in virtual time while a step waits for its event. */
const BATCH_EVENTS = 256
const BATCH_TIME: Micros = 250_000

export class StoppedRun extends Error {}

/** The run's end time: `tail` µs after the last step or user action. Valid once the story is over. */
export function endTimeOf({ stepWaitStart, log, scenario }: Run): Micros {
  return Math.max(stepWaitStart, log.at(-1)?.at ?? 0) + (scenario.tail ?? DEFAULT_TAIL)
}

/** Records one batch towards an instant or the story's end. Returns true once it is reached. */
export function advance(run: Run, until: Micros | 'end'): boolean {
  if (run.isStoryOver) return advanceLog(run, until === 'end' ? endTimeOf(run) : until)
  if (until !== 'end' && run.recorder.kernel.now > until) return true
  advanceStory(run)
  return false
}

/** Records up to an instant and no further, with the steps that are due by then. False if the run ends before it. */
export function recordExactly(run: Run, at: Micros): boolean {
  while (!run.isStoryOver) if (advanceStory(run, at)) return true
  if (at > endTimeOf(run)) return false
  while (!advanceLog(run, at));
  return true
}

/** Records one batch of the story. Returns true if it has reached `until`, and no step is due by then. */
export function advanceStory(run: Run, until = Infinity): boolean {
  const step = run.scenario.story[run.stepIndex]
  if (step === undefined) {
    run.isStoryOver = true
    return false
  }
  const { kernel } = run.recorder
  const firstUserActionAt = run.log[0]?.at ?? Infinity
  // Negative while the step still waits for its event.
  const dueAt = stepDueTime(run, step)
  if (dueAt > firstUserActionAt || (dueAt < 0 && kernel.now >= firstUserActionAt)) {
    // The user acts before this step, which drops the rest of the story.
    run.isStoryOver = true
  } else if (dueAt < 0) {
    if (kernel.now >= until && nextDueTime(kernel.queue) > until) return true
    const timeout = run.world.stepTimeout ?? STEP_TIMEOUT
    if (kernel.now - run.stepWaitStart > timeout)
      failStep(run, describeTimeout(step, timeout), run.world.explainStall?.(run.recorder.state))
    awaitEvent(run, step, Math.min(kernel.now + BATCH_TIME, firstUserActionAt, until))
  } else if (advanceRecorder(run, Math.min(dueAt, until))) {
    if (dueAt > until) return true
    executeStep(run, step, dueAt)
  }
  return false
}

function describeTimeout({ event, where = {} }: Step, timeout: Micros): string {
  const conditions = Object.entries(where).map(([field, value]) => `, ${field}: ${value}`)
  return (
    `l’événement attendu (« ${event} »${conditions.join('')}) ne survient pas en ${timeout / 1e6} s simulées ; ` +
    'la référence de ce monde dit ce qu’il signifie'
  )
}

/** When the step is due: `plus` µs after its event, or else after the previous step. -1 until that event comes. */
function stepDueTime(run: Run, step: Step): Micros {
  if (step.event === undefined) return run.stepWaitStart + (step.plus ?? 0)
  try {
    run.matcher ??= compileEventMatcher(run.world, run.recorder.state, step)
  } catch (error) {
    failStep(run, (error as Error).message)
  }
  if (run.awaitedEventAt < 0) run.awaitedEventAt = findAwaitedEvent(run, step.nth ?? 1)
  return run.awaitedEventAt < 0 ? -1 : run.awaitedEventAt + (step.plus ?? 0)
}

/** Advances one event at a time, because the step may be due at the same instant as its event. */
function awaitEvent(run: Run, step: Step, until: Micros): void {
  for (let i = 0; i < BATCH_EVENTS && run.awaitedEventAt < 0; i++) {
    if (!handleNextEvent(run, until)) return void advanceRecorder(run, until)
    run.awaitedEventAt = findAwaitedEvent(run, step.nth ?? 1)
  }
}

function executeStep(run: Run, step: Step, at: Micros): void {
  // The next step searches from here, so it sees the events that this step causes.
  run.scannedRows = run.recorder.kernel.trace.count
  if ('act' in step) {
    const refusal = applyAction(run, step.act, at)
    if (refusal) failStep(run, `action refusée (${refusal.refused})`, run.world.explainRefusal(refusal))
  } else {
    run.cues.push({ at, caption: step.cue, focus: step.focus ?? [], rows: run.scannedRows })
    addKeyframe(run)
  }
  run.stepIndex++
  run.stepWaitStart = at
  run.matcher = null
  run.matchCount = 0
  run.awaitedEventAt = -1
}

function failStep(run: Run, reason: string, advice = ''): never {
  throw new StoppedRun(`Scénario « ${run.scenario.id} », étape ${run.stepIndex + 1} : ${reason}. ${advice}`.trim())
}

/** Searches the new rows for the step's `nth` match. Returns its instant, or -1. */
function findAwaitedEvent(run: Run, nth: number): Micros {
  const { trace } = run.recorder.kernel
  while (run.scannedRows < trace.count) {
    const rowIndex = run.scannedRows++
    // Reading the code alone allocates nothing.
    if (codeAt(trace, rowIndex) !== run.matcher!.code) continue
    const row = rowAt(trace, rowIndex)
    if (matchesEvent(run.matcher!, row) && ++run.matchCount === nth) return row.at
  }
  return -1
}

/** Records one batch towards the next user action or `until`. Returns true once `until` is reached. */
function advanceLog(run: Run, until: Micros): boolean {
  const next = run.log[run.processedLogCount]
  const isActionDue = next !== undefined && next.at <= until
  if (!advanceRecorder(run, isActionDue ? next.at : until)) return false
  if (!isActionDue) return true
  run.processedLogCount++
  // A refused action (another window acted first) stays in the log and has no effect in any window.
  applyAction(run, next.action, Math.max(next.at, run.recorder.kernel.now))
  return false
}

function applyAction(run: Run, action: TimedAction['action'], at: Micros): Refusal | null {
  const refusal = run.world.act(run.recorder.state, run.recorder.kernel, action)
  if (!refusal) run.actions.push({ at, action })
  return refusal
}

/** Handles one batch of events. Returns true once none is left up to `until`. */
function advanceRecorder(run: Run, until: Micros): boolean {
  for (let i = 0; i < BATCH_EVENTS; i++) {
    if (handleNextEvent(run, until)) continue
    const { kernel } = run.recorder
    if (kernel.now < until) kernel.now = until
    return true
  }
  return false
}

/** Handles the next event due by `until`. Returns false if there is none. */
function handleNextEvent(run: Run, until: Micros): boolean {
  const { now, queue } = run.recorder.kernel
  if (handledCount(queue) > EVENT_LIMIT && nextDueTime(queue) <= until) {
    throw new StoppedRun(
      `Scénario « ${run.scenario.id} » : la simulation s’arrête à ${Math.floor(now / 1e6)} s, après ${EVENT_LIMIT / 1e6} millions d’événements.`,
    )
  }
  if (!stepEngine(run.recorder, until)) return false
  if (handledCount(queue) >= run.nextKeyframeEventCount) addKeyframe(run)
  return true
}

function addKeyframe(run: Run): void {
  const { trace, queue } = run.recorder.kernel
  const journal = journalCacheAt(run, trace.count)
  const keyframe = saveKeyframe(run.recorder)
  run.keyframes = thinKeyframes([...run.keyframes, { keyframe, appliedActionCount: run.actions.length, journal }])
  run.nextKeyframeEventCount = nextKeyframeDue(handledCount(queue))
  // Keep the trace rows from here on: the next keyframe reads them to cache the on-screen log.
  trace.pinnedFromRow = trace.count
}
