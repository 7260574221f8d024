/**
 * Plays plans until each has a verdict. Clusters start and play together, in rounds, and the simulator runs only
 * between two rounds: either would otherwise take CPU from a cluster that is playing.
 */
import { InvalidRunError } from '../command.ts'
import type { Plan } from './plan.ts'
import type { RealRun, Recording } from './recordings.ts'
import { judge, MAX_RUNS } from './verdict.ts'

/** A plan is given up after this many disturbed runs for each one that is wanted. */
const MAX_ATTEMPTS = 3

interface Options {
  readonly version: string
  readonly jobs: number
  readonly minRuns: number
  readonly play: (plan: Plan) => Promise<RealRun>
  readonly save?: (recording: Recording) => void
}

/** The recordings hold only undisturbed runs. `hasFailed` means that a plan could not be played, whatever the load. */
export async function playInRounds(plans: readonly Plan[], { version, jobs, minRuns, play, save }: Options) {
  const cases = plans.map(plan => ({ plan, runs: [] as RealRun[], wanted: minRuns, disturbed: 0, hasFailed: false }))
  const recordingOf = ({ plan, runs }: (typeof cases)[number]): Recording => ({ version, plan, runs })
  const playOnce = async (item: (typeof cases)[number]) => {
    const { name, endAt } = item.plan
    console.log(`${name}: playing ${endAt} s on Kafka ${version}.`)
    try {
      item.runs.push(await play(item.plan))
      save?.(recordingOf(item))
    } catch (error) {
      if (error instanceof InvalidRunError) item.disturbed++
      else item.hasFailed = true
      const outcome = error instanceof InvalidRunError ? 'disturbed run, inconclusive' : 'not compared'
      console.error(`${name}: ${outcome}. ${(error as Error).message}`)
    }
  }
  for (;;) {
    const round = cases
      .filter(({ hasFailed, disturbed, wanted }) => !hasFailed && disturbed < MAX_ATTEMPTS * wanted)
      .flatMap(item => Array.from({ length: item.wanted - item.runs.length }, (_, rank) => ({ item, rank })))
      // Runs of one plan need the CPU at the same moments, so a round mixes plans.
      .sort((a, b) => a.rank - b.rank)
      .slice(0, jobs)
      .map(({ item }) => item)
    if (round.length === 0) return { recordings: cases.map(recordingOf), hasFailed: cases.some(c => c.hasFailed) }
    await Promise.all(round.map(playOnce))
    for (const item of new Set(round))
      if (item.runs.length === item.wanted && judge(recordingOf(item)).some(j => j.verdict === 'inconclusive'))
        item.wanted = Math.min(MAX_RUNS, 2 * item.wanted)
  }
}
