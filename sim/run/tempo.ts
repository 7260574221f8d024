/**
 * A tempo is the variable speed at which a simulation is animated. It maps playback time (ms on the viewer's clock) to
 * virtual time (µs in the simulation). An election takes a second or two and a message a third of a millisecond, so no
 * constant speed shows both. Playback slows down or pauses on important events, and speeds up while nothing happens.
 *
 * The map is piecewise linear and monotonic. `fitted-tempo.ts` fits it to the time that a click may take.
 */
import { countBelow } from '../kernel/binary-search.ts'
import type { Micros } from '../kernel/time.ts'
import type { ActionKind } from '../kernel/world.ts'
import { rowsAfter } from './rows.ts'
import type { Run } from './run.ts'
import { slowedEventsBetween, type SlowedEvent } from './slowed-events.ts'

export interface Tempo {
  /** The map's breakpoints, as parallel non-decreasing arrays. A repeated virtual time is a pause. */
  readonly playbackTimes: readonly number[]
  readonly virtualTimes: readonly Micros[]
}

/**
 * Playback ms per idle virtual second, before and after `FAST_FORWARD_AFTER`. The speed depends only on the idle time
 * elapsed, because an action may change how long the idle period lasts.
 */
const MS_PER_IDLE_SECOND = 350
const MS_PER_FAST_SECOND = 60
const FAST_FORWARD_AFTER: Micros = 2_000_000
/** The time to notice a cause, before its effects start. */
const CAUSE_PAUSE_MS = 900
const CAUSE_KINDS: readonly ActionKind[] = ['fault', 'repair', 'intervention']

interface SlowMotionSpan {
  readonly from: Micros
  readonly to: Micros
  /** Playback ms per virtual µs: higher is slower. */
  readonly msPerMicro: number
}

interface SlowMotions {
  readonly spans: readonly SlowMotionSpan[]
  readonly pauseMsByTime: ReadonlyMap<Micros, number>
}

/**
 * The tempo of an already simulated interval, however long it takes to play. Each event gets the slow motion or pause
 * that its world asks for. A segment depends on no later event, so a user action does not move what precedes it on the
 * timeline.
 */
export function fullTempoBetween(run: Run, from: Micros, to: Micros): Tempo {
  return buildTempo(from, to, slowMotionsOf(slowedEventsBetween(run, from, to)))
}

/**
 * The tempo that a viewer sees: the full one, with a pause on each cause and a slower wait before the events that have
 * a lead-in.
 */
export function playedTempoBetween(
  run: Run,
  from: Micros,
  to: Micros,
  events = slowedEventsBetween(run, from, to),
): Tempo {
  const { spans, leadIns, pauseMsByTime } = slowMotionsOf(events)
  const causeTimes = run.actions
    .filter(({ at }) => at > from && at <= to)
    .filter(({ action }) => CAUSE_KINDS.includes(run.world.classifyAction(run.recorder.state, action).kind))
    .map(({ at }) => at)
  const isDrawn = (at: Micros) => events.some(event => event.at === at) || hasLandmarkAt(run, at)
  for (const at of causeTimes.filter(isDrawn))
    pauseMsByTime.set(at, Math.max(pauseMsByTime.get(at) ?? 0, CAUSE_PAUSE_MS))
  const waits = leadIns
    .filter(span => span.to > from)
    .map(span => ({
      ...span,
      from: Math.max(span.from, causeTimes.findLast(at => at <= span.to) ?? from),
    }))
  return buildTempo(from, to, { spans: [...spans, ...waits], pauseMsByTime })
}

function hasLandmarkAt(run: Run, at: Micros): boolean {
  return [...rowsAfter(run, at - 1, at)].some(row => run.world.landmark(run.recorder.state, row.code, row.fields))
}

function buildTempo(from: Micros, to: Micros, { spans, pauseMsByTime }: SlowMotions): Tempo {
  const boundaries = [...new Set([from, to, ...pauseMsByTime.keys(), ...spans.flatMap(s => [s.from, s.to])])]
    .filter(at => at >= from && at <= to)
    .sort((a, b) => a - b)
  const playbackTimes = [0]
  const virtualTimes = [from]
  const msPerMicroBySegment = msPerMicroBetween(spans, boundaries)
  let elapsedMs = 0
  const addBreakpoint = (at: Micros) => {
    playbackTimes.push(elapsedMs)
    virtualTimes.push(at)
  }
  for (const [i, at] of boundaries.entries()) {
    if (i > 0) {
      const previous = boundaries[i - 1]
      const msPerMicro = msPerMicroBySegment[i - 1]
      const fastFrom = previous + FAST_FORWARD_AFTER
      // 0 is an idle segment. A long one plays at idle speed first, then fast-forwards.
      if (msPerMicro === 0 && at > fastFrom) {
        elapsedMs += (FAST_FORWARD_AFTER * MS_PER_IDLE_SECOND) / 1_000_000
        addBreakpoint(fastFrom)
        elapsedMs += ((at - fastFrom) * MS_PER_FAST_SECOND) / 1_000_000
      } else {
        elapsedMs += (at - previous) * (msPerMicro || MS_PER_IDLE_SECOND / 1_000_000)
      }
      addBreakpoint(at)
    }
    // A pause on the last instant is left out, since playback stops there anyway.
    const pauseMs = at === to ? 0 : (pauseMsByTime.get(at) ?? 0)
    if (pauseMs > 0) {
      elapsedMs += pauseMs
      addBreakpoint(at)
    }
  }
  return { playbackTimes, virtualTimes }
}

/**
 * Playback ms per virtual µs between consecutive boundaries; 0 when idle. Spans start and end on these boundaries or
 * outside their range. Where spans overlap, the slowest wins.
 */
function msPerMicroBetween(spans: readonly SlowMotionSpan[], boundaries: readonly Micros[]): readonly number[] {
  const indexByTime = new Map(boundaries.map((at, i) => [at, i]))
  const last = boundaries.length - 1
  const msPerMicroBySegment = new Array<number>(last).fill(0)
  // Slowest first, each span fills the segments that are still unassigned, which a union-find locates.
  const nextUnassigned = Array.from({ length: last + 1 }, (_, i) => i)
  const findUnassigned = (from: number): number => {
    let i = from
    while (nextUnassigned[i] !== i) i = nextUnassigned[i] = nextUnassigned[nextUnassigned[i]]
    return i
  }
  for (const { from, to, msPerMicro } of spans.toSorted((a, b) => b.msPerMicro - a.msPerMicro)) {
    const end = indexByTime.get(to) ?? last
    for (let i = findUnassigned(indexByTime.get(from) ?? 0); i < end; i = findUnassigned(i)) {
      msPerMicroBySegment[i] = msPerMicro
      nextUnassigned[i] = i + 1
    }
  }
  return msPerMicroBySegment
}

/** A slow motion of zero virtual duration is a pause. */
function slowMotionsOf(events: readonly SlowedEvent[]) {
  const spans: SlowMotionSpan[] = []
  const leadIns: SlowMotionSpan[] = []
  const pauseMsByTime = new Map<Micros, number>()
  for (const { at, slowMotion } of events) {
    const { virtualDuration, playbackMs, leadIn } = slowMotion
    if (virtualDuration > 0)
      spans.push({ from: at, to: at + virtualDuration, msPerMicro: playbackMs / virtualDuration })
    else pauseMsByTime.set(at, Math.max(pauseMsByTime.get(at) ?? 0, playbackMs))
    if (leadIn)
      leadIns.push({
        from: at - leadIn.virtualDuration,
        to: at,
        msPerMicro: leadIn.playbackMs / leadIn.virtualDuration,
      })
  }
  return { spans, leadIns, pauseMsByTime }
}

export function playbackLengthMs(tempo: Tempo): number {
  return tempo.playbackTimes[tempo.playbackTimes.length - 1]
}

/** The virtual time after `ms` of playback, in integer µs. */
export function virtualTimeAt(tempo: Tempo, ms: number): Micros {
  const { playbackTimes, virtualTimes } = tempo
  if (ms <= 0) return virtualTimes[0]
  const i = lastIndexAtMost(playbackTimes, ms)
  if (i >= playbackTimes.length - 1) return virtualTimes[virtualTimes.length - 1]
  const fraction = (ms - playbackTimes[i]) / (playbackTimes[i + 1] - playbackTimes[i])
  return Math.round(virtualTimes[i] + fraction * (virtualTimes[i + 1] - virtualTimes[i]))
}

export function playbackMsAt(tempo: Tempo, at: Micros): number {
  const { playbackTimes, virtualTimes } = tempo
  let i = lastIndexAtMost(virtualTimes, at)
  if (i >= virtualTimes.length - 1 || at <= virtualTimes[0])
    return playbackTimes[at <= virtualTimes[0] ? 0 : playbackTimes.length - 1]
  // A pause is several breakpoints with the same instant: use the first.
  while (i > 0 && virtualTimes[i] === at && virtualTimes[i - 1] === at) i--
  if (virtualTimes[i] === at) return playbackTimes[i]
  return (
    playbackTimes[i] +
    ((at - virtualTimes[i]) / (virtualTimes[i + 1] - virtualTimes[i])) * (playbackTimes[i + 1] - playbackTimes[i])
  )
}

/** Position of the last number at most `limit` in a list that never decreases; 0 when all are larger. */
function lastIndexAtMost(list: readonly number[], limit: number): number {
  return Math.max(0, countBelow(list.length, i => list[i] <= limit) - 1)
}
