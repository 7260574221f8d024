/** Pagination of a printed table. */

/** The items of one sheet; `to` is exclusive. */
export interface SheetRange {
  readonly from: number
  readonly to: number
}

/**
 * Distributes items in order over the fewest sheets, filled as evenly as possible. Items are never split; one that is
 * taller than a sheet gets its own. All sizes use the same unit.
 */
export function paginate(heights: readonly number[], pageHeight: number, gap: number): SheetRange[] {
  // Dynamic programming: `best[n]` is the best layout of the first n items, whose last sheet starts at `from`.
  // `unevenness` is the sum of the squares of each sheet's unused height.
  const best = [{ sheetCount: 0, unevenness: 0, from: 0 }]
  for (let to = 1; to <= heights.length; to++) {
    best[to] = { sheetCount: Infinity, unevenness: Infinity, from: 0 }
    let usedHeight = -gap
    for (let from = to - 1; from >= 0; from--) {
      usedHeight += heights[from] + gap
      if (usedHeight > pageHeight && from < to - 1) break
      const sheetCount = best[from].sheetCount + 1
      const unevenness = best[from].unevenness + (pageHeight - usedHeight) ** 2
      if (sheetCount < best[to].sheetCount || (sheetCount === best[to].sheetCount && unevenness < best[to].unevenness))
        best[to] = { sheetCount, unevenness, from }
    }
  }
  const ranges: SheetRange[] = []
  for (let to = heights.length; to > 0; to = best[to].from) ranges.unshift({ from: best[to].from, to })
  return ranges
}
