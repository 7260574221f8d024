/** Scenarios, and the runs that play them. */
export type {
  ActionKind,
  AnyWorld,
  Completion,
  Engine,
  EventGroup,
  Goal,
  Inspection,
  RepairTraits,
  Subject,
} from '../kernel/world.ts'
export { axisOf, TEMPO_LIMIT, type Axis } from '../run/axis.ts'
export { betOf, settleBet } from '../run/bet.ts'
export {
  createJudge,
  forecastWin,
  movesOf,
  withPlacement,
  type Challenge,
  type ChallengeResult,
  type Placement,
} from '../run/challenge.ts'
export { findChoice, outcomeCueOf, withChoice } from '../run/choices.ts'
export { createComparison, type Difference } from '../run/comparison.ts'
export { digestOf } from '../run/digest.ts'
export { eventAfter, eventBefore } from '../run/events.ts'
export { engineAfter, engineAt, engineBefore, sampleAhead, viewOf } from '../run/forecast.ts'
export { journalOf } from '../run/journal.ts'
export { narrationOf, type NarratedEvent } from '../run/narration.ts'
export {
  actionTimeOf,
  cueInstant,
  dryRunAction,
  findActionFor,
  forkRun,
  frameAt,
  openRun,
  playStory,
  recordAhead,
  recordSlice,
  recordTo,
  StoppedRun,
  type Cue,
  type Frame,
  type Run,
  type TimedAction,
} from '../run/run.ts'
export { cuesOf, type Bet, type Choice, type Scenario } from '../run/scenario.ts'
export { slowedEventsBetween } from '../run/slowed-events.ts'
export { stillFrameTimes } from '../run/steps.ts'
export { fittedTempoBetween } from '../run/fitted-tempo.ts'
export { playbackLengthMs, playbackMsAt, virtualTimeAt, type Tempo, playedTempoBetween } from '../run/tempo.ts'
export { timelineOf, type LeaderPeriod, type Timeline, type TimelineRequest } from '../run/timeline.ts'
export type { JournalEntry } from '../run/types.ts'
export { suggestFewNames } from '../kernel/nearest-name.ts'
export { loadWorld, type WorldId } from '../run/worlds.ts'
