/**
 * Computes how early or late the talk is.
 *
 * Adding up the slides' `minutes` gives each a planned start and end. The talk is on time while the timer is within the
 * current slide's interval, unless what is left of that slide would overrun it. When the speakers shorten the talk,
 * its end stays where it was, and the slides that remain start later. A delay uses up the margin before it counts.
 *
 * Times are seconds on the talk's timer, which excludes pauses.
 */
import type { Seconds } from '../../sim/ui/numbers.ts'
import type { SharedState } from '../../composables/slidev.ts'

/** A shorter overrun is made up by speaking. */
export const MIN_OVERRUN_SECONDS = 30

export interface PlannedSlide {
  readonly no: number
  readonly alias: string
  readonly title: string
  readonly seconds: Seconds
  /** The part of `seconds` that is set aside for a poll. */
  readonly reserveSeconds?: Seconds
  readonly optional: boolean
  /** The longest version that leaves this slide out, in minutes. */
  readonly cut?: number
  /** Aliases of the slides without which this one makes no sense. */
  readonly needs?: readonly string[]
  /** Aliases of the slides that its speech refers to. */
  readonly mentions?: readonly string[]
  readonly chapter: { readonly no: number; readonly title: string; readonly appendix?: true }
}

/** The slide with this alias was entered at this timer value, in seconds. */
export interface Visit {
  readonly slide: string
  readonly at: number
}

interface Progress {
  /** Aliases of the slides that the speakers have dropped to save time. */
  readonly skipped?: readonly string[]
  /** The current slide's click, and its last one. */
  readonly clicks?: { readonly current: number; readonly total: number }
  /** The time that the timer has on top of the slides'. */
  readonly marginSeconds?: Seconds
}

export interface Pacing {
  /** Negative when early; 0 when on time, or late by less than the margin. */
  readonly lateSeconds: Seconds
  readonly marginLeftSeconds: Seconds
  readonly expectedSlide: PlannedSlide
  readonly slideEndSeconds: Seconds
  /** Length of the talk if all that follows takes its planned time. */
  readonly projectedEndSeconds: Seconds
  readonly chapters: ReturnType<typeof paceChapters>
}

export type Timer = Omit<SharedState['timer'], 'slides'>

export const STOPPED_TIMER: Timer = { status: 'stopped', startedAt: 0, pausedAt: 0 }

/** @param now epoch ms */
export function elapsedSeconds({ status, startedAt, pausedAt }: Timer, now: number): number {
  if (status === 'stopped' || startedAt === 0) return 0
  return Math.max(0, (status === 'paused' ? pausedAt : now) - startedAt) / 1000
}

export function toggleTimer(timer: Timer, now: number): Timer {
  const { status, startedAt, pausedAt } = timer
  if (status === 'running') return { status: 'paused', startedAt, pausedAt: now }
  return { status: 'running', startedAt: now - 1000 * elapsedSeconds(timer, now), pausedAt }
}

/** Sets the elapsed seconds. A running timer keeps running; any other becomes paused. */
export function withElapsed(elapsed: number, { status }: Timer, now: number): Timer {
  return { status: status === 'running' ? 'running' : 'paused', startedAt: now - 1000 * elapsed, pausedAt: now }
}

/**
 * @param fullPlan every slide, in order
 * @param no the current slide, from 1
 * @param elapsed the timer's value, in seconds
 * @param visits the slides shown since the timer started, in order
 */
export function computePacing(
  fullPlan: readonly PlannedSlide[],
  no: number,
  elapsed: number,
  visits: readonly Visit[],
  { skipped = [], clicks, marginSeconds = 0 }: Progress = {},
): Pacing {
  const plan = fullPlan.map(slide => (skipped.includes(slide.alias) ? { ...slide, seconds: 0 } : slide))
  const ends = plannedEndTimes(plan, secondsOf(fullPlan) - secondsOf(plan))
  const index = Math.min(Math.max(no, 1), plan.length) - 1
  const slideEndSeconds = ends[index]
  const start = slideEndSeconds - plan[index].seconds
  const total = ends[plan.length - 1]
  const spentSeconds = secondsBySlide(visits, elapsed)
  const secondsLeft = clicks ? secondsLeftOn(plan[index], spentSeconds.get(plan[index].alias) ?? 0, clicks) : 0
  // Earlier than planned if the talk is early.
  const projectedSlideEnd = Math.max(elapsed + secondsLeft, slideEndSeconds - Math.max(0, start - elapsed))
  const overrunSeconds = projectedSlideEnd - slideEndSeconds
  const secondsOutsideSlide = elapsed < start ? elapsed - start : Math.max(0, elapsed - slideEndSeconds)
  const delaySeconds = overrunSeconds >= MIN_OVERRUN_SECONDS ? overrunSeconds : secondsOutsideSlide
  const usedMarginSeconds = Math.min(Math.max(0, delaySeconds), marginSeconds)
  const expectedIndex = ends.findIndex(end => elapsed - usedMarginSeconds < end)
  const isWithinMargin = usedMarginSeconds > 0 && usedMarginSeconds === delaySeconds
  return {
    lateSeconds: delaySeconds - usedMarginSeconds,
    marginLeftSeconds: marginSeconds - usedMarginSeconds,
    expectedSlide:
      plan[isWithinMargin ? index : expectedIndex] ?? plan.findLast(({ seconds }) => seconds > 0) ?? plan[0],
    slideEndSeconds: slideEndSeconds + usedMarginSeconds,
    projectedEndSeconds: total + overrunSeconds,
    chapters: paceChapters(plan, plan[index], spentSeconds),
  }
}

export const secondsOf = (slides: readonly Pick<PlannedSlide, 'seconds'>[]): number =>
  slides.reduce((sum, { seconds }) => sum + seconds, 0)

/** Total seconds per slide alias. The last visit lasts until `end`. */
export function secondsBySlide(visits: readonly Visit[], end: number): Map<string, number> {
  const seconds = new Map<string, number>()
  visits.forEach(({ slide, at }, i) => {
    const leftAt = visits[i + 1]?.at ?? end
    seconds.set(slide, (seconds.get(slide) ?? 0) + Math.max(0, leftAt - at))
  })
  return seconds
}

/** Groups items by chapter. `Map.groupBy` would need Safari 17.4 and Chrome 117. */
export function groupByChapter<T>(items: readonly T[], slideOf: (item: T) => PlannedSlide): T[][] {
  const chapterNoOf = (item: T) => slideOf(item).chapter.no
  return [...new Set(items.map(chapterNoOf))].map(no => items.filter(item => chapterNoOf(item) === no))
}

/** The planned time that has not been used, but no less and no more than the remaining clicks take. */
function secondsLeftOn(slide: PlannedSlide, spentSeconds: Seconds, clicks: Required<Progress>['clicks']): number {
  const { seconds, reserveSeconds = 0 } = slide
  const clickSeconds = Math.max(0, seconds - reserveSeconds) / (clicks.total + 1)
  const least = Math.max(0, clicks.total - clicks.current) * clickSeconds
  return Math.min(Math.max(seconds - spentSeconds, least), least + clickSeconds + reserveSeconds)
}

function plannedEndTimes(plan: readonly PlannedSlide[], start: number): number[] {
  let end = start
  return plan.map(({ seconds }) => (end += seconds))
}

function paceChapters(plan: readonly PlannedSlide[], current: PlannedSlide, used: Map<string, number>) {
  return groupByChapter(plan, slide => slide).map(slides => ({
    ...slides[0].chapter,
    plannedSeconds: secondsOf(slides),
    spentSeconds: slides.reduce((sum, { alias }) => sum + (used.get(alias) ?? 0), 0),
    isCurrent: slides[0].chapter.no === current.chapter.no,
  }))
}
