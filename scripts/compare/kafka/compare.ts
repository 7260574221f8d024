/** Compares a recording with the simulator, one topic at a time. */
import { createRandom, streamOf } from '../../../sim/kernel/random.ts'
import { placeReplicas } from '../../../sim/worlds/kafka/placement.ts'
import type { Outcome, Recording, TopicHistory } from './recordings.ts'
import { simulate } from './simulated.ts'

/** A little over one heartbeat of a broker plus one election of a controller. */
const MARGIN_SECONDS = 5
/** A topic matches if one of this many simulated runs reproduces it. */
const RUN_COUNT = 8
const START_SECONDS = [15, 14, 16, 13]
const BOOT_SECONDS = [5, 8, 3]
const MAX_SEED = 200

export interface Difference {
  /** `end`: the final leader, ISR and ELR. `records`: their outcomes and copies. `course`: when things happen. */
  readonly kind: 'placement' | 'end' | 'records' | 'course'
  readonly text: string
}

/** By topic, the differences from the closest simulated run. */
export function compareWithSimulator(recording: Recording): Record<string, Difference[]> {
  const closest: Record<string, Difference[]> = {}
  const names = Object.keys(recording.topics)
  const weightOf = (differences: Difference[]) =>
    differences.reduce((sum, d) => sum + (d.kind === 'course' ? 1 : 100), 0)
  for (let seed = 1, run = 0; run < RUN_COUNT && names.some(name => closest[name]?.length !== 0); seed++) {
    if (seed > MAX_SEED) throw new Error(`${recording.plan.name}: no seed elects the real run's controller.`)
    const [startSeconds, bootSeconds] = [START_SECONDS, BOOT_SECONDS].map(values => values[run % values.length])
    const simulated = simulate(recording, { seed, startSeconds, bootSeconds })
    if (!simulated) continue
    run++
    for (const name of names) {
      const differences = compareTopic(name, recording, simulated)
      if (!closest[name] || weightOf(differences) < weightOf(closest[name])) closest[name] = differences
    }
  }
  for (const name of names)
    if (!isPossiblePlacement(recording, name))
      closest[name].push({ kind: 'placement', text: `never simulated: ${recording.topics[name].replicas}` })
  return closest
}

function compareTopic(name: string, realRun: Outcome, simulatedRun: Outcome): Difference[] {
  const [real, simulated] = [realRun.topics[name], simulatedRun.topics[name]]
  const differences: Difference[] = []
  const check = (
    kind: Difference['kind'],
    subject: string,
    values: unknown[],
    isSame = `${values[0]}` === `${values[1]}`,
  ) => isSame || differences.push({ kind, text: `${subject}: Kafka ${values[0]}, simulator ${values[1]}` })
  const onBoth = <T>(read: (history: TopicHistory) => T) => [real, simulated].map(read)

  check(
    'end',
    'leader/ISR/ELR',
    onBoth(({ states }) => states.at(-1)![1]),
  )
  check('end', 'stopped brokers', [realRun.stopped, simulatedRun.stopped])
  const statesMatch = isWithinMargin(real, simulated) && isWithinMargin(simulated, real)
  check(
    'course',
    'states',
    onBoth(({ states }) => states.map(([at, state]) => `${at} s ${state}`).join(' → ')),
    statesMatch,
  )
  // A producer that is not idempotent reorders its retries, which the simulator does not.
  check(
    'records',
    'log',
    onBoth(history => finalLogOf(history).toSorted((a, b) => a - b)),
  )
  check(
    'records',
    'read',
    onBoth(({ read }) => read),
  )
  for (const id of new Set(onBoth(({ results }) => results.map(([id]) => id)).flat())) {
    const [a, b] = onBoth(({ results }) => results.find(result => result[0] === id))
    const texts = [a, b].map(result => (result ? `${result[1]} at ${result[2]} s` : 'waiting'))
    if (!a || !b || !meaningsOf(a[1]).includes(b[1])) check('records', `record ${id}`, texts, false)
    else check('course', `record ${id}`, texts, Math.abs(a[2] - b[2]) <= MARGIN_SECONDS)
  }
  return differences
}

/** When delivery.timeout.ms expires, the real producer does not say whether an attempt may have been written. */
function meaningsOf(result: string): string[] {
  if (result === 'Expired') return ['refused', 'unknown']
  return [result === 'OK' ? 'OK' : result === 'NotEnoughReplicas' ? 'refused' : 'unknown']
}

/** The leader's log or, without one, the longest that remains. It shows lost and duplicated records. */
function finalLogOf({ states, logs }: TopicHistory): readonly number[] {
  const [leader] = states.at(-1)![1].split('/')
  return logs[leader] ?? Object.values(logs).sort((a, b) => b.length - a.length)[0] ?? []
}

/** Whether `other` enters each state of `history` within the margin. States shorter than the margin are ignored. */
function isWithinMargin(history: TopicHistory, other: TopicHistory): boolean {
  const endOf = ({ states }: TopicHistory, i: number) => states[i + 1]?.[0] ?? Infinity
  return history.states.every(
    ([at, state], i) =>
      endOf(history, i) - at <= MARGIN_SECONDS ||
      other.states.some(([from, same], j) => same === state && from <= at + MARGIN_SECONDS && endOf(other, j) >= at),
  )
}

function isPossiblePlacement({ plan: { description }, topics }: Recording, name: string): boolean {
  const topic = description.topics.find(candidate => candidate.name === name)!
  if (topic.replicas) return true
  const brokers = description.brokers.map(({ site, rack = site }, index) => ({ index, rack }))
  const stream = streamOf(createRandom(1), 'placement')
  const { replicas } = topics[name]
  return Array.from({ length: MAX_SEED }, () => placeReplicas(brokers, replicas.length, 1, stream)[0]).some(placed =>
    placed.every(index => replicas.includes(description.brokers[index].name)),
  )
}
