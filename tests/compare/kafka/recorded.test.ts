/** Replays the recordings of `npm run check:kafka -- --record` in the simulator. */
import { expect, it } from 'vitest'
import { listRecordings, readRecording } from './recordings.ts'
import { judge } from './verdict.ts'

/** By recording and topic. README.md explains each one. */
const KNOWN_DIFFERENCES: Record<string, Record<string, string[]>> = {
  'defi-kafka': { commandes: ['course', 'records'] },
  'last-replica': { t: ['records'] },
  'restart-without-quorum': { t: ['records'] },
  'kafka-controllers-lost': { commandes: ['course', 'records'], mesures: ['course', 'records'] },
  'kafka-defaults': { commandes: ['records'] },
  'kafka-min-three': { commandes: ['records'] },
  'kafka-mirror': { 'paris.commandes': ['records'] },
  'kafka-two-one': { commandes: ['course', 'records'] },
  'random-1': { t3: ['records'] },
  'random-9': { t2: ['course'] },
  'random-12': { t1: ['course', 'records'] },
}

it.each(listRecordings())('%s matches real Kafka or one of its variations, but for the known differences', name => {
  const kinds = judge(readRecording(name))
    .filter(({ verdict }) => verdict !== 'matches' && verdict !== 'varies')
    .map(({ topic, runs }) => [topic, [...new Set(runs.flat().map(({ kind }) => kind))].sort()])
  expect(Object.fromEntries(kinds)).toEqual(KNOWN_DIFFERENCES[name] ?? {})
})
