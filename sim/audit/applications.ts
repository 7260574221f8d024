/**
 * Simulates the loss of a site for the Kafka and Elasticsearch clusters that a user described in the audit's form. Each
 * runs in its own simulator (`world`), and yields a report and the snapshots that replay it.
 */
import { SECOND } from '../kernel/time.ts'
import { createEngine, runUntil } from '../kernel/world.ts'
import type { AnyWorld } from '../kernel/world.ts'
import type { ElasticDescription } from '../worlds/elasticsearch/description.ts'
import type { ElasticView } from '../worlds/elasticsearch/view.ts'
import { elasticsearch } from '../worlds/elasticsearch/world.ts'
import type { KafkaDescription } from '../worlds/kafka/description.ts'
import type { KafkaView } from '../worlds/kafka/view.ts'
import { kafka } from '../worlds/kafka/world.ts'
import { CAUSES } from './causes.ts'
import type { Cause } from './causes.ts'
import { caveatsWhere } from './caveats.ts'
import type { Caveat } from './caveats.ts'
import { listMachines } from './form.ts'
import type { Form } from './form.ts'
import type { Replay, ReplayStep } from './replay.ts'
import type { WorkloadReport } from './types.ts'
import { appendCaveats, outcomeOfSurvivor } from './workload-report.ts'
import { durationText } from './wording.ts'

const LOSS_AT = 30 * SECOND
const DURATION_SECONDS = 120
/** Who leads and who votes depends on the seed, so the worst of several runs is reported. */
const SEEDS = [1, 2, 3, 4]

interface Application {
  readonly name: string
  readonly world: AnyWorld
  readonly description: KafkaDescription | ElasticDescription
  readonly machines: readonly { readonly site: string }[]
  readonly caveats: readonly Caveat[]
  /** Why writes cannot be relied on, if they cannot. */
  findWriteObstacle(view: unknown): Cause | undefined
}

interface ApplicationResult {
  readonly report: WorkloadReport
  readonly replay: Replay
}

export function auditApplications(form: Form, site: string): ApplicationResult[] {
  const outageSecondsOf = ({ report }: ApplicationResult) => report.outageSeconds ?? DURATION_SECONDS + 1
  return [describeKafka(form, site), describeElasticsearch(form)]
    .filter(application => application.machines.length > 0)
    .map(
      application =>
        SEEDS.map(seed => simulateApplication(application, site, seed)).sort(
          (a, b) => outageSecondsOf(b) - outageSecondsOf(a),
        )[0],
    )
}

function describeKafka(form: Form, lostSite: string): Application {
  const { replicationFactor, minInsyncReplicas } = form
  const [controllers, brokers] = [listMachines(form, 'controllers', 'k'), listMachines(form, 'brokers', 'b')]
  // One partition per broker covers every placement, unless each broker has a replica anyway.
  const partitions = replicationFactor === brokers.length ? 1 : brokers.length
  const topics = [{ name: 'commandes', partitions, replicationFactor, minInsyncReplicas }]
  const lostBrokerCount = brokers.filter(broker => broker.site === lostSite).length
  const otherRackCount = form.sites.filter(site => site.brokers > 0 && site.name !== lostSite).length
  return {
    name: 'Kafka',
    world: kafka,
    description: { sites: form.sites, links: [], controllers, brokers, topics, producers: [], consumers: [] },
    machines: [...controllers, ...brokers],
    caveats: caveatsWhere({
      acks: Math.min(lostBrokerCount, Math.max(1, replicationFactor - otherRackCount)) >= minInsyncReplicas,
    }),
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

function describeElasticsearch(form: Form): Application {
  const nodes = [
    ...listMachines(form, 'masters', 'm').map(node => ({ ...node, roles: ['master'] as const })),
    ...listMachines(form, 'dataNodes', 'd').map(node => ({ ...node, roles: ['data'] as const })),
  ]
  const indices = [
    { name: 'produits', shards: listMachines(form, 'dataNodes', '').length, replicas: form.shardReplicas },
  ]
  return {
    name: 'Elasticsearch',
    world: elasticsearch,
    description: { sites: form.sites, links: [], nodes, indices, clients: [], settings: { awareness: form.awareness } },
    machines: nodes,
    caveats: caveatsWhere({ awareness: !form.awareness }),
    findWriteObstacle({ masters }: ElasticView) {
      if (masters.length !== 1) return 'elastic-quorum'
      return masters[0].health === 'red' ? 'elastic-shards' : undefined
    },
  }
}

function simulateApplication(application: Application, site: string, seed: number): ApplicationResult {
  const { name, world, description, machines, caveats } = application
  const engine = createEngine(world, description, { seed })
  const { state, kernel } = engine
  const capture = (secondsSinceLoss: number, caption: string): ReplayStep => ({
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
      ? `Les écritures reprennent après environ ${durationText(outageSeconds)}.`
      : 'Les écritures restent possibles.'
  steps.push(capture(DURATION_SECONDS, obstacle ? `${CAUSES[obstacle].title}.` : recoveryText))
  const survivorCount = machines.filter(machine => machine.site !== site).length
  const report: WorkloadReport = {
    namespace: '',
    kind: name,
    name,
    desired: machines.length,
    readyAfterLoss: survivorCount,
    readyAtEnd: survivorCount,
    readyAtBest: survivorCount,
    outcome: obstacle ? 'down' : outcomeOfSurvivor(outageSeconds, caveats),
    outageSeconds: obstacle ? null : outageSeconds,
    cause: obstacle ?? (outageSeconds > 0 ? 'election' : 'none'),
    caveats,
    reason: appendCaveats(obstacle ? 'Les écritures ne sont plus assurées.' : recoveryText, caveats),
  }
  return { report, replay: { world: world.id, steps } }
}
