/**
 * A run is a scenario plus a log of timed user actions. The event trace, every frame and the times of the cues are
 * derived from these deterministically.
 *
 * A run has two engines. The recorder (`recorder.ts`) runs ahead, resolves the scenario's steps (its `story`) to
 * instants and saves snapshots called keyframes. The player stays at the last instant shown: it steps forward, and
 * seeks backward from the nearest keyframe.
 *
 * The first user action forks the run: the remaining story steps are dropped.
 */
import { handledCount } from '../kernel/queue.ts'
import {
  createEngine,
  restoreKeyframe,
  runUntil,
  saveKeyframe,
  type AnyWorld,
  type Refusal,
  type Goal,
  type Engine,
} from '../kernel/world.ts'
import { MS, type Micros } from '../kernel/time.ts'
import { nextKeyframeDue, keyframeBeforeTime } from './keyframes.ts'
import { advance, advanceStory, endTimeOf, StoppedRun } from './recorder.ts'
import { printableScenarioId, validateRun, validateTimedAction } from './validate.ts'
import { LOG_LIMIT } from './limits.ts'
import type { Scenario } from './scenario.ts'
import type { TimedAction, Frame, Run } from './types.ts'

export type { Cue, Frame, Run, TimedAction } from './types.ts'

/** `progress` is the fraction recorded, 0 to 1. */
export interface Progress {
  readonly done: boolean
  readonly progress: number
}

export { StoppedRun }
/** Minimum rows that the recorder retains (about 0.5 MB). Rows since its last keyframe are always retained. */
const RETAINED_ROWS = 20_000
const NO_WAIT = { stepWaitStart: 0, scannedRows: 0, matchCount: 0, matcher: null, awaitedEventAt: -1 }

/** Opens a run at time 0. Throws if the scenario or the log is invalid. */
export function openRun(world: AnyWorld, scenario: Scenario, log: readonly TimedAction[] = []): Run {
  const error = validateRun(world, scenario, log)
  if (error) throw new Error(`Scénario « ${printableScenarioId(scenario)} » : ${error}.`)
  const newEngine = (keepTrace: number) => createEngine(world, scenario.description, { seed: scenario.seed, keepTrace })
  const recorder = newEngine(RETAINED_ROWS)
  recorder.kernel.trace.pinnedFromRow = 0
  return {
    world,
    scenario,
    recorder,
    log: [...log].sort((a, b) => a.at - b.at),
    actions: [],
    cues: [],
    stepIndex: 0,
    ...NO_WAIT,
    isStoryOver: false,
    processedLogCount: 0,
    keyframes: [{ keyframe: saveKeyframe(recorder), appliedActionCount: 0, journal: [] }],
    nextKeyframeEventCount: nextKeyframeDue(0),
    replays: [],
    player: { engine: newEngine(1), appliedActionCount: 0 },
  }
}

/** Equivalent to `openRun` with another log, but resumes from the last keyframe before the two logs diverge. */
export function forkRun(run: Run, log: readonly TimedAction[]): Run {
  const sortedLog = [...log].sort((a, b) => a.at - b.at)
  // -1 if the new log adds or changes nothing, in which case the run is reopened.
  const commonPrefixLength = sortedLog.findIndex((a, i) => run.log[i]?.id !== a.id || run.log[i].at !== a.at)
  const forkAt = sortedLog[commonPrefixLength]?.at ?? 0
  // Reusable if the new log extends the old one, or replaces actions that come after the fork. In the second case the
  // logs must share their first action: it ends the story, so a different one would play different steps.
  const canReusePrefix =
    commonPrefixLength === run.log.length || (commonPrefixLength > 0 && run.log[commonPrefixLength].at > forkAt)
  // A run that has not reached the fork cannot be reused.
  if (validateRun(run.world, run.scenario, log) || !canReusePrefix || run.recorder.kernel.now < forkAt)
    return openRun(run.world, run.scenario, log)
  recordTo(run, forkAt)
  const actions = run.actions.filter(a => a.at <= forkAt)
  const keyframes = run.keyframes.filter(k => k.keyframe.at <= forkAt && k.appliedActionCount <= actions.length)
  const { keyframe, appliedActionCount } = keyframes[keyframes.length - 1]
  const recorder = restoreKeyframe(run.world, keyframe, RETAINED_ROWS)
  recorder.kernel.trace.pinnedFromRow = keyframe.traceCheckpoint.rowCount
  for (const { at, action } of actions.slice(appliedActionCount)) {
    runUntil(recorder, at)
    run.world.act(recorder.state, recorder.kernel, action)
  }
  return {
    world: run.world,
    scenario: run.scenario,
    recorder,
    log: sortedLog,
    actions,
    cues: run.cues.filter(c => c.at <= forkAt),
    stepIndex: run.scenario.story.length,
    ...NO_WAIT,
    isStoryOver: true,
    processedLogCount: commonPrefixLength,
    keyframes,
    nextKeyframeEventCount: nextKeyframeDue(handledCount(recorder.kernel.queue)),
    replays: [],
    player: { engine: restoreKeyframe(run.world, keyframe, 1), appliedActionCount },
  }
}

/** Plays all the scenario's steps; then every cue is known. Returns the instant where the run ends. */
export function playStory(run: Run): Micros {
  while (!run.isStoryOver) advanceStory(run)
  recordTo(run, endTimeOf(run))
  return endTimeOf(run)
}

/** Records up to an instant. Throws `StoppedRun` if the run cannot reach it. */
export function recordTo(run: Run, until: Micros): void {
  while (!advance(run, until));
}

/** Like `recordTo`, but returns the last reachable instant instead of throwing `StoppedRun`. */
export function recordAhead(run: Run, until: Micros): Micros {
  try {
    recordTo(run, until)
    return until
  } catch (error) {
    if (!(error instanceof StoppedRun)) throw error
    return Math.max(0, run.recorder.kernel.now - 1)
  }
}

/**
 * Records about `eventBudget` more events towards an instant or the story's end, so that callers can yield between
 * slices. To cancel, stop calling; a later call resumes from there.
 */
export function recordSlice(run: Run, until: Micros | 'end', eventBudget: number): Progress {
  const { kernel } = run.recorder
  const stopAtEventCount = handledCount(kernel.queue) + eventBudget
  let done = advance(run, until)
  while (!done && handledCount(kernel.queue) < stopAtEventCount) done = advance(run, until)
  if (done) return { done, progress: 1 }
  // The end time is unknown until the story is over, so count steps instead.
  const stepsDone = run.stepIndex / run.scenario.story.length
  return {
    done,
    progress:
      until === 'end' && !run.isStoryOver
        ? stepsDone
        : Math.min(1, kernel.now / (until === 'end' ? endTimeOf(run) : until)),
  }
}

/** The frame at an instant of virtual time (integer µs). */
export function frameAt<V>(run: Run, at: Micros): Frame<V> {
  const engine = seek(run, at)
  return Object.freeze({
    scenario: run.scenario.id,
    at,
    cue: run.cues.findLastIndex(cue => cue.at <= at),
    rows: engine.kernel.trace.count,
    view: Object.freeze(run.world.view(engine.state, engine.kernel)) as V,
  })
}

/** Records up to a cue and returns its instant. Throws if there is no such cue. */
export function cueInstant(run: Run, cueIndex: number): Micros {
  while (run.cues.length <= cueIndex && !run.isStoryOver) advanceStory(run)
  if (cueIndex < 0 || cueIndex >= run.cues.length)
    throw new Error(`Scénario « ${run.scenario.id} » : il n’y a pas de repère ${cueIndex}.`)
  return run.cues[cueIndex].at
}

export function stepTimesOf({ scenario, cues, actions }: Run): Micros[] {
  const [nextCues, nextActions] = [cues.values(), actions.values()]
  return scenario.story.map(step => ('cue' in step ? nextCues : nextActions).next().value!.at)
}

/** Tries an action on a copy of the engine. Returns the refusal, or null if it would be applied. */
export function dryRunAction(run: Run, at: Micros, action: TimedAction['action']): Refusal | null {
  if (run.log.length >= LOG_LIMIT) return { refused: 'log-full', subject: String(LOG_LIMIT) }
  const error = validateTimedAction(run.world, at, action)
  if (error) return { refused: 'malformed', subject: error }
  const engine = seek(run, at)
  const trial = restoreKeyframe(run.world, saveKeyframe(engine))
  return run.world.act(trial.state, trial.kernel, action)
}

/**
 * When to apply the action of a user who is shown `at`. Whole milliseconds keep links short, but the first action
 * cannot wait for one: a step of the story may be due before it.
 */
export const actionTimeOf = (run: Run, at: Micros): Micros =>
  run.log.some(earlier => earlier.at <= at) ? Math.ceil(at / MS) * MS : at

/** Finds an action that achieves the goal from this instant, or null. See `World.actionForGoal`. */
export function findActionFor(run: Run, at: Micros, goal: Goal): TimedAction['action'] | null {
  const engine = seek(run, actionTimeOf(run, at))
  return (run.world.actionForGoal?.(engine, goal) as TimedAction['action'] | null) ?? null
}

/** The run's log with one more action, and without the actions that come after it. */
export function withAction(run: Run, added: TimedAction): readonly TimedAction[] {
  return [...run.log.filter(a => a.at <= added.at), added]
}

/** Records up to `at`, and moves the player's engine there. */
export function seek(run: Run, at: Micros): Engine {
  recordTo(run, at)
  const { player } = run
  const nearest = keyframeBeforeTime(run.keyframes, at)
  const playerTime = player.engine.kernel.now
  if (playerTime > at || nearest.keyframe.at > playerTime) {
    player.engine = restoreKeyframe(run.world, nearest.keyframe, 1)
    player.appliedActionCount = nearest.appliedActionCount
  }
  while (player.appliedActionCount < run.actions.length && run.actions[player.appliedActionCount].at <= at) {
    const next = run.actions[player.appliedActionCount++]
    runUntil(player.engine, next.at)
    run.world.act(player.engine.state, player.engine.kernel, next.action)
  }
  runUntil(player.engine, at)
  return player.engine
}
