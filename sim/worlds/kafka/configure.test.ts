/**
 * Tests how Kafka topic configuration affects leader election (ConfigurationControlManager, ReplicationControlManager).
 * The ELR (eligible leader replicas, KIP-966) lists replicas that left the in-sync set but can still be elected safely.
 * `runFor` takes simulated seconds.
 */
import { describe, expect, it } from 'vitest'
import { runChecked, createMonitor } from '../../check/properties.ts'
import type { KafkaSettings } from './description.ts'
import {
  describeCluster,
  eventsOf,
  runFor,
  applyAction,
  startCluster,
  type KafkaEngine,
} from '../../../tests/support/sim/kafka/helpers.ts'
import { kafka } from './verification.ts'

const partitionOf = ({ state }: KafkaEngine) =>
  state.controllers.find(c => c.active !== null)!.metadata.image.partitions[0]!
const leaderOf = (engine: KafkaEngine) =>
  engine.state.brokers.find(b => b.index === partitionOf(engine).leader)?.name ?? ''
const lossEventsOf = (engine: KafkaEngine) => eventsOf(engine, 'messages-lost')

/** Brokers b1 on site A and b2 on B, one controller per site (k1 to k3), and a producer on C. */
const startTwoBrokers = (minInsyncReplicas: number, settings: Partial<KafkaSettings> = {}) =>
  startCluster(
    describeCluster({
      brokers: [1, 1],
      controllers: [1, 1, 1],
      topic: { minInsyncReplicas },
      producer: { site: 'C', every: 1_000_000, retries: 0 },
      settings,
    }),
  )

describe('changing min.insync.replicas', () => {
  it('clears the ELR, so that a stale replica cannot be elected', () => {
    const engine = startTwoBrokers(2)
    runFor(engine, 5)
    applyAction(engine, { type: 'cut', from: 'b1', to: 'b2' })
    runFor(engine, 50)
    const [b1, b2] = engine.state.brokers.map(b => b.index)
    expect(partitionOf(engine)).toMatchObject({ leader: b1, isr: [b1], elr: [b2] })
    applyAction(engine, { type: 'configure', topic: 't', minInsyncReplicas: 1 })
    runFor(engine, 10)
    expect(partitionOf(engine)).toMatchObject({ isr: [b1], elr: [] })
    expect(eventsOf(engine, 'ended').filter(e => e.outcome === 'acknowledged').length).toBeGreaterThan(8)
    applyAction(engine, { type: 'crash', machine: 'b1' })
    runFor(engine, 60)
    expect(leaderOf(engine)).toBe('')
    applyAction(engine, { type: 'restart', machine: 'b1' })
    runFor(engine, 20)
    expect(leaderOf(engine)).toBe('b1')
    expect(lossEventsOf(engine)).toEqual([])
  })

  it('on a leaderless partition leaves it offline until an unclean election is forced', () => {
    const engine = startTwoBrokers(2)
    runFor(engine, 5)
    applyAction(engine, { type: 'lose-site', site: 'A' })
    applyAction(engine, { type: 'lose-site', site: 'B' })
    applyAction(engine, { type: 'restart', machine: 'k1' })
    runFor(engine, 15)
    applyAction(engine, { type: 'configure', topic: 't', minInsyncReplicas: 1 })
    runFor(engine, 1)
    expect(partitionOf(engine)).toMatchObject({ isr: [], elr: [], lastKnownLeader: -1 })
    applyAction(engine, { type: 'restart', machine: 'b1' })
    runFor(engine, 400)
    expect(leaderOf(engine)).toBe('')
    applyAction(engine, { type: 'elect-unclean', topic: 't' })
    runFor(engine, 1)
    expect(leaderOf(engine)).toBe('b1')
    expect(lossEventsOf(engine)).toEqual([])
  })

  it('has no effect on a leader until it receives the metadata record', () => {
    const engine = startTwoBrokers(1)
    runFor(engine, 5)
    applyAction(engine, { type: 'crash', machine: 'b2' })
    runFor(engine, 15)
    for (const from of ['k1', 'k2', 'k3']) applyAction(engine, { type: 'cut', from, to: 'b1' })
    applyAction(engine, { type: 'configure', topic: 't', minInsyncReplicas: 2 })
    const changedAt = engine.kernel.now
    expect(runChecked(engine, changedAt + 4_000_000, createMonitor(kafka)).violations).toEqual([])
    const outcomesSinceChange = () =>
      eventsOf(engine, 'ended')
        .filter(e => e.at > changedAt)
        .map(e => e.outcome)
    expect(new Set(outcomesSinceChange())).toEqual(new Set(['acknowledged']))
    for (const from of ['k1', 'k2', 'k3']) applyAction(engine, { type: 'heal', from, to: 'b1' })
    runFor(engine, 4)
    expect(outcomesSinceChange().at(-1)).toBe('refused')
  })

  it('to the same value keeps the ELR', () => {
    const engine = startTwoBrokers(2)
    runFor(engine, 5)
    applyAction(engine, { type: 'crash', machine: 'b2' })
    runFor(engine, 15)
    const before = partitionOf(engine)
    applyAction(engine, { type: 'configure', topic: 't', minInsyncReplicas: 2, uncleanLeaderElection: true })
    runFor(engine, 1)
    expect(partitionOf(engine)).toEqual(before)
    expect(before.elr).toHaveLength(1)
  })
})

describe('unclean.leader.election.enable', () => {
  /** Returns a cluster whose only in-sync replica b1 is down, while the stale replica b2 is up. */
  function startLeaderless(settings?: Partial<KafkaSettings>) {
    const engine = startTwoBrokers(1, settings)
    runFor(engine, 5)
    applyAction(engine, { type: 'crash', machine: 'b2' })
    runFor(engine, 20)
    applyAction(engine, { type: 'crash', machine: 'b1' })
    applyAction(engine, { type: 'restart', machine: 'b2' })
    runFor(engine, 20)
    expect(leaderOf(engine)).toBe('')
    return engine
  }
  const lastEventSeconds = (engine: KafkaEngine, event: string) =>
    (eventsOf(engine, event).at(-1)!.at as number) / 1_000_000

  it('takes effect at the periodic check, five minutes after the controller became active', () => {
    const engine = startLeaderless()
    applyAction(engine, { type: 'configure', topic: 't', uncleanLeaderElection: true })
    runFor(engine, 200)
    expect(leaderOf(engine)).toBe('')
    runFor(engine, 100)
    expect(leaderOf(engine)).toBe('b2')
    expect(lastEventSeconds(engine, 'leader-elected') - lastEventSeconds(engine, 'controller-active')).toBeCloseTo(
      300,
      0,
    )
    expect(lossEventsOf(engine).length).toBeGreaterThan(0)
  })

  it('takes effect five minutes after the partition went offline in Kafka 3.9', () => {
    const engine = startLeaderless({ version: '3.9' })
    applyAction(engine, { type: 'configure', topic: 't', uncleanLeaderElection: true })
    runFor(engine, 320)
    expect(lastEventSeconds(engine, 'leader-elected') - lastEventSeconds(engine, 'offline')).toBeCloseTo(300, 0)
  })

  it('takes effect when a broker returns, and is not needed for a forced election', () => {
    const engine = startLeaderless()
    applyAction(engine, { type: 'configure', topic: 't', uncleanLeaderElection: true })
    applyAction(engine, { type: 'crash', machine: 'b2' })
    runFor(engine, 12)
    applyAction(engine, { type: 'restart', machine: 'b2' })
    runFor(engine, 5)
    expect(leaderOf(engine)).toBe('b2')
    const forced = startLeaderless()
    expect(kafka.act(forced.state, forced.kernel, { type: 'elect-unclean', topic: 't' })).toBeNull()
    runFor(forced, 0.1)
    expect(leaderOf(forced)).toBe('b2')
  })
})

it('moves leadership back to an in-sync preferred replica at the next periodic check', () => {
  const engine = startTwoBrokers(1)
  runFor(engine, 5)
  applyAction(engine, { type: 'crash', machine: 'b1' })
  runFor(engine, 30)
  applyAction(engine, { type: 'restart', machine: 'b1' })
  runFor(engine, 240)
  expect(leaderOf(engine)).toBe('b2')
  expect(partitionOf(engine).isr).toHaveLength(2)
  runFor(engine, 60)
  expect(leaderOf(engine)).toBe('b1')
  expect(lossEventsOf(engine)).toEqual([])
})
