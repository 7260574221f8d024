/** The rows of the speakers' timing table. */
import { secondsOf, type PlannedSlide } from '../../composables/speaker/pacing.ts'
import { paginate } from '../handout/sheets.ts'

interface Table {
  readonly header: readonly string[]
  readonly rows: readonly (readonly (string | number)[])[]
}

/** Leaves room on an A4 sheet for a few titles that wrap. */
const LINES_PER_SHEET = 43
const HEADER_LINES = 2

export function timingTable(plan: readonly PlannedSlide[]) {
  const mainSlides = plan.filter(({ chapter }) => !chapter.appendix)
  return {
    seconds: secondsOf(mainSlides),
    /** The first slide of each chapter, with the countdown when it appears. */
    chapters: mainSlides.flatMap((slide, i) =>
      slide.chapter.no === mainSlides[i - 1]?.chapter.no
        ? []
        : { ...slide, secondsLeft: secondsOf(mainSlides.slice(i)) },
    ),
    optional: mainSlides.flatMap((slide, i) =>
      slide.optional ? { ...slide, resumeAt: mainSlides.at(i + 1)?.no } : [],
    ),
    appendix: plan.filter(({ chapter }) => chapter.appendix),
  }
}

/** Distributes tables over sheets. Empty tables are dropped, and one longer than a sheet is split. */
export function paginateTables(tables: readonly Table[]): Table[][] {
  const rowsPerSheet = LINES_PER_SHEET - HEADER_LINES
  const parts = tables.flatMap(({ header, rows }) =>
    Array.from({ length: Math.ceil(rows.length / rowsPerSheet) }, (_, i) => ({
      header,
      rows: rows.slice(i * rowsPerSheet, (i + 1) * rowsPerSheet),
    })),
  )
  const heights = parts.map(({ rows }) => rows.length + HEADER_LINES)
  return paginate(heights, LINES_PER_SHEET, 0).map(({ from, to }) => parts.slice(from, to))
}
