/** Replays the recordings of `npm run check:kafka -- --record` in the simulator. */
import { expect, it } from 'vitest'
import { compareWithSimulator } from './compare.ts'
import { listRecordings, readRecording, type Recording, type TopicHistory } from './recordings.ts'

/** By recording and topic. docs/fidelite.md explains each one. */
const KNOWN_DIFFERENCES: Record<string, Record<string, string[]>> = {
  'defi-kafka': { commandes: ['course', 'records'] },
  'last-replica': { t: ['records'] },
  'restart-without-quorum': { t: ['records'] },
  'kafka-controllers-lost': { commandes: ['course', 'records'], mesures: ['course', 'records'] },
  'kafka-defaults': { commandes: ['records'] },
  'kafka-min-three': { commandes: ['records'] },
  'kafka-mirror': { 'paris.commandes': ['records'] },
  'kafka-two-one': { commandes: ['course', 'records'] },
  'kafka-two-two': { commandes: ['records'] },
  'random-1': { t3: ['records'] },
  'random-9': { t2: ['course'] },
  'random-12': { t1: ['course', 'records'] },
}

function kindsOfDifference(recording: Recording) {
  const differing = Object.entries(compareWithSimulator(recording)).filter(([, list]) => list.length > 0)
  return Object.fromEntries(differing.map(([topic, list]) => [topic, [...new Set(list.map(d => d.kind))].sort()]))
}

it.each(listRecordings())('%s matches real Kafka, but for the known differences', name => {
  expect(kindsOfDifference(readRecording(name))).toEqual(KNOWN_DIFFERENCES[name] ?? {})
})

it.each<[string, string, Partial<TopicHistory>]>([
  ['another leader', 'end', { states: [[0, 'b3/b3/']] }],
  ['a duplicate', 'records', { logs: { b2: [0, 0] } }],
  ['a refusal', 'records', { results: [[0, 'NotEnoughReplicas', 22]] }],
  ['a late answer', 'course', { results: [[0, 'NotLeaderOrFollower', 40]] }],
])('reports %s', (_, kind, change) => {
  const recording = readRecording('refused-but-written')
  expect(kindsOfDifference({ ...recording, topics: { t: { ...recording.topics.t, ...change } } }).t).toContain(kind)
})
