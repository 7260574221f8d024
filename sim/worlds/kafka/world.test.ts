/** Tests validation, placement, elections, log divergence, acks and broker sessions on small Kafka clusters. */
import { describe, expect, it } from 'vitest'
import { createRandom, streamOf } from '../../kernel/random.ts'
import type { KafkaAction } from './actions.ts'
import type { KafkaDescription } from './description.ts'
import { RPC_CODES } from './enums.ts'
import { GROUPS } from './events.ts'
import { changePartition } from './election.ts'
import { ElectionSource, NO_LEADER, type Image, type Partition } from './image.ts'
import { findDivergence } from './log.ts'
import { placeReplicas } from './placement.ts'
import { ErrorCode, Outcome } from './state.ts'
import {
  describeCluster,
  eventsOf,
  runFor,
  applyAction,
  startCluster,
} from '../../../tests/support/sim/kafka/helpers.ts'
import { kafka } from './world.ts'

// Brokers b1, b2 on site A and b3, b4 on B, controllers k1 and k2, topic t on all brokers, producer p and consumer c.
const twoByTwo = describeCluster({ brokers: [2, 2], topic: { minInsyncReplicas: 2 } })

describe('a description', () => {
  const errorFor = (change: Partial<KafkaDescription>) => kafka.validateDescription({ ...twoByTwo, ...change })
  it('is accepted when valid', () => expect(kafka.validateDescription(twoByTwo)).toBeNull())

  it('is rejected with an error that names the cause', () => {
    expect(errorFor({ brokers: [] })).toContain('brokers')
    expect(errorFor({ controllers: [...twoByTwo.controllers, twoByTwo.controllers[0]] })).toContain('deux fois')
    expect(errorFor({ topics: [{ name: 't', replicationFactor: 9 }] })).toContain('9 répliques pour 4 brokers')
    expect(errorFor({ topics: [{ name: 't', replicas: ['b1', 'k1'] }] })).toContain('k1')
    expect(errorFor({ producers: [{ name: 'p', site: 'A', topic: 'x' }] })).toContain('topic inconnu')
    expect(errorFor({ brokers: [{ name: 'b1', site: 'Z' }] })).toContain('site inconnu')
    expect(errorFor({ topics: [{ name: 't', cluster: 'autre' }] })).toContain('sans contrôleur')
    expect(errorFor({ settings: { version: '2.8' as never } })).toContain('version de Kafka')
    expect(kafka.validateDescription(null)).toContain('objet')
  })
})

describe('events and actions', () => {
  it('every event has a group, and every narrated event has a positive importance', () => {
    const engine = startCluster(twoByTwo)
    const fields = [0, 0, 0, 0, 0, 0]
    for (const [code, { name }] of kafka.eventTypes.entries()) {
      expect(
        GROUPS.map(g => g.id),
        name,
      ).toContain(kafka.group!(code, fields))
      // Zeros are not meaningful values for these three events. The samples are a produce request, the second start of
      // machine 3, and controller 0 going from follower (0) to leader (2) in term 1.
      const sampleFields =
        name === 'message-sent'
          ? [0, 1, RPC_CODES.produce, 0, 0, 0]
          : name === 'started'
            ? [3, 2]
            : name === 'role-changed'
              ? [0, 0, 2, 1]
              : fields
      applyAction(engine, { type: 'produce', client: 'p' })
      if (kafka.narrate(engine.state, code, sampleFields) !== null && name !== 'ended')
        expect(kafka.importance(code, sampleFields), name).toBeGreaterThan(0)
    }
  })

  it('an invalid action is refused with an explanation and changes nothing', () => {
    const engine = startCluster(twoByTwo)
    runFor(engine, 5)
    const invalidActions: readonly KafkaAction[] = [
      { type: 'crash', machine: 'z' },
      { type: 'restart', machine: 'b1' },
      { type: 'resume', machine: 'b1' },
      { type: 'cut', from: 'A', to: 'A' },
      { type: 'heal', from: 'A', to: 'B' },
      { type: 'cut', from: 'A', to: 'Z' },
      { type: 'lose-site', site: 'Z' },
      { type: 'restore-site', site: 'A' },
      { type: 'throttle', from: 'A', to: 'A' },
      { type: 'delay', from: 'A', to: 'Z', latency: 1 },
      { type: 'produce', client: 'c' },
      { type: 'configure', topic: 'z' },
      { type: 'elect-unclean', topic: 't' },
      { type: 'nothing' } as never,
    ]
    const before = structuredClone(engine.state)
    for (const action of invalidActions) {
      const refusal = kafka.act(engine.state, engine.kernel, action)
      expect(refusal, JSON.stringify(action)).not.toBeNull()
      expect(kafka.explainRefusal(refusal!)).not.toContain('Action impossible')
    }
    expect(engine.state).toEqual(before)
    applyAction(engine, { type: 'burn-site', site: 'A' })
    expect(kafka.act(engine.state, engine.kernel, { type: 'restart', machine: 'b1' })?.refused).toBe('destroyed')
  })

  it('actions are validated against their schema', () => {
    expect(kafka.validateAction({ type: 'crash', machine: 'b1' })).toBeNull()
    expect(kafka.validateAction({ type: 'crash' })).toContain('machine')
    expect(kafka.validateAction({ type: 'explode' })).toContain('action')
    expect(kafka.validateAction({ type: 'configure', topic: 't', minInsyncReplicas: 0 })).toContain('minInsyncReplicas')
  })
})

describe('placement', () => {
  const brokers = ['A', 'A', 'B', 'B'].map((rack, index) => ({ index, rack }))
  const racksOf = (replicas: readonly number[]) => replicas.map(b => brokers[b].rack)

  it('puts replicas on as many racks as it can', () => {
    for (let seed = 1; seed <= 50; seed++) {
      for (const replicas of placeReplicas(brokers, 2, 4, streamOf(createRandom(seed), 'p')))
        expect(new Set(racksOf(replicas)).size).toBe(2)
      for (const replicas of placeReplicas(brokers, 4, 4, streamOf(createRandom(seed), 'p')))
        expect([...replicas].sort()).toEqual([0, 1, 2, 3])
    }
  })

  it('treats the brokers without a rack as one rack, as StripedReplicaPlacer does', () => {
    const partlyRacked = brokers.map(b => ({ ...b, rack: b.rack === 'A' ? 'A' : '' }))
    for (let seed = 0; seed < 20; seed++)
      for (const replicas of placeReplicas(partlyRacked, 2, 4, streamOf(createRandom(seed), 'p')))
        expect(racksOf(replicas).sort()).toEqual(['A', 'B'])
  })

  it('without racks may put two copies on one site', () => {
    const rackless = brokers.map(b => ({ ...b, rack: '' }))
    const placements = Array.from(
      { length: 50 },
      (_, seed) => placeReplicas(rackless, 2, 1, streamOf(createRandom(seed), 'p'))[0],
    )
    expect(placements.some(replicas => new Set(racksOf(replicas)).size === 1)).toBe(true)
  })
})

describe('an election', () => {
  const image = (fenced: readonly number[]): Image => ({
    brokers: [0, 1, 2].map(b => ({ incarnation: 1, isFenced: fenced.includes(b) })),
    partitions: [],
    topics: [{ minInsyncReplicas: 2, allowsUncleanElection: false }],
  })
  const partition: Partition = {
    topic: 0,
    replicas: [0, 1, 2],
    isr: [0, 1, 2],
    elr: [],
    lastKnownLeader: NO_LEADER,
    leader: 0,
    leaderEpoch: 3,
    partitionEpoch: 7,
  }
  /**
   * Runs an election on `partition`, overridden by `from`, with the brokers in `fenced` fenced. `elr` enables eligible
   * leader replicas.
   */
  const change = (
    fenced: readonly number[],
    from: Partial<Partition>,
    request: { isr: readonly number[]; allowUnclean?: boolean; brokerToFence?: number; crashedBroker?: number },
    elr = true,
  ) => changePartition(image(fenced), { ...partition, ...from }, elr, { allowUnclean: false, ...request })

  it('prefers the ISR in the order of the assignment, and raises both epochs', () => {
    expect(change([], {}, { isr: [1, 2], brokerToFence: 0 })).toMatchObject({
      electedFrom: ElectionSource.Isr,
      updated: { leader: 1, leaderEpoch: 4, partitionEpoch: 8, isr: [1, 2], elr: [] },
    })
  })

  it('keeps the leader and its epoch when the ISR shrinks', () => {
    expect(change([], {}, { isr: [0, 1] })!.updated).toMatchObject({ leader: 0, leaderEpoch: 3, partitionEpoch: 8 })
    expect(change([], {}, { isr: [0, 1, 2] })).toBeNull()
  })

  it('can elect a replica that left an ISR below the minimum (KIP-966)', () => {
    const leaderOnly = change([1], { isr: [0, 1] }, { isr: [0] })!.updated
    expect(leaderOnly).toMatchObject({ isr: [0], elr: [1], leader: 0 })
    const offline = change([0, 1], leaderOnly, { isr: [], brokerToFence: 0 })!.updated
    expect(offline).toMatchObject({ isr: [], elr: [1, 0], leader: NO_LEADER, lastKnownLeader: 0 })
    expect(change([0], offline, { isr: [] })).toMatchObject({
      electedFrom: ElectionSource.Elr,
      updated: { leader: 1, isr: [1], elr: [0] },
    })
  })

  it('without ELR, keeps the last ISR member as the only candidate', () => {
    const offline = change([0], { isr: [0] }, { isr: [], brokerToFence: 0 }, false)!.updated
    expect(offline).toMatchObject({ isr: [0], elr: [], leader: NO_LEADER })
    expect(change([0], offline, { isr: [0] }, false)).toBeNull()
    expect(change([], offline, { isr: [0] }, false)).toMatchObject({
      electedFrom: ElectionSource.Isr,
      updated: { leader: 0 },
    })
  })

  it('elects the last known leader when no other replica is eligible', () => {
    const empty = { isr: [], elr: [], leader: NO_LEADER, lastKnownLeader: 2 }
    expect(change([2], empty, { isr: [] })).toBeNull()
    expect(change([], empty, { isr: [] })).toMatchObject({
      electedFrom: ElectionSource.LastKnown,
      updated: { leader: 2, isr: [2] },
    })
  })

  it('elects any unfenced replica as the only ISR member when unclean elections are allowed', () => {
    expect(change([0, 1], { isr: [0, 1], leader: NO_LEADER }, { isr: [0, 1], allowUnclean: true })).toMatchObject({
      electedFrom: ElectionSource.Unclean,
      updated: { leader: 2, isr: [2], elr: [] },
    })
  })
})

describe('log divergence', () => {
  const log = (...epochs: number[]) =>
    epochs.map((epoch, messageId) => ({ messageId, epoch, sizeBytes: 1, writtenAt: 0 }))
  // Columns: the case, the leader's log (the epoch of each record), the follower's end offset and last epoch, the
  // result.
  it.each([
    ['an empty follower log', log(0, 0), 0, -1, null],
    ['a prefix of the leader’s log', log(0, 0, 1), 2, 0, null],
    ['more of an epoch than the leader has', log(0, 0, 1), 3, 0, { epoch: 0, endOffset: 2 }],
    ['an epoch that the leader never had', log(0, 0, 2), 3, 1, { epoch: 0, endOffset: 2 }],
    ['an empty leader log', log(), 2, 0, { epoch: -1, endOffset: 0 }],
  ] as const)('finds where a follower must truncate, given %s', (_, leader, offset, lastEpoch, divergence) => {
    expect(findDivergence(leader, offset, lastEpoch)).toEqual(divergence)
  })
})

describe('acks', () => {
  const send = (acks: 0 | 1 | 'all', injectFault: (engine: ReturnType<typeof startCluster>) => void) => {
    const engine = startCluster(
      describeCluster({ brokers: [1, 1], topic: { minInsyncReplicas: 2 }, producer: { acks, retries: 0, site: 'A' } }),
    )
    runFor(engine, 5)
    injectFault(engine)
    applyAction(engine, { type: 'produce', client: 'p' })
    runFor(engine, 1)
    return { message: engine.state.messages[0], engine }
  }
  const shrinkIsr = (engine: ReturnType<typeof startCluster>) => {
    applyAction(engine, { type: 'crash', machine: 'b2' })
    runFor(engine, 12)
  }

  it('all: refused below the minimum, and nothing is written', () => {
    const { message, engine } = send('all', shrinkIsr)
    expect(message).toMatchObject({ outcome: Outcome.Refused, error: ErrorCode.NotEnoughReplicas })
    expect(engine.state.brokers[0].replicas[0].records).toEqual([])
  })

  it('1: acknowledged below the minimum, but the high watermark does not advance', () => {
    const { message, engine } = send(1, shrinkIsr)
    expect(message.outcome).toBe(Outcome.Acknowledged)
    expect(engine.state.brokers[0].replicas[0]).toMatchObject({ highWatermark: 0 })
    expect(engine.state.brokers[0].replicas[0].records).toHaveLength(1)
  })

  it('0: reported as sent even if the broker is paused', () => {
    const { engine } = send(0, engine => {
      // The first message opens the connection.
      applyAction(engine, { type: 'produce', client: 'p' })
      applyAction(engine, { type: 'pause', machine: 'b1' })
    })
    expect(engine.state.messages[1].outcome).toBe(Outcome.Acknowledged)
  })

  it('all: times out while an in-sync follower is paused, and the retry is not appended twice', () => {
    const engine = startCluster(
      describeCluster({
        brokers: [1, 1, 1],
        topic: { minInsyncReplicas: 1 },
        producer: { site: 'A' },
        settings: { requestTimeout: 3_000_000 },
      }),
    )
    runFor(engine, 5)
    applyAction(engine, { type: 'pause', machine: 'b3' })
    applyAction(engine, { type: 'produce', client: 'p' })
    runFor(engine, 3.5)
    expect(engine.state.messages[0]).toMatchObject({ outcome: Outcome.Waiting, error: ErrorCode.RequestTimedOut })
    runFor(engine, 20)
    expect(engine.state.messages[0].outcome).toBe(Outcome.Acknowledged)
    expect(engine.state.messages[0].attempts).toBeGreaterThan(1)
    expect(engine.state.brokers[0].replicas[0].records).toHaveLength(1)
  })
})

describe('sessions', () => {
  it('fences a broker 9 s after its last heartbeat, and readmits it after it registers again', () => {
    const engine = startCluster(twoByTwo)
    runFor(engine, 10)
    applyAction(engine, { type: 'crash', machine: 'b4' })
    runFor(engine, 12)
    const [fenced] = eventsOf(engine, 'fenced')
    const stopped = eventsOf(engine, 'stopped')[0].at
    expect(fenced).toMatchObject({ broker: 'b4' })
    expect(fenced.at - stopped).toBeGreaterThan(7_000_000)
    expect(fenced.at - stopped).toBeLessThan(9_300_000)
    applyAction(engine, { type: 'restart', machine: 'b4' })
    runFor(engine, 6)
    expect(eventsOf(engine, 'isr-joined').at(-1)).toMatchObject({ broker: 'b4', size: 4 })
  })

  it('refuses a broker that comes back before its session is over: DUPLICATE_BROKER_REGISTRATION', () => {
    const engine = startCluster(twoByTwo)
    runFor(engine, 10)
    applyAction(engine, { type: 'crash', machine: 'b4' })
    applyAction(engine, { type: 'restart', machine: 'b4' })
    runFor(engine, 4)
    expect(eventsOf(engine, 'registration-refused')[0]).toMatchObject({
      broker: 'b4',
      error: 'DUPLICATE_BROKER_REGISTRATION',
    })
  })
})

it('eligible leader replicas (ELR) are enabled by default since Kafka 4.1', () => {
  const isElrEnabled = (version: '3.9' | '4.0' | '4.1' | '4.3') =>
    startCluster({ ...twoByTwo, settings: { version } }).state.settings.eligibleLeaderReplicas
  expect([isElrEnabled('3.9'), isElrEnabled('4.0'), isElrEnabled('4.1'), isElrEnabled('4.3')]).toEqual([
    false,
    false,
    true,
    true,
  ])
})
