/** Plays a plan in the simulator. */
import { ProcessStatus } from '../../../sim/kernel/process.ts'
import { SECOND } from '../../../sim/kernel/time.ts'
import { createEngine, runUntil } from '../../../sim/kernel/world.ts'
import { activeControllerOf, newestImage } from '../../../sim/worlds/kafka/metadata.ts'
import { Outcome as Delivery, replicaOf } from '../../../sim/worlds/kafka/state.ts'
import { kafka } from '../../../sim/worlds/kafka/world.ts'
import { ELECTED_AT, stepsOf, type Plan, type Step } from './plan.ts'
import { formatState, type Outcome, type TopicHistory } from './recordings.ts'

/** What is left to chance in a real run. */
export interface Variant {
  readonly seed: number
  /** The simulated time at which the plan starts, which sets the phase of heartbeats and ISR checks. */
  readonly startSeconds: number
  /** How long a JVM takes to start. A simulated process starts at once. */
  readonly bootSeconds: number
  /** The controller that must be active when the plan starts. */
  readonly controller?: string
}

const RESULTS = { [Delivery.Acknowledged]: 'OK', [Delivery.Refused]: 'refused', [Delivery.Unknown]: 'unknown' }
const SAMPLE_SECONDS = 0.5

/** Returns null if the variant's seed does not elect its controller. */
export function simulate(plan: Plan, variant: Variant): Outcome | null {
  const description = {
    ...plan.description,
    producers: plan.description.producers.map(producer => ({ ...producer, every: undefined })),
  }
  const engine = createEngine(kafka, description, variant)
  const { state, kernel } = engine
  const runTo = (at: number) => runUntil(engine, Math.round((variant.startSeconds + at) * SECOND))
  const nameOf = (process: number) => state.network.endpoints[process]?.name ?? ''
  if (variant.controller) {
    runUntil(engine, ELECTED_AT)
    if (!state.clusters.some((_, i) => activeControllerOf(state, kernel, i)?.name === variant.controller)) return null
  }

  const states = state.partitions.map((): [number, string][] => [])
  const steps = stepsOf(plan)
    .map(([at, action]): Step => [at + (/^rest/.test(action.type) ? variant.bootSeconds : 0), action])
    .sort(([a], [b]) => a - b)
  for (let now = 0; now <= plan.endAt; now += SAMPLE_SECONDS) {
    while (steps[0]?.[0] <= now) {
      const [at, action] = steps.shift()!
      runTo(at)
      kafka.act(state, kernel, action)
    }
    runTo(now)
    for (const [partition, { cluster }] of state.partitions.entries()) {
      const { leader, isr, elr } = newestImage(state, cluster).partitions[partition]!
      const text = formatState(nameOf(leader), isr.map(nameOf), elr.map(nameOf))
      if (states[partition].at(-1)?.[1] !== text) states[partition].push([now, text])
    }
  }

  // A mirror's copy has the id of its original.
  const originals = state.messages.filter(({ copyOf }) => copyOf < 0)
  const idOf = (id: number) => originals.indexOf(state.messages[state.messages[id].copyOf] ?? state.messages[id])
  const historyOf = (partition: number): TopicHistory => ({
    replicas: description.topics[partition].replicas!,
    states: states[partition],
    results: originals.flatMap(({ outcome, endedAt, ...message }, id) =>
      message.partition === partition && outcome !== Delivery.Waiting
        ? [[id, RESULTS[outcome], Math.round(endedAt / 100_000 - variant.startSeconds * 10) / 10] as const]
        : [],
    ),
    logs: Object.fromEntries(
      state.brokers
        .filter(broker => !broker.isDestroyed && replicaOf(broker, partition))
        .map(broker => [broker.name, replicaOf(broker, partition)!.records.map(({ messageId }) => idOf(messageId))]),
    ),
    read: state.clients
      .flatMap(({ kind, positions }) => (kind === 'consumer' ? positions : []))
      .flatMap(position => (position.partition === partition ? position.readMessageIds.map(idOf) : [])),
  })
  return {
    stopped: state.brokers.filter(b => kernel.processes[b.index].status === ProcessStatus.Down).map(b => b.name),
    topics: Object.fromEntries(state.partitions.map(({ name }, partition) => [name, historyOf(partition)])),
  }
}
