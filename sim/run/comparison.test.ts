/**
 * `createComparison(left, right)(until)` finds the first sentence that differs between the event logs of two simulation
 * runs, up to `until` µs.
 */
import { expect, it } from 'vitest'
import { scenarios } from '../../tests/support/scenarios.ts'
import { openRun, playStory } from './run.ts'
import type { Scenario } from './scenario.ts'
import { createComparison } from './comparison.ts'
import { loadWorld } from './worlds.ts'

const world = await loadWorld('etcd')
const base = scenarios.find(s => s.id === 'leader-lost')!
const description = base.description as { settings: object }
const openWithSettings = (settings: object = {}, seed = base.seed) =>
  openRun(world, { ...base, seed, description: { ...description, settings: { ...description.settings, ...settings } } })
/** A scenario with no steps to wait for, so that it plays under any settings. */
const idleScenario = (settings: object): Scenario => ({
  ...base,
  description: { ...description, settings: { ...description.settings, ...settings } },
  story: [{ cue: 'Début.' }],
})

it('a run has no difference from itself', () => {
  const run = openWithSettings()
  expect(createComparison(run, openWithSettings())(playStory(run))).toBeNull()
})

it('runs with and without pre-vote diverge at the start of the first election', () => {
  const [withoutPreVote, withPreVote] = [false, true].map(preVote => openRun(world, idleScenario({ preVote })))
  const difference = createComparison(withoutPreVote, withPreVote)(5_000_000)!
  expect(difference.at).toBeGreaterThan(0)
  expect(difference.left).toContain('ouvre le mandat 1')
  expect(difference.right).toContain('demande s’il gagnerait')
})

it('nothing differs before a setting matters', () => {
  const [fastDisk, slowDisk] = [1_000, 2_000].map(fsync => openRun(world, idleScenario({ fsync })))
  const difference = createComparison(fastDisk, slowDisk)(5_000_000)!
  expect(createComparison(fastDisk, slowDisk)(difference.at - 1)).toBeNull()
  expect(difference.left !== difference.right).toBe(true)
})

it('reports null for the run that has no further event', () => {
  const slowElection = openRun(world, idleScenario({ electionTicks: 50 }))
  const difference = createComparison(openRun(world, idleScenario({})), slowElection)(2_000_000)!
  expect([difference.left === null, difference.right === null]).toEqual([false, true])
})

it('finds the same difference when called incrementally', () => {
  const openPair = () => [false, true].map(preVote => openRun(world, idleScenario({ preVote })))
  const difference = createComparison(openPair()[0], openPair()[1])(5_000_000)!
  const [withoutPreVote, withPreVote] = openPair()
  const differenceUntil = createComparison(withoutPreVote, withPreVote)
  for (let at = 0; at < difference.at; at += 250_000) expect(differenceUntil(at)).toBeNull()
  expect(differenceUntil(5_000_000)).toEqual(difference)
  expect(differenceUntil(difference.at - 1)).toBeNull()
  expect(differenceUntil(difference.at)).toEqual(difference)
})
