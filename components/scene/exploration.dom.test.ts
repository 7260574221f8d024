/** A seeded sample of what `npm run explore` plays on the real talk. See docs/verification.md. */
import { expect, it } from 'vitest'
import { seedsForSuite } from '../../tests/support/amount.ts'
import { exploreAtRandom } from '../../tests/support/explore/explore.ts'
import { frozenStart } from '../../tests/support/explore/frozen.ts'
import { createReport, formatFinding } from '../../tests/support/explore/report.ts'

it.each([
  ['storage-witness', 0, 2],
  ['three-zero-raft', 0, 1],
  ['cloud-third-site', 2, 2],
  ['shop-force-new-cluster', 4, 2],
  ['shop-split-brain', 0, 2],
  ['kafka-two-two', 0, 2],
  ['es-tiebreaker', 3, 2],
  ['two-clusters-site-lost', 2, 2],
  ['edge-probe', 0, 2],
])('%s, from cue %i, breaks no property', async (id, cue, sequenceCount) => {
  const report = createReport()
  await exploreAtRandom(await frozenStart(id, cue), report, seedsForSuite(sequenceCount, 2 * sequenceCount))
  expect([...report.violations.values()].map(formatFinding)).toEqual([])
})
