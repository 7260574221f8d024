/** A sample of what `npm run explore -- --advice` plays on the real talk, and faults that it must report. */
import { expect, it } from 'vitest'
import { exploreAdvice, type CardReader, type SeenCard } from '../../../tests/support/explore/follow-advice.ts'
import { frozenStart } from '../../../tests/support/explore/frozen.ts'
import { readCards } from '../../../tests/support/explore/read-cards.ts'
import { createReport, formatFinding } from '../../../tests/support/explore/report.ts'

async function violationsOf(id: string, cue: number, reader = readCards) {
  const report = createReport()
  exploreAdvice(await frozenStart(id, cue), report, reader)
  expect(report.followedFailures).toBeGreaterThan(0)
  return [...report.violations.values()].map(formatFinding)
}

it.each([
  ['shop-backup', 2],
  ['shop-split-brain', 0],
  ['es-tiebreaker', 3],
  ['kafka-two-two', 3],
  ['edge-probe', 0],
  ['storage-witness', 0],
])('%s, from cue %i: the advice after each failure works', async (id, cue) => {
  expect(await violationsOf(id, cue)).toEqual([])
})

const planting =
  (change: (card: SeenCard, at: number) => Partial<SeenCard>): CardReader =>
  (start, run) => {
    const cardAt = readCards(start, run)
    return at => ({ ...cardAt(at), ...change(cardAt(at), at) })
  }
const advising = (...actions: { type: string; site: string }[]) =>
  planting(() => ({ advice: () => ({ text: '', actions }) }))

it.each([
  ['advice-works', 'shop-two-one', advising({ type: 'restore-site', site: 'B' })],
  ['advice-works', 'shop-two-one', advising()],
  ['advice-works', 'shop-two-one', planting(() => ({ callsForAction: false }))],
  ['card-stays-green', 'shop-two-one', planting((_, at) => ({ isGreen: at < 10_000_000 }))],
  ['card-calls-for-nothing', 'es-collision', planting(({ isGreen }) => ({ callsForAction: !isGreen }))],
  [
    'advice-loses-least',
    'two-clusters-failover',
    advising({ type: 'promote', site: 'B' }, { type: 'restore-site', site: 'A' }),
  ],
])('reports %s on %s', async (rule, id, reader) => {
  expect(await violationsOf(id, 0, reader)).toContainEqual(expect.stringContaining(rule))
})
