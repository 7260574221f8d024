/** What the card says while an outage goes on, read again and again as a visitor would. */
import { range } from 'es-toolkit/math'
import { expect, it } from 'vitest'
import { SECOND } from '../../../sim/kernel/time.ts'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import { cardAt, cardText } from '../../../tests/support/cards.ts'
import { exploreAdvice } from '../../../tests/support/explore/follow-advice.ts'
import { frozenOutcome, frozenStart } from '../../../tests/support/explore/frozen.ts'
import { drawPicture } from '../../../tests/support/explore/picture.ts'
import { readCards } from '../../../tests/support/explore/read-cards.ts'
import { createReport, formatFinding } from '../../../tests/support/explore/report.ts'
import type { Action, Start } from '../../../tests/support/explore/types.ts'
import { serviceAt, withActions, type CardReader } from '../../../tests/support/explore/visitor.ts'
import { actionsOf } from './steps.ts'

/** @param steps each action, with the seconds from the cue at which it is taken */
function play({ world, scenario, cue, renderer }: Start, ...steps: (readonly [number, Action])[]) {
  const story = openRun(world, scenario)
  const instantOf = (seconds: number) => cueInstant(story, cue) + seconds * SECOND
  const run = steps.reduce((before, [seconds, action]) => withActions(before, instantOf(seconds), [action]), story)
  return { renderer, run, instantOf, cardAfter: (seconds: number) => cardAt(renderer, run, instantOf(seconds)) }
}

const lose = (site: string) => ({ type: 'lose-site', site })
const cut = (from: string, to: string) => ({ type: 'cut', from, to })
const isolatedA = await frozenOutcome('room-chooses', 'isoler-a')

it.each([
  ['B', 60],
  ['B', 300],
  ['B', 600],
  ['C', 400],
])('warns of what a former primary erases once it restarts: %s lost for %i s', (site, seconds) => {
  const { run, instantOf, cardAfter } = play(isolatedA, [0, lose(site)])
  const card = cardAfter(seconds)
  const { erasedCount } = serviceAt(run, instantOf(seconds), { actions: actionsOf(card.repair!), wait: 1200 * SECOND })
  expect(erasedCount).toBeGreaterThan(0)
  expect(cardText(card)).toContain(`efface ${erasedCount} `)
})

it.each([
  ['isolated-site', 0, [cut('A', 'B'), cut('A', 'C')]],
  ['two-clusters-probe', 2, [lose('A')]],
])('%s: writes a large loss as the picture does', async (id, cue, failures) => {
  const steps = failures.map(action => [0, action] as const)
  const { renderer, run, instantOf, cardAfter } = play(await frozenStart(id, cue), ...steps)
  const stated = /efface (\d\s?\d{3})\s/.exec(cardAfter(300).next)![1]
  const { scene } = await drawPicture(renderer, frameAt(run, instantOf(300)).view, instantOf(300))
  expect(scene.textContent).toContain(stated)
})

it.each([
  ['cut-link-cured', 1, lose('C'), 50, '1 926 écritures confirmées ou à venir :'],
  ['cut-link-cured', 1, lose('C'), 240, '1 926 écritures confirmées :'],
  ['two-clusters-probe', 0, cut('A', 'B'), 120, '303 achats confirmés ou à venir :'],
  ['two-clusters-probe', 2, lose('A'), 300, 'achats confirmés :'],
])(
  '%s: says whether its number counts writes to come, at cue %i after %j and %i s',
  async (id, cue, fault, seconds, cost) => {
    const { cardAfter } = play(await frozenStart(id, cue), [0, fault])
    expect(cardText(cardAfter(seconds))).toContain(cost)
  },
)

it('keeps the button of an unclean election once it has shown it', async () => {
  const restoreB = { type: 'restore-site', site: 'B' }
  const { cardAfter } = play(await frozenStart('kafka-two-two', 3), [0, lose('B')], [40, restoreB])
  const hasButton = range(40, 61, 4).map(seconds => cardAfter(seconds).repair !== undefined)
  expect(hasButton).toEqual([false, false, false, false, true, true])
})

/** Follows only the loss of B, as each failure takes seconds. The card itself keeps every menu. */
async function violationsAfterLosingB(start: Start, reader: CardReader) {
  const report = createReport()
  const renderer = { ...start.renderer, targetsOf: () => [{ kind: 'site', name: 'B' }] }
  await exploreAdvice({ ...start, renderer }, report, (_, run) => reader(start, run))
  return [...report.violations.values()].map(formatFinding)
}

it('the explorer reports a warning that goes away while the button still erases', async () => {
  const forgetful: CardReader = (start, run) => {
    const read = readCards(start, run)
    const isLate = (at: number) => at >= run.log[0].at + 300 * SECOND
    return at => ({ ...read(at), advice: () => ({ ...read(at).advice(), ...(isLate(at) && { text: '' }) }) })
  }
  const violations = await violationsAfterLosingB(isolatedA, forgetful)
  expect(violations).toContainEqual(expect.stringContaining('card-is-current: the tap erases 525'))
})

it('the explorer reports a button that gives way to a wait', async () => {
  const hasty: CardReader = (start, run) =>
    readCards({ ...start, renderer: { ...start.renderer, isRuledOut: undefined } }, run)
  const violations = await violationsAfterLosingB(await frozenStart('kafka-two-two', 3), hasty)
  expect(violations).toContainEqual(expect.stringContaining('advice-stays'))
})
