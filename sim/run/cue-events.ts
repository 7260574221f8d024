/**
 * Finds the key moments that one click of the presenter plays, from one cue to the next: the main event, and the events
 * that have a sentence in the on-screen log. `tempo.ts` speeds up playback between them.
 */
import type { Micros } from '../kernel/time.ts'
import type { Importance, Landmark } from '../kernel/world.ts'
import { positionAfter, rowOf } from './rows.ts'
import type { Run } from './run.ts'

/** The highest importance that a world gives to an event. */
const TURNING_POINT: Importance = 3

interface KeyMoments {
  /** Instant of the main event. */
  readonly mainEventAt: Micros
  /** Instants of the narrated events, in order. */
  readonly narratedTimes: readonly Micros[]
}

/** An action, with the kinds of timeline marks that it caused. */
interface MarkedAction {
  readonly at: Micros
  readonly kinds: Set<Landmark['kind']>
}

/**
 * The key moments in (`from`, `to`], which must be recorded.
 *
 * The main event is the first action. If there is none, or a turning point precedes it, it is the first event that gets
 * screen time.
 */
export function keyMomentsOf(run: Run, from: Micros, to: Micros): KeyMoments {
  const {
    world,
    recorder: {
      state,
      kernel: {
        trace: { count },
      },
    },
  } = run
  const actions = run.actions
    .filter(({ at }) => at > from && at <= to)
    .map(({ at }): MarkedAction => ({ at, kinds: new Set() }))
  const narratedTimes: Micros[] = []
  let firstVisibleAt = to
  let firstTurningPointAt = to
  for (let rowIndex = positionAfter(run, from); rowIndex < count; rowIndex++) {
    const { at, code, fields } = rowOf(run, rowIndex)
    if (at > to) break
    const importance = world.importance(code, fields)
    if (world.slowMotionOf(code, fields)) firstVisibleAt = Math.min(firstVisibleAt, at)
    if (importance === TURNING_POINT) firstTurningPointAt = Math.min(firstTurningPointAt, at)
    if (importance > 0 && narratedTimes.at(-1) !== at) narratedTimes.push(at)
    const kind = world.landmark(state, code, fields)?.kind
    if (kind) actions.find(action => action.at === at)?.kinds.add(kind)
  }
  const main = mainAction(actions)
  return { mainEventAt: main && actions[0].at <= firstTurningPointAt ? main.at : firstVisibleAt, narratedTimes }
}

/** Skips repairs that only set up a fault, such as restoring one site before losing another. */
function mainAction(actions: readonly MarkedAction[]): MarkedAction | undefined {
  const firstNonRepair = actions.find(({ kinds }) => !kinds.has('repair'))
  return firstNonRepair?.kinds.has('fault') ? firstNonRepair : actions[0]
}
