import { expect, it } from 'vitest'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import { frozenScenario } from '../../../tests/support/scenarios.ts'
import { storageResultOf, storageSidesOf, witnessAnswerOf } from './storage-sides.ts'

const cut = (from: string, to: string) => ({ type: 'cut', from, to })
const lose = (site: string) => ({ type: 'lose-site', site })

const restore = (site: string) => ({ type: 'restore-site', site })

/** Applies the actions `delay` µs apart, and looks as long after the last. */
async function viewAfter(actions: readonly { type: string }[], delay: number) {
  const story = [...actions.map(act => ({ act, plus: delay })), { cue: 'Fin.', plus: delay }]
  const run = openRun(await loadWorld('platform'), { ...frozenScenario('mono-cp-stretched'), story })
  return frameAt<PlatformView>(run, cueInstant(run, 0)).view
}

const sidesOf = (view: PlatformView) =>
  storageSidesOf(view).map(
    ({ name, voters, state, isAlone }) => `${name} ${voters.length} ${state}${isAlone ? ' alone' : ''}`,
  )
const votesFor = (site: string) => ({ site, isRefusal: false })

it.each([
  [[], ['A 3 writes', 'B 3 writes'], null],
  [[lose('C')], ['A 2 writes', 'B 2 writes'], null],
  [[cut('A', 'B')], ['A 2 writes alone', 'B 1 stale alone'], votesFor('A')],
  [[cut('A', 'C'), cut('A', 'B')], ['A 1 stale alone', 'B 2 writes alone'], votesFor('B')],
  [[lose('C'), cut('A', 'B')], ['A 1 stopped alone', 'B 1 stopped alone'], null],
  [[lose('A')], ['B 2 writes alone'], votesFor('B')],
  [[cut('A', 'B'), lose('A')], ['B 1 stale alone'], { site: 'B', isRefusal: true }],
  [[lose('A'), restore('A')], ['A 3 resyncing', 'B 3 writes'], null],
])('counts the votes of each side after %j', async (actions, sides, answer) => {
  const view = await viewAfter(actions, 10_000_000)
  expect([sidesOf(view), witnessAnswerOf(view)]).toEqual([sides, answer])
})

it.each([
  [cut('A', 'B'), true],
  [lose('B'), false],
])('gives the preferred site as the reason for a vote only if both sides ask: %j', async (action, isGiven) => {
  const view = await viewAfter([action], 10_000_000)
  expect(storageResultOf(view, storageSidesOf(view), witnessAnswerOf(view)).text.includes('avance')).toBe(isGiven)
})

it.each([
  [[], ['A B témoin', 'A B témoin']],
  [[lose('C')], ['A B', 'A B']],
  [[cut('A', 'B')], ['A témoin', 'B']],
])('names the voters behind each side after %j', async (actions, names) => {
  expect(storageSidesOf(await viewAfter(actions, 10_000_000)).map(({ voters }) => voters.join(' '))).toEqual(names)
})

it('shows no write until the silent copy has timed out', async () => {
  expect(sidesOf(await viewAfter([cut('A', 'B')], 1_000))).toEqual(['A 2 paused alone', 'B 1 stopped alone'])
})

it('leaves the witness’s vote to the remaining side after the recount', async () => {
  expect(sidesOf(await viewAfter([lose('A'), lose('C')], 600_000_000))).toEqual(['B 2 writes alone'])
})
