/** Compares a recording with the simulator, one topic at a time. */
import { createRandom, streamOf } from '../../../sim/kernel/random.ts'
import { placeReplicas } from '../../../sim/worlds/kafka/placement.ts'
import type { Plan } from './plan.ts'
import type { Outcome, RealRun, Recording, TopicHistory } from './recordings.ts'
import { simulate } from './simulated.ts'

/** A little over one heartbeat of a broker plus one election of a controller. */
const MARGIN_SECONDS = 5
/** Where Kafka chose how to start, a topic matches if one of this many simulated runs reproduces it. */
const RUN_COUNT = 8
const START_SECONDS = [15, 14, 16, 13]
const BOOT_SECONDS = [5, 8, 3]
const MAX_SEED = 200

export interface Difference {
  /** `end`: the final leader, ISR and ELR. `records`: their outcomes and copies. `course`: when things happen. */
  readonly kind: 'placement' | 'end' | 'records' | 'course'
  /** What differs, in the same words for every run of a plan. */
  readonly subject: string
  readonly text: string
  /** Whether it is only a matter of time or order, which can change from one real run to the next. */
  readonly mayVary: boolean
}

/** By run, then by topic. The runs of a scenario are all compared with the one simulation that it shows. */
export function compareWithSimulator({ plan, runs }: Recording): Record<string, Difference[]>[] {
  if (!plan.start) return runs.map(run => compareWithClosest(plan, run))
  const shown = simulate(plan, { seed: plan.start.seed, startSeconds: 0, bootSeconds: BOOT_SECONDS[0] })!
  return runs.map(run =>
    Object.fromEntries(Object.keys(run.topics).map(name => [name, compareTopic(name, run, shown)])),
  )
}

/** The simulator gets the replicas and the active controller that Kafka chose. */
function compareWithClosest(plan: Plan, real: RealRun): Record<string, Difference[]> {
  const closest: Record<string, Difference[]> = {}
  const names = Object.keys(real.topics)
  const topics = plan.description.topics.map(topic => ({ ...topic, replicas: real.topics[topic.name].replicas }))
  const placed = { ...plan, description: { ...plan.description, topics } }
  const controller = real.elections.findLast(([at]) => at === 0)![1]
  const weightOf = (differences: Difference[]) =>
    differences.reduce((sum, d) => sum + (d.kind === 'course' ? 1 : 100), 0)
  for (let seed = 1, run = 0; run < RUN_COUNT && names.some(name => closest[name]?.length !== 0); seed++) {
    if (seed > MAX_SEED) throw new Error(`${plan.name}: no seed elects the real run's controller.`)
    const [startSeconds, bootSeconds] = [START_SECONDS, BOOT_SECONDS].map(values => values[run % values.length])
    const simulated = simulate(placed, { seed, startSeconds, bootSeconds, controller })
    if (!simulated) continue
    run++
    for (const name of names) {
      const differences = compareTopic(name, real, simulated)
      if (!closest[name] || weightOf(differences) < weightOf(closest[name])) closest[name] = differences
    }
  }
  for (const name of names)
    if (!isPossiblePlacement(plan, real, name))
      closest[name].push({
        kind: 'placement',
        subject: 'replicas',
        text: `never simulated: ${real.topics[name].replicas}`,
        mayVary: false,
      })
  return closest
}

function compareTopic(name: string, realRun: Outcome, simulatedRun: Outcome): Difference[] {
  const [real, simulated] = [realRun.topics[name], simulatedRun.topics[name]]
  const differences: Difference[] = []
  const report = (kind: Difference['kind'], subject: string, values: unknown[], mayVary: boolean) =>
    differences.push({ kind, subject, mayVary, text: `Kafka ${values[0]}, simulator ${values[1]}` })
  const isSame = ([a, b]: unknown[]) => `${a}` === `${b}`
  const check = (...args: Parameters<typeof report>) => isSame(args[2]) || report(...args)
  const onBoth = <T>(read: (history: TopicHistory) => T) => [real, simulated].map(read)

  const finalStates = onBoth(({ states }) => states.at(-1)![1])
  check('end', 'leader/ISR/ELR', finalStates, false)
  check('end', 'stopped brokers', [realRun.stopped, simulatedRun.stopped], false)
  // A state that only Kafka enters is set against the simulated state that it displaces.
  const displaced = statesMissingFrom(simulated, real).map(([at]) => stateAt(simulated, at + MARGIN_SECONDS))
  const course = real.states.map(([at, state]) => `${at} s ${state}`).join(' → ')
  for (const [at, state] of new Set([...statesMissingFrom(real, simulated), ...displaced]))
    report('course', `state at ${at} s`, [course, state], true)

  // A client can keep calling a lost leader for minutes. Its last records then stay unanswered, or unread.
  const isAnswered = (id: number) => real.results.some(([other, result]) => other === id && result !== 'Expired')
  // A producer that is not idempotent reorders its retries, which the simulator does not.
  const logs = onBoth(history => finalLogOf(history).toSorted((a, b) => a - b))
  const isExpected = (id: number) => isAnswered(id) || logs[0].includes(id)
  const expectedRead = simulated.read.filter(isExpected).slice(0, real.read.length)
  check('records', 'log', logs, isSame([logs[0], logs[1].filter(isExpected)]))
  check('records', 'read', [real.read, simulated.read], isSame([real.read, expectedRead]))
  for (const id of new Set(onBoth(({ results }) => results.map(([id]) => id)).flat())) {
    const [a, b] = onBoth(({ results }) => results.find(result => result[0] === id))
    const texts = [a, b].map(result => (result ? `${result[1]} at ${result[2]} s` : 'waiting'))
    if (!a || !b || !meaningsOf(a[1]).includes(b[1])) report('records', `record ${id}`, texts, !isAnswered(id))
    else if (Math.abs(a[2] - b[2]) > MARGIN_SECONDS) report('course', `record ${id}`, texts, true)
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

const stateAt = ({ states }: TopicHistory, time: number) => states.findLast(([at]) => at <= time)!

/** The states of `history` that `other` does not enter within the margin. Those shorter than the margin are ignored. */
function statesMissingFrom(other: TopicHistory, history: TopicHistory) {
  const endOf = ({ states }: TopicHistory, i: number) => states[i + 1]?.[0] ?? Infinity
  return history.states.filter(
    ([at, state], i) =>
      endOf(history, i) - at > MARGIN_SECONDS &&
      !other.states.some(([from, same], j) => same === state && from <= at + MARGIN_SECONDS && endOf(other, j) >= at),
  )
}

function isPossiblePlacement({ description }: Plan, { topics }: RealRun, name: string): boolean {
  const topic = description.topics.find(candidate => candidate.name === name)!
  if (topic.replicas) return true
  const brokers = description.brokers.map(({ site, rack = site }, index) => ({ index, rack }))
  const stream = streamOf(createRandom(1), 'placement')
  const { replicas } = topics[name]
  return Array.from({ length: MAX_SEED }, () => placeReplicas(brokers, replicas.length, 1, stream)[0]).some(placed =>
    placed.every(index => replicas.includes(description.brokers[index].name)),
  )
}
