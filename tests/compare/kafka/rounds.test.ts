import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { InvalidRunError } from '../command.ts'
import { readRecording, type RealRun } from './recordings.ts'
import { playInRounds } from './rounds.ts'
import { judge } from './verdict.ts'

const { plan, runs, version } = readRecording('kafka-three-sites')
const [onTime] = runs
const { commandes } = onTime.topics
const late: RealRun = {
  ...onTime,
  topics: { commandes: { ...commandes, results: commandes.results.with(0, [0, 'OK', 40]) } },
}
const disturbed = new InvalidRunError('The machine is too busy.')

beforeEach(() => {
  for (const method of ['log', 'error'] as const) vi.spyOn(console, method).mockImplementation(() => {})
})
afterEach(() => vi.restoreAllMocks())

it.each<[string, (RealRun | Error)[], string]>([
  ['plays a disturbed run again', [disturbed, onTime], 'matches'],
  ['gives up on a machine that stays busy', [disturbed, disturbed, disturbed], 'inconclusive'],
  ['repeats a late run until another is on time', [late, onTime], 'varies'],
])('%s', async (_, outcomes, verdict) => {
  const left = [...outcomes]
  const play = () =>
    left[0] instanceof Error ? Promise.reject(left.shift()) : Promise.resolve(left.shift() as RealRun)
  const { recordings, hasFailed } = await playInRounds([plan], { version, jobs: 4, minRuns: 1, play })
  expect([judge(recordings[0])[0].verdict, left, hasFailed]).toEqual([verdict, [], false])
})
