/** A sample of what `npm run explore -- --advice` plays on the real talk, and faults that it must report. */
import { expect, it } from 'vitest'
import { exploreAdvice } from '../../../tests/support/explore/follow-advice.ts'
import { explorePairs } from '../../../tests/support/explore/follow-pairs.ts'
import { frozenStart } from '../../../tests/support/explore/frozen.ts'
import { readCards } from '../../../tests/support/explore/read-cards.ts'
import { createReport, formatFinding } from '../../../tests/support/explore/report.ts'
import type { Action } from '../../../tests/support/explore/types.ts'
import type { CardReader, SeenCard } from '../../../tests/support/explore/visitor.ts'

async function violationsOf(id: string, cue: number, reader = readCards, explore = exploreAdvice) {
  const report = createReport()
  await explore(await frozenStart(id, cue), report, reader)
  expect(report.followedFailures + report.followedPairs).toBeGreaterThan(0)
  return [...report.violations.values()].map(formatFinding)
}

it.each([
  ['shop-backup', 2],
  ['shop-split-brain', 0],
  ['es-tiebreaker', 3],
  ['kafka-two-two', 3],
  ['edge-probe', 0],
  ['storage-witness', 0],
  ['two-clusters-probe', 1],
])('%s, from cue %i: the advice after each failure works', async (id, cue) => {
  expect(await violationsOf(id, cue)).toEqual([])
})

it.each([
  ['shop-vm-snapshot', 2],
  ['shop-backup', 0],
  ['shop-write-lost', 3],
  ['two-clusters-probe', 0],
  ['es-no-tiebreaker', 1],
])('%s, from cue %i: the advice after two failures follows the talk', async (id, cue) => {
  expect(await violationsOf(id, cue, readCards, explorePairs)).toEqual([])
})

const planting =
  (change: (card: SeenCard, at: number) => Partial<SeenCard>): CardReader =>
  (start, run) => {
    const cardAt = readCards(start, run)
    return at => ({ ...cardAt(at), ...change(cardAt(at), at) })
  }
const advising = (...actions: Action[]) => planting(() => ({ advice: () => ({ text: '', actions }) }))

it.each([
  ['advice-works', 'shop-two-one', advising({ type: 'restore-site', site: 'B' })],
  ['advice-works', 'shop-two-one', advising()],
  ['advice-works', 'shop-two-one', planting(() => ({ callsForAction: false }))],
  ['advice-states-loss', 'two-clusters-probe', advising({ type: 'heal', from: 'A', to: 'B' })],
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

const rewording = (from: RegExp, to: string) =>
  planting(({ text, advice }) => ({
    text: text.replace(from, to),
    advice: () => ({ ...advice(), text: advice().text.replace(from, to) }),
  }))

it.each([
  ['tap-costs-what-card-says', 'two-clusters-probe', 1, rewording(/efface \d+/, 'efface 49')],
  ['card-states-shown-loss', 'two-clusters-failover', 3, rewording(/\d+ achats perdus/, 'rien n’a été perdu')],
  ['card-states-shown-loss', 'two-clusters-failover', 3, rewording(/\d+ achats/, '99 achats')],
  ['card-says-service-returns', 'shop-one-vote', 0, rewording(/revient/, 'va être perturbé')],
])('reports %s on %s, from the picture', async (rule, id, cue, reader) => {
  expect(await violationsOf(id, cue, reader)).toContainEqual(expect.stringContaining(rule))
})

const saying = (text: string) => planting(() => ({ advice: () => ({ text, actions: [] }) }))

it.each([
  ['advice-undoes-first', 'shop-two-one', 0, advising({ type: 'restart', member: 'm1' })],
  ['advice-is-allowed', 'shop-vm-snapshot', 2, advising({ type: 'restart', member: 'm3' })],
  ['advice-is-allowed', 'es-no-tiebreaker', 1, advising({ type: 'delay', from: 'A', to: 'B', latency: 1_000 })],
  ['last-resort-is-last', 'shop-backup', 0, saying('Un opérateur restaurerait la sauvegarde.')],
  ['last-resort-is-possible', 'shop-two-one', 0, saying('Un opérateur copierait un survivant.')],
  ['card-is-current', 'shop-two-one', 0, planting(() => ({ isRed: true }))],
  ['card-is-current', 'two-clusters-failover', 3, planting(({ text }) => ({ isRed: /avant cette panne/.test(text) }))],
])('reports %s on %s, after two failures', async (rule, id, cue, reader) => {
  expect(await violationsOf(id, cue, reader, explorePairs)).toContainEqual(expect.stringContaining(rule))
})
