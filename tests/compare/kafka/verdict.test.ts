/** Plants differences in real recordings, and checks that they do not pass for Kafka's own variation. */
import { expect, it } from 'vitest'
import type { KafkaDescription } from '../../../sim/worlds/kafka/description.ts'
import { readRecording, type Recording, type TopicHistory } from './recordings.ts'
import { exitCodeOf, judge } from './verdict.ts'

const twoTwo = readRecording('kafka-two-two')
const threeSites = readRecording('kafka-three-sites')

function withFirstRun(recording: Recording, change: (history: TopicHistory) => Partial<TopicHistory>): Recording {
  const [first, ...others] = recording.runs
  const [[name, history]] = Object.entries(first.topics)
  return { ...recording, runs: [{ ...first, topics: { [name]: { ...history, ...change(history) } } }, ...others] }
}

const withModel = (recording: Recording, change: Partial<KafkaDescription>): Recording => ({
  ...recording,
  plan: { ...recording.plan, description: { ...recording.plan.description, ...change } },
})

function verdictOn(recording: Recording) {
  const judgements = judge(recording)
  return [judgements[0].verdict, exitCodeOf(judgements)]
}

it('takes a producer that is late in some real runs only for variation', () => {
  const [{ verdict, runs }] = judge(twoTwo)
  expect(runs.flat().map(({ subject }) => subject)).toContain('record 7')
  expect(verdict).toBe('varies')
})

it('is inconclusive when the only run is late', () => {
  const late = twoTwo.runs.find(({ topics }) => topics.commandes.results.at(-1)![2] > 120)!
  expect(verdictOn({ ...twoTwo, runs: [late] })).toEqual(['inconclusive', 2])
})

it('reports a confirmed record that is lost in a run whose producer still waits for others', () => {
  const stuck = twoTwo.runs.find(({ topics }) => topics.commandes.results.length < 8)!
  const lost = withFirstRun({ ...twoTwo, runs: [stuck, ...twoTwo.runs] }, () => ({ logs: { b3: [0] } }))
  expect(verdictOn(lost)).toEqual(['differs', 1])
})

it.each<[string, (history: TopicHistory) => Partial<TopicHistory>]>([
  ['a lost record', ({ logs }) => ({ logs: { b2: logs.b2.slice(0, -1) } })],
  ['a duplicate', ({ logs }) => ({ logs: { b2: [0, ...logs.b2] } })],
  ['a refusal', ({ results }) => ({ results: results.with(0, [0, 'NotEnoughReplicas', 4]) })],
  ['a record that the consumer skips', ({ read }) => ({ read: read.slice(1) })],
  ['another final leader', ({ states }) => ({ states: [...states, [100, 'b3/b2,b3/']] })],
])('reports %s in one run, although the others agree with the simulator', (_, change) => {
  expect(verdictOn(withFirstRun(threeSites, change))).toEqual(['differs', 1])
})

it.each<[string, Recording, Partial<KafkaDescription>]>([
  ['sessions that last 20 s', threeSites, { settings: { sessionTimeout: 20_000_000 } }],
  ['a producer that gives up after 20 s', threeSites, { settings: { requestTimeout: 20_000_000 } }],
  ['no eligible leader replicas', twoTwo, { settings: { eligibleLeaderReplicas: false } }],
  ['another minimum', twoTwo, { topics: [{ ...twoTwo.plan.description.topics[0], minInsyncReplicas: 3 }] }],
])('reports a model with %s', (_, recording, change) => {
  expect(verdictOn(withModel(recording, change))).toEqual(['differs', 1])
})

it('reports a late answer at once if Kafka chose how to start, since its runs cannot be compared', () => {
  const late = withFirstRun(readRecording('refused-but-written'), () => ({ results: [[0, 'NotLeaderOrFollower', 40]] }))
  expect(verdictOn(late)).toEqual(['differs', 1])
})
