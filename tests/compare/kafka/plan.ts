/** A plan is a cluster and timed actions, played on both real Kafka and the simulator. Times are seconds. */
import { SECOND } from '../../../sim/kernel/time.ts'
import type { Engine } from '../../../sim/kernel/world.ts'
import { openRun, playStory, seek } from '../../../sim/run/run.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import type { KafkaAction } from '../../../sim/worlds/kafka/actions.ts'
import type { KafkaDescription } from '../../../sim/worlds/kafka/description.ts'
import { activeControllerOf, newestImage } from '../../../sim/worlds/kafka/metadata.ts'
import type { KafkaState } from '../../../sim/worlds/kafka/state.ts'
import { kafka } from '../../../sim/worlds/kafka/world.ts'

/** Time after a scenario's last step, enough for a client to wait in vain for two more brokers. */
const TAIL_SECONDS = 80
/** The simulated controllers have elected their first leader by then. */
export const ELECTED_AT = 5 * SECOND

export type Step = readonly [at: number, action: KafkaAction]

export interface Plan {
  readonly name: string
  readonly description: KafkaDescription
  /** A scenario's seed, and the controller that it makes active in each cluster. If absent, Kafka chooses. */
  readonly start?: { readonly seed: number; readonly controllers: readonly string[] }
  readonly actions: readonly Step[]
  /** Periodic producers stop here. */
  readonly lastSendAt: number
  readonly endAt: number
}

/** Simulates a scenario to its end, to learn how it starts and when each of its actions happens. */
export function planScenario(scenario: Scenario): Plan {
  if (scenario.world !== 'kafka') throw new Error(`${scenario.id} is not a Kafka scenario.`)
  const description = scenario.description as KafkaDescription
  const { version = '4.3', ...settings } = description.settings ?? {}
  if (
    version < '4.1' ||
    description.links.length > 0 ||
    Object.keys(settings).length > 0 ||
    description.topics.some(topic => topic.partitions)
  )
    throw new Error(`${scenario.id}: the check plays only default settings and links, and one partition per topic.`)
  const run = openRun(kafka, scenario)
  playStory(run)
  const actions = run.actions.map(({ at, action }): Step => [Math.round(at / 1_000) / 1_000, action as KafkaAction])
  const lastSendAt = Math.ceil(Math.max(...[...run.actions, ...run.cues].map(({ at }) => at)) / SECOND)
  const { kernel, state } = seek(run, ELECTED_AT) as Engine<KafkaState>
  const controllers = state.clusters.map((_, cluster) => activeControllerOf(state, kernel, cluster)?.name)
  if (!controllers.every(name => name !== undefined))
    throw new Error(`${scenario.id}: the check needs an active controller at ${ELECTED_AT / SECOND} s.`)
  const topics = description.topics.map((topic, i) => {
    const { replicas } = newestImage(state, state.partitions[i].cluster).partitions[i]!
    return { ...topic, replicas: replicas.map(index => state.network.endpoints[index].name) }
  })
  return {
    name: scenario.id,
    description: { ...description, topics },
    start: { seed: scenario.seed, controllers },
    actions,
    lastSendAt,
    endAt: lastSendAt + TAIL_SECONDS,
  }
}

/** The moves that the challenge's hint suggests. */
export function planChallenge(scenario: Scenario): Plan {
  const actions: Step[] = [
    [15, { type: 'throttle', from: 'A', to: 'B', bandwidth: 20_000 }],
    [91, { type: 'burn-site', site: 'A' }],
    [112, { type: 'elect-unclean', topic: 'commandes' }],
  ]
  return { ...planScenario(scenario), actions, lastSendAt: 125, endAt: 125 + TAIL_SECONDS }
}

/** The plan's actions and periodic records, in order. A record's id is its rank among the `produce` steps. */
export function stepsOf({ description, actions, lastSendAt }: Plan): Step[] {
  const steps = [...actions]
  for (const { name, every, from = 0 } of description.producers)
    for (let at = from; every && at <= lastSendAt * SECOND; at += every)
      steps.push([at / SECOND, { type: 'produce', client: name }])
  return steps.sort(([a], [b]) => a - b)
}
