/**
 * Simulates the loss of a site for a Kafka or Elasticsearch cluster of a dump. Each runs in its own
 * simulator (`world`), and yields the snapshots that animate it.
 */
import { spanTextOfSeconds } from '../kernel/durations.ts'
import { plural } from '../kernel/plural.ts'
import { SECOND } from '../kernel/time.ts'
import { createEngine, runUntil, type AnyWorld } from '../kernel/world.ts'
import type { ElasticDescription } from '../worlds/elasticsearch/description.ts'
import type { ElasticView } from '../worlds/elasticsearch/view.ts'
import { elasticsearch } from '../worlds/elasticsearch/world.ts'
import type { KafkaDescription } from '../worlds/kafka/description.ts'
import type { KafkaView } from '../worlds/kafka/view.ts'
import { kafka } from '../worlds/kafka/world.ts'
import { CAUSES, type Cause } from './causes.ts'
import type { LossAnimation, AnimationStep } from './types.ts'

const LOSS_AT = 30 * SECOND
const DURATION_SECONDS = 120
/** Who leads and who votes depends on the seed, so the worst of several runs is reported. */
const SEEDS = [1, 2, 3, 4]

interface Machine {
  readonly name: string
  readonly site: string
}

/** A machine that votes and holds data is in both lists. */
export interface Layout {
  readonly sites: readonly string[]
  readonly voters: readonly Machine[]
  readonly copies: readonly Machine[]
}

interface Settings {
  readonly replicationFactor: number
  readonly minInsyncReplicas: number
}

interface Application {
  readonly world: AnyWorld
  readonly description: KafkaDescription | ElasticDescription
  /** Why writes cannot be relied on, if they cannot. */
  findWriteObstacle(view: unknown): Cause | undefined
}

interface ApplicationResult {
  /** Why writes have not resumed by the end, if they have not. */
  readonly obstacle?: Cause
  readonly outageSeconds: number
  readonly animation: LossAnimation
}

/** A dump shows no topic and no index, so the animation uses common settings, which it states. */
export function animateProduct(world: 'kafka' | 'elasticsearch', layout: Layout, site: string): ApplicationResult {
  const replicationFactor = Math.min(3, layout.copies.length)
  const settings = {
    replicationFactor,
    minInsyncReplicas: Math.min(2, replicationFactor),
  }
  const sites = layout.sites.map(name => ({ name }))
  const [application, assumption] =
    world === 'kafka'
      ? [
          describeKafka(layout, settings, sites),
          `un topic à ${plural(replicationFactor, 'copie', 'copies')}, un rack par site et min.insync.replicas=${settings.minInsyncReplicas}`,
        ]
      : [describeElasticsearch(layout, sites), 'un index à un réplica, réparti par zone']
  const { animation, ...result } = simulateWorstSeed(application, site)
  return {
    ...result,
    animation: { ...animation, assumption: `L’export ne montre pas vos réglages : la scène suppose ${assumption}.` },
  }
}

function simulateWorstSeed(application: Application, site: string): ApplicationResult {
  const results = SEEDS.map(seed => simulateApplication(application, site, seed))
  return results.sort((a, b) => b.outageSeconds - a.outageSeconds)[0]
}

function describeKafka(
  { voters, copies: brokers }: Layout,
  { replicationFactor, minInsyncReplicas }: Settings,
  sites: KafkaDescription['sites'],
): Application {
  // The model's controllers and brokers are separate processes, with distinct names.
  const controllers = voters.map(voter => (brokers.includes(voter) ? { ...voter, name: `${voter.name}′` } : voter))
  // One partition per broker covers every placement, unless each broker has a replica anyway.
  const partitions = replicationFactor === brokers.length ? 1 : brokers.length
  const topics = [{ name: 'commandes', partitions, replicationFactor, minInsyncReplicas }]
  return {
    world: kafka,
    description: { sites, links: [], controllers, brokers, topics, producers: [], consumers: [] },
    findWriteObstacle(view: KafkaView) {
      if (view.quorums.some(quorum => quorum.active === '' || quorum.up < quorum.needed)) return 'kafka-quorum'
      // With acks=all, a write waits for a lost broker until it leaves the ISR. `led`: the leader is running.
      const isUp = (name: string) => view.brokers.some(broker => broker.name === name && broker.status === 'up')
      const isWritable = view.partitions.every(
        ({ led, isr, minInsync }) => led && isr.length >= minInsync && isr.every(isUp),
      )
      return isWritable ? undefined : 'kafka-replicas'
    },
  }
}

function describeElasticsearch({ voters, copies }: Layout, sites: ElasticDescription['sites']): Application {
  const nodes = [...new Set([...voters, ...copies])].map(node => ({
    ...node,
    roles: (['master', 'data'] as const).filter(role => (role === 'master' ? voters : copies).includes(node)),
  }))
  const indices = [{ name: 'produits', shards: copies.length, replicas: 1 }]
  return {
    world: elasticsearch,
    description: { sites, links: [], nodes, indices, clients: [], settings: { awareness: true } },
    findWriteObstacle({ masters }: ElasticView) {
      if (masters.length !== 1) return 'elastic-quorum'
      return masters[0].health === 'red' ? 'elastic-shards' : undefined
    },
  }
}

function simulateApplication(application: Application, site: string, seed: number): ApplicationResult {
  const { world, description } = application
  const engine = createEngine(world, description, { seed })
  const { state, kernel } = engine
  const capture = (secondsSinceLoss: number, caption: string): AnimationStep => ({
    secondsSinceLoss,
    at: kernel.now,
    caption,
    view: world.view(state, kernel),
  })
  runUntil(engine, LOSS_AT)
  const steps = [capture(-1, 'Tous les sites sont en service.')]
  world.act(state, kernel, { type: 'lose-site', site })
  steps.push(capture(0, `Le site ${site} tombe.`))
  let obstacle: Cause | undefined
  let outageSeconds = 0
  for (let second = 1; second <= DURATION_SECONDS; second++) {
    obstacle = application.findWriteObstacle(world.view(state, kernel))
    if (obstacle) outageSeconds = second
    runUntil(engine, LOSS_AT + second * SECOND)
  }
  const recoveryText =
    outageSeconds > 0
      ? `Les écritures reprennent après environ ${spanTextOfSeconds(outageSeconds)}.`
      : 'Les écritures restent possibles.'
  steps.push(capture(DURATION_SECONDS, obstacle ? `${CAUSES[obstacle].title}.` : recoveryText))
  return { obstacle, outageSeconds, animation: { world: world.id, steps } }
}
