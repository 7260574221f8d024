/**
 * Tells a real difference from Kafka's own variation. Kafka leaves some things to chance, such as the broker that a
 * client asks for metadata (NetworkClient.leastLoadedNode), so two runs of one plan can take different courses.
 *
 * A difference is variation only if it is one of time or order, and another real run from the same start agrees with
 * the simulator on that very subject. The final state and the fate of each answered record must always be right.
 */
import { compareWithSimulator, type Difference } from './compare.ts'
import type { Recording } from './recordings.ts'

/** A course is wrong once this many runs have all missed it. They miss an even chance one time in 256. */
export const MAX_RUNS = 8
export const VERDICTS = ['matches', 'varies', 'inconclusive', 'differs'] as const

export interface Judgement {
  readonly name: string
  readonly topic: string
  readonly verdict: (typeof VERDICTS)[number]
  /** By run. `agreeing` counts the runs that agree with the simulator on the same subject. */
  readonly runs: readonly (readonly (Difference & { readonly agreeing: number })[])[]
}

export function judge(recording: Recording): Judgement[] {
  const { name, description, start } = recording.plan
  const compared = compareWithSimulator(recording)
  return description.topics.map(({ name: topic }) => {
    const agreeingOn = (subject: string) => compared.filter(run => run[topic].every(d => d.subject !== subject)).length
    const runs = compared.map(run => run[topic].map(d => ({ ...d, agreeing: agreeingOn(d.subject) })))
    return { name, topic, runs, verdict: verdictOf(runs, start !== undefined) }
  })
}

export function exitCodeOf(judgements: readonly Judgement[]): number {
  const verdicts = judgements.map(({ verdict }) => verdict)
  return verdicts.includes('differs') ? 1 : verdicts.includes('inconclusive') ? 2 : 0
}

export function formatJudgement({ name, topic, verdict, runs }: Judgement): string {
  const matching = runs.filter(run => run.length === 0).length
  const count = runs.length > 0 ? `${matching} of ${runs.length} runs match throughout` : 'no undisturbed run'
  const lines = runs.flatMap((run, i) =>
    run.map(d => `  run ${i + 1} [${d.kind}] ${d.subject}, as simulated in ${d.agreeing} of ${runs.length}: ${d.text}`),
  )
  return [`${name} ${topic}: ${verdict} (${count})`, ...lines].join('\n')
}

function verdictOf(runs: Judgement['runs'], haveSameStart: boolean): Judgement['verdict'] {
  const differences = runs.flat()
  if (runs.length === 0) return 'inconclusive'
  if (differences.length === 0) return 'matches'
  if (!haveSameStart || differences.some(({ mayVary }) => !mayVary)) return 'differs'
  if (differences.every(({ agreeing }) => agreeing > 0)) return 'varies'
  return runs.length < MAX_RUNS ? 'inconclusive' : 'differs'
}
