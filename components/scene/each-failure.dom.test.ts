/** A sample of the single failures that `npm run explore` causes from every click. See docs/verification.md. */
import { expect, it } from 'vitest'
import { isLongSuite } from '../../tests/support/amount.ts'
import { exploreEachFailure } from '../../tests/support/explore/each-failure.ts'
import { frozenStart } from '../../tests/support/explore/frozen.ts'
import { createReport, formatFinding } from '../../tests/support/explore/report.ts'

const QUICK_STARTS = [
  ['shop-reads', 0],
  ['kafka-three-sites', 0],
  ['mono-cp-replicated', 0],
  ['es-tiebreaker', 0],
] as const
const LONG_STARTS = [
  ['two-clusters-probe', 0],
  ['release-third-site', 0],
  ['kafka-two-two', 0],
  ['storage-witness', 2],
  ['shop-backup', 1],
] as const

it.each([...QUICK_STARTS, ...(isLongSuite() ? LONG_STARTS : [])])(
  '%s, from cue %i, stays true after each failure',
  async (id, cue) => {
    const report = createReport()
    await exploreEachFailure(await frozenStart(id, cue), report)
    expect(report.sequences).toBeGreaterThan(0)
    expect([...report.violations.values()].map(formatFinding)).toEqual([])
  },
)
