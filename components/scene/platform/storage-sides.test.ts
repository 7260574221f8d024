import { expect, it } from 'vitest'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import { frozenScenario } from '../../../test-support/scenarios.ts'
import { storageSidesOf } from './storage-sides.ts'

const cut = (from: string, to: string) => ({ type: 'cut', from, to })
const lose = (site: string) => ({ type: 'lose-site', site })

it.each([
  [[], ['A 3 writes', 'B 3 writes']],
  [[lose('C')], ['A 2 writes', 'B 2 writes']],
  [[cut('A', 'B')], ['A 2 writes alone', 'B 1 stops alone']],
  [
    [cut('A', 'B'), cut('A', 'C')],
    ['A 1 stops alone', 'B 2 writes alone'],
  ],
  [
    [cut('A', 'B'), lose('C')],
    ['A 1 stops alone', 'B 1 stops alone'],
  ],
  [[lose('A')], ['B 2 writes alone']],
])('counts the votes of each side after %j', async (actions, expected) => {
  const story = [...actions.map(act => ({ act, delay: 1_000 })), { cue: 'Fin.', delay: 1_000 }]
  const run = openRun(await loadWorld('platform'), { ...frozenScenario('mono-cp-stretched'), story })
  expect(
    storageSidesOf(frameAt(run, cueInstant(run, 0)).view as PlatformView).map(
      ({ name, votes, canWrite, isAlone }) =>
        `${name} ${votes} ${canWrite ? 'writes' : 'stops'}${isAlone ? ' alone' : ''}`,
    ),
  ).toEqual(expected)
})
