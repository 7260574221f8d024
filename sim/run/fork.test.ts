/**
 * When the log of user actions changes, `forkRun` reuses the part of the simulation that precedes the change. The
 * result must equal a run opened with that log and simulated from the start.
 */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { scenariosOfWorld } from '../../tests/support/scenarios.ts'
import { digestOf } from './digest.ts'
import { actionTimeOf, cueInstant, frameAt, forkRun, openRun, playStory, recordTo, type TimedAction } from './run.ts'
import { loadWorld } from './worlds.ts'
import { runHash } from '../../tests/support/sim/run-hash.ts'

const scenarios = scenariosOfWorld('etcd')

const world = await loadWorld('etcd')
const actionTypes = ['crash', 'restart', 'pause', 'resume', 'isolate', 'rejoin'] as const
const action = fc.record({ type: fc.constantFrom(...actionTypes), member: fc.constantFrom('m1', 'm2', 'm3') })
const timedAction = fc.record({ ms: fc.integer({ min: 1, max: 9_000 }), action })

it('has the trace, the cues and the frames of a run opened with its log', () => {
  fc.assert(
    fc.property(
      fc.constantFrom(...scenarios.slice(0, 6)),
      fc.array(timedAction, { minLength: 1, maxLength: 5 }),
      fc.nat(12_000),
      (scenario, generatedActions, lookAhead) => {
        const log: TimedAction[] = generatedActions
          .toSorted((a, b) => a.ms - b.ms)
          .map(({ ms, action }, i) => ({ at: ms * 1_000, id: `a${i}`, action }))
        let run = openRun(world, scenario)
        for (const [i] of log.entries()) {
          // Record past the action, as when a user rewinds before acting.
          recordTo(run, log[i].at + lookAhead * 500)
          run = forkRun(run, log.slice(0, i + 1))
        }
        const referenceRun = openRun(world, scenario, log)
        const end = playStory(referenceRun)
        expect(playStory(run)).toBe(end)
        expect(runHash(run)).toBe(runHash(referenceRun))
        expect(run.cues).toEqual(referenceRun.cues)
        expect(run.actions).toEqual(referenceRun.actions)
        for (const at of [0, log[0].at, Math.floor(end / 3), end])
          expect(digestOf(frameAt(run, at))).toBe(digestOf(frameAt(referenceRun, at)))
      },
    ),
    { numRuns: 60, seed: 5 },
  )
})

it('drops later actions when forking from the middle of a log', () => {
  const [scenario] = scenarios
  const crash = (at: number, member: string): TimedAction => ({
    at,
    id: `${member}-${at}`,
    action: { type: 'crash', member },
  })
  const first = [crash(1_000_000, 'm1'), crash(3_000_000, 'm2')]
  const other = [crash(1_000_000, 'm1'), crash(2_000_000, 'm3')]
  const run = forkRun(forkRun(openRun(world, scenario), first), other)
  const referenceRun = openRun(world, scenario, other)
  for (const simulation of [run, referenceRun]) playStory(simulation)
  expect(runHash(run)).toBe(runHash(referenceRun))
})

it('accepts a log with no common prefix', () => {
  const [scenario] = scenarios
  const late: TimedAction[] = [{ at: 2_000_000, id: 'late', action: { type: 'crash', member: 'm1' } }]
  const early: TimedAction[] = [{ at: 500_000, id: 'early', action: { type: 'crash', member: 'm2' } }]
  const run = openRun(world, scenario, late)
  playStory(run)
  for (const log of [early, []]) {
    const [fork, referenceRun] = [forkRun(run, log), openRun(world, scenario, log)]
    for (const simulation of [fork, referenceRun]) playStory(simulation)
    expect(runHash(fork)).toBe(runHash(referenceRun))
  }
})

it('drops a step that is due just after the instant of the first action', () => {
  const story = [
    { cue: 'Avant la panne.', plus: 2_000_500 },
    { act: { type: 'lose-site', site: 'A' }, plus: 1 },
    { cue: 'Après la panne.', plus: 1_000 },
  ]
  const scripted = openRun(world, { ...scenarios.find(({ id }) => id === 'shop-two-one')!, story })
  const action = { type: 'lose-site', site: 'B' }
  const run = forkRun(scripted, [{ at: actionTimeOf(scripted, cueInstant(scripted, 0)), id: 'first', action }])
  playStory(run)
  expect(run.actions.map(applied => applied.action)).toEqual([action])
  expect(actionTimeOf(run, 3_000_500)).toBe(3_001_000)
})
