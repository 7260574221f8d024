/** Pagination of the timing table and of the booklet. */

/** The items of one sheet; `to` is exclusive. */
export interface SheetRange {
  readonly from: number
  readonly to: number
}

interface Options {
  /** The space after each item. The last item of a sheet needs none. */
  readonly gaps?: readonly number[]
  /** More unused height than this is avoided before all else, except on the last sheet. */
  readonly maxBlank?: number
  /** By item: starting a sheet with it is as bad as leaving this much height unused. */
  readonly breakCosts?: readonly number[]
  /** By item: true if it may start a sheet only to avoid more than `maxBlank`. */
  readonly lastResorts?: readonly boolean[]
}

/**
 * Distributes items in order over the fewest sheets, filled as evenly as possible. Items are never split; one that is
 * taller than a sheet gets its own. All sizes use the same unit.
 */
export function paginate(
  heights: readonly number[],
  pageHeight: number,
  { gaps = [], maxBlank = Infinity, breakCosts = [], lastResorts = [] }: Options = {},
): SheetRange[] {
  // Dynamic programming: `best[n]` is the best layout of the first n items, whose last sheet starts at `from`.
  // `unevenness` is the sum of the squares of each sheet's unused height and break cost.
  const best = [{ tooBlankCount: 0, lastResortCount: 0, sheetCount: 0, unevenness: 0, from: 0 }]
  for (let to = 1; to <= heights.length; to++) {
    const layouts = []
    let blank = pageHeight + (gaps[to - 1] ?? 0)
    for (let from = to - 1; from >= 0; from--) {
      blank -= heights[from] + (gaps[from] ?? 0)
      if (blank < 0 && from < to - 1) break
      layouts.push({
        tooBlankCount: best[from].tooBlankCount + Number(blank > maxBlank && to < heights.length),
        lastResortCount: best[from].lastResortCount + (lastResorts[from] ? 1 : 0),
        sheetCount: best[from].sheetCount + 1,
        unevenness: best[from].unevenness + blank ** 2 + (breakCosts[from] ?? 0) ** 2,
        from,
      })
    }
    best[to] = layouts.sort(
      (a, b) =>
        a.tooBlankCount - b.tooBlankCount ||
        a.lastResortCount - b.lastResortCount ||
        a.sheetCount - b.sheetCount ||
        a.unevenness - b.unevenness,
    )[0]
  }
  const ranges: SheetRange[] = []
  for (let to = heights.length; to > 0; to = best[to].from) ranges.unshift({ from: best[to].from, to })
  return ranges
}
