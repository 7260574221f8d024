/**
 * Stores rehearsals and compares their times with the plan and with the previous rehearsal.
 *
 * Slides are identified by alias, so a rehearsal survives reordering and retitling. Totals cover only the slides shown,
 * so a single chapter can be rehearsed.
 */
import type { Ref } from 'vue'
import { timerTextOfSeconds, type Seconds } from '../../sim/ui/numbers.ts'
import { lastingKey, migrateRehearsals } from '../../composables/storage-migrations.ts'
import { usePersisted } from '../../composables/persisted.ts'
import { groupByChapter, secondsBySlide, type PlannedSlide, type Visit } from '../../core/speaker/pacing.ts'

export interface Rehearsal {
  /** Epoch ms. */
  readonly startedAt: number
  /** Time spent on each slide shown, by alias. */
  readonly seconds: Readonly<Record<string, number>>
}

const STORED_SHAPE: Rehearsal[] = [{ startedAt: 0, seconds: {} }]

/** Times in s; null where the slide was not shown. */
export interface ComparedTimes {
  readonly planned: number
  readonly actual: number | null
  /** Actual minus planned. */
  readonly difference: number | null
  readonly previous: number | null
}

interface ComparedSlide extends ComparedTimes {
  readonly slide: PlannedSlide
}

interface ComparedChapter extends ComparedTimes {
  readonly no: number
  readonly title: string
  readonly slides: readonly ComparedSlide[]
  readonly presentedCount: number
}

export interface RehearsalComparison {
  readonly chapters: readonly ComparedChapter[]
  readonly total: ComparedTimes & { readonly presentedCount: number }
}

export function useRehearsals(): Ref<Rehearsal[]> {
  return usePersisted(lastingKey('répétitions', STORED_SHAPE, mergeRehearsals), [], STORED_SHAPE, migrateRehearsals)
}

function mergeRehearsals(lists: Rehearsal[][]): Rehearsal[] {
  const byStart = new Map(lists.flat().map(rehearsal => [rehearsal.startedAt, rehearsal]))
  return [...byStart.values()].sort((a, b) => a.startedAt - b.startedAt)
}

/** @param end the timer's final value, in seconds */
export function createRehearsal(
  plan: readonly PlannedSlide[],
  visits: readonly Visit[],
  startedAt: number,
  end: number,
): Rehearsal {
  const seconds = secondsBySlide(visits, end)
  const presented = plan.filter(({ alias }) => seconds.has(alias))
  return {
    startedAt,
    seconds: Object.fromEntries(presented.map(({ alias }) => [alias, seconds.get(alias) as number])),
  }
}

export function compareRehearsal(
  plan: readonly PlannedSlide[],
  rehearsal: Rehearsal,
  previous: Rehearsal | undefined,
): RehearsalComparison {
  const slides = plan.map((slide): ComparedSlide => {
    const actual = rehearsal.seconds[slide.alias] ?? null
    return {
      slide,
      actual,
      planned: slide.seconds,
      difference: actual === null ? null : actual - slide.seconds,
      previous: previous?.seconds[slide.alias] ?? null,
    }
  })
  const chapters = groupByChapter(slides, ({ slide }) => slide).map(group => ({
    ...group[0].slide.chapter,
    slides: group,
    ...sumTimes(group),
  }))
  return { chapters, total: sumTimes(slides) }
}

/** One row per slide, in whole seconds. French spreadsheets expect `;` as the separator. */
export function toCsv({ chapters }: RehearsalComparison): string {
  const lines = chapters.flatMap(({ no, slides }) =>
    slides.map(({ slide, planned, actual, difference, previous }) => [
      slide.no,
      no,
      slide.title,
      ...[planned, actual, difference, previous].map(each => (each === null ? '' : Math.round(each))),
    ]),
  )
  const header = ['diapositive', 'chapitre', 'titre', 'prévu (s)', 'réel (s)', 'écart (s)', 'répétition précédente (s)']
  return [header, ...lines].map(cells => cells.map(toCsvCell).join(';')).join('\r\n') + '\r\n'
}

export function toText({ chapters, total }: RehearsalComparison): string {
  const line = (label: string, { planned, actual, difference }: ComparedTimes): string =>
    `${label} : prévu ${timerTextOfSeconds(planned)}, réel ${formatTime(actual)}, écart ${formatDifference(difference)}`
  return [
    ...chapters
      .filter(({ presentedCount }) => presentedCount > 0)
      .flatMap(({ no, title, slides, ...sum }) => [
        line(`Chapitre ${no}, ${title}`, sum),
        ...slides
          .filter(({ actual }) => actual !== null)
          .map(each => line(`  ${each.slide.no}. ${each.slide.title}`, each)),
      ]),
    line('Total', total),
    '',
  ].join('\n')
}

export function formatTime(seconds: Seconds | null): string {
  return seconds === null ? '–' : timerTextOfSeconds(seconds)
}

export function formatDifference(seconds: Seconds | null): string {
  if (seconds === null) return '–'
  // A difference under one second shows as 0:00, without a sign.
  return seconds >= 1 ? `+${timerTextOfSeconds(seconds)}` : timerTextOfSeconds(seconds)
}

function sumTimes(slides: readonly ComparedSlide[]): ComparedTimes & { presentedCount: number } {
  const presented = slides.filter(({ actual }) => actual !== null)
  const sum = (of: (slide: ComparedSlide) => number | null) =>
    presented.reduce((total, slide) => total + (of(slide) ?? 0), 0)
  const [planned, actual] = [sum(each => each.planned), sum(each => each.actual)]
  const isEmpty = presented.length === 0
  return {
    planned,
    presentedCount: presented.length,
    actual: isEmpty ? null : actual,
    difference: isEmpty ? null : actual - planned,
    // Totals are comparable only if the previous rehearsal showed all of these slides.
    previous: isEmpty || presented.some(each => each.previous === null) ? null : sum(each => each.previous),
  }
}

/** Matches the start of a text that a spreadsheet would evaluate as a formula. */
const FORMULA = /^(?=[=+\-@\t\r])/

/** Prefixes an invisible character, so that a cell copied from the page is not evaluated as a formula. */
export function escapeFormula(text: string): string {
  return text.replace(FORMULA, '\u2060')
}

/** Quotes text, with a leading apostrophe if it looks like a formula. Numbers are left as they are. */
function toCsvCell(cell: string | number): string {
  return typeof cell === 'number' ? String(cell) : `"${cell.replace(FORMULA, "'").replaceAll('"', '""')}"`
}
