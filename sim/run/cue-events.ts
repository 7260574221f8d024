/**
 * Finds the key moments of the interval that one click of the presenter plays: the main event, which is what the click
 * is meant to show, and the narrated events, which have a sentence in the on-screen log. `fitted-tempo.ts` speeds up
 * playback between them.
 */
import type { Micros } from '../kernel/time.ts'
import type { Importance } from '../kernel/world.ts'
import { rowsAfter } from './rows.ts'
import type { Run } from './run.ts'
import { drawnEventsBetween } from './slowed-events.ts'

const TOP_IMPORTANCE: Importance = 3

interface KeyMoments {
  readonly mainEventAt: Micros
  readonly narratedTimes: readonly Micros[]
  /** The times of the narrated events that do not repeat an earlier one, as a cut-off member's pre-votes do. */
  readonly firstTimes: readonly Micros[]
}

/**
 * The key moments in (`from`, `to`], which must be recorded.
 *
 * The main event is the first action, such as a crash. If there is none, or an event of `TOP_IMPORTANCE` precedes it,
 * it is the first event for which playback slows down. If nothing happens at all, it is the cue.
 */
export function keyMomentsOf(
  run: Run,
  from: Micros,
  to: Micros,
  events = drawnEventsBetween(run, from, to),
): KeyMoments {
  const { world } = run
  const firstAction = run.actions.find(({ at }) => at > from && at <= to)
  const narratedTimes: Micros[] = []
  const firstTimeByEvent = new Map<string, Micros>()
  const firstSlowedEventAt = events
    .map(({ at, slowMotion }) => Math.max(from, at - (slowMotion.leadIn?.virtualDuration ?? 0)))
    .reduce((earliest, at) => Math.min(earliest, at), to)
  let firstTopEventAt = to
  for (const { at, code, fields } of rowsAfter(run, from, to)) {
    const importance = world.importance(code, fields)
    if (importance === TOP_IMPORTANCE) firstTopEventAt = Math.min(firstTopEventAt, at)
    if (importance > 0 && narratedTimes.at(-1) !== at) narratedTimes.push(at)
    const event = importance > 0 && `${code} ${String(fields)}`
    if (event && !firstTimeByEvent.has(event)) firstTimeByEvent.set(event, at)
  }
  const onlyWaits = !firstAction && narratedTimes.length === 0 && events.every(({ importance }) => importance === 0)
  const firstEventAt = onlyWaits ? to : firstSlowedEventAt
  return {
    mainEventAt: firstAction && firstAction.at <= firstTopEventAt ? firstAction.at : firstEventAt,
    narratedTimes,
    firstTimes: [...new Set(firstTimeByEvent.values())],
  }
}
