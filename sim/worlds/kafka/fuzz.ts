/**
 * Runs a Kafka fuzz case, checking the invariants after every event. Then repairs everything that was not destroyed and
 * checks liveness: partitions get a leader and a full ISR, writes succeed, consumers catch up and logs match.
 */
import { createFuzz, type CheckedRunner, type FuzzFailure } from '../../kernel/fuzz.ts'
import type { Engine } from '../../kernel/world.ts'
import { majorityOf } from '../../raft/index.ts'
import { isStopped } from './connection.ts'
import { minIsrOf, type Partition } from './image.ts'
import { leaderOf } from './losses.ts'
import { ACKS_ALL, Outcome, type KafkaState } from './state.ts'
import { kafka } from './world.ts'
import { newestImage } from './metadata.ts'

export { generateFuzzCase } from './fuzz-case.ts'

/** Time allowed for recovery, µs. Covers a session timeout followed by log catch-up. */
const RECOVERY_TIMEOUT = 120_000_000
const LIVENESS_CHECK_INTERVAL = 500_000
/** In records. Producers keep writing, so consumers may stay slightly behind. */
const MAX_CONSUMER_LAG = 5

export const fuzz = createFuzz(kafka, checkLiveness)

function checkLiveness(engine: Engine<KafkaState>, watch: CheckedRunner): FuzzFailure | null {
  const { state, kernel } = engine
  repairAll(engine)
  const repairedAt = kernel.now
  for (;;) {
    // As systemd would, for a broker that exits because it could not register in time.
    for (const { name } of state.brokers) kafka.act(state, kernel, { type: 'restart', machine: name })
    const problem = findLivenessProblem(engine, repairedAt)
    if (problem === null) return null
    if (kernel.now - repairedAt > RECOVERY_TIMEOUT) return { at: kernel.now, property: 'progress', sentence: problem }
    const violation = watch(engine, kernel.now + LIVENESS_CHECK_INTERVAL)
    if (violation) return violation
  }
}

/** Restores all links and restarts every machine that still has its disks. */
function repairAll({ state, kernel }: Engine<KafkaState>): void {
  const { sites } = state.network
  const machines = [...state.controllers, ...state.brokers]
  for (const [i, from] of sites.entries()) {
    // Includes the link within the site, which a fuzz case can also cut or delay.
    for (const to of sites.slice(i)) {
      kafka.act(state, kernel, { type: 'heal', from, to })
      kafka.act(state, kernel, { type: 'throttle', from, to })
      kafka.act(state, kernel, { type: 'delay', from, to, latency: 2_500, loss: 0 })
    }
  }
  for (const [i, { name }] of machines.entries()) {
    for (const other of machines.slice(i + 1)) kafka.act(state, kernel, { type: 'heal', from: name, to: other.name })
    kafka.act(state, kernel, { type: 'resume', machine: name })
    kafka.act(state, kernel, { type: 'restart', machine: name })
  }
}

/** Describes the first unmet liveness condition, or returns null. Ignores partitions that cannot recover. */
function findLivenessProblem({ state, kernel }: Engine<KafkaState>, repairedAt: number): string | null {
  for (const [partitionIndex, { cluster }] of state.partitions.entries()) {
    if (!canReachQuorum(state, cluster)) continue
    const problem = findPartitionProblem(state, kernel, partitionIndex, repairedAt)
    if (problem !== null) return problem
  }
  return null
}

function canReachQuorum({ controllers }: KafkaState, cluster: number): boolean {
  const voters = controllers.filter(c => c.cluster === cluster)
  return voters.filter(c => !c.isDestroyed).length >= majorityOf(voters.length)
}

function findPartitionProblem(
  state: KafkaState,
  kernel: Engine['kernel'],
  partitionIndex: number,
  repairedAt: number,
): string | null {
  const { name, cluster } = state.partitions[partitionIndex]
  const image = newestImage(state, cluster)
  const partition = image.partitions[partitionIndex] as Partition
  const { replicas, isr, elr, lastKnownLeader } = partition
  const isDestroyed = (b: number) => state.brokers.some(x => x.index === b && x.isDestroyed)
  const surviving = replicas.filter(b => !isDestroyed(b))
  const leader = leaderOf(state, kernel, partitionIndex)
  if (leader === null) {
    // A partition may stay offline if its eligible replicas were destroyed.
    const candidates = [...isr, ...elr, lastKnownLeader].filter(b => b >= 0)
    // It also stays offline if a change of min.insync.replicas cleared the ELR.
    return candidates.length === 0 || candidates.some(isDestroyed) || surviving.length === 0
      ? null
      : `${name} has no leader`
  }
  const missingFromIsr = surviving.find(b => !isr.includes(b))
  if (missingFromIsr !== undefined)
    return `${state.network.endpoints[missingFromIsr].name} is not in the ISR of ${name}`
  if (surviving.length < minIsrOf(image, partition)) return null
  const recent = state.messages.filter(m => m.partition === partitionIndex && m.sentAt > repairedAt)
  const { records, highWatermark } = leader.replica
  const clients = state.clients.filter(client => !isStopped(state, client))
  // A mirror produces nothing while its source topic is idle.
  const producers = clients.filter(c => c.kind === 'producer' && c.targetPartitions.includes(partitionIndex))
  // The only producer that waits for all replicas may have burnt with its site.
  const needsAllAcks = [...producers, ...recent].some(({ acks }) => acks === ACKS_ALL)
  const acknowledged = recent.filter(m => m.outcome === Outcome.Acknowledged && (m.acks === ACKS_ALL || !needsAllAcks))
  if (recent.length + producers.length > 0 && acknowledged.length === 0) return `no message of ${name} is acknowledged`
  for (const b of state.brokers) {
    const own = surviving.includes(b.index) ? b.replicas.find(r => r.partition === partitionIndex) : undefined
    if (own && own.records.slice(0, highWatermark).some((r, i) => r.messageId !== records[i].messageId))
      return `${b.name} has another log of ${name}`
  }
  const laggingClient = clients.find(c =>
    c.positions.some(p => p.partition === partitionIndex && p.offset < highWatermark - MAX_CONSUMER_LAG),
  )
  return laggingClient ? `${laggingClient.name} does not read ${name} to its end` : null
}
