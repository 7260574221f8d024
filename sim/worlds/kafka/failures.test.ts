/** What Kafka's clients and restarted brokers see of a failure. Times are in seconds. */
import { describe, expect, it } from 'vitest'
import { openRun, playStory } from '../../run/run.ts'
import type { KafkaAction } from './actions.ts'
import {
  applyAction,
  describeCluster,
  eventsOf,
  runFor,
  startCluster,
  type ClusterOptions,
  type KafkaEngine,
} from '../../../tests/support/sim/kafka/helpers.ts'
import { kafka } from './world.ts'

const SECOND = 1_000_000
const PRODUCE = { type: 'produce', client: 'p' } as const
const threeSites = { brokers: [1, 1, 1], topic: { minInsyncReplicas: 2 } }

/** A number lets that much time pass. */
type Steps = readonly (number | KafkaAction)[]

const play = (options: ClusterOptions, steps: Steps, seed = 1) =>
  playOn(startCluster(describeCluster(options), seed), steps)

function playOn(engine: KafkaEngine, steps: Steps) {
  for (const step of steps) {
    if (typeof step === 'number') runFor(engine, step)
    else applyAction(engine, step)
  }
  return engine
}
const timesOf = (engine: KafkaEngine, event: string) => eventsOf(engine, event).map(e => Math.floor(e.at / SECOND))
const outcomesOf = (engine: KafkaEngine) => eventsOf(engine, 'ended').map(e => e.outcome)
const viewOf = ({ state, kernel }: KafkaEngine) => kafka.view(state, kernel)

describe('clients on site C', () => {
  const options = { ...threeSites, producer: { every: 5 * SECOND, from: 4 * SECOND } }
  const LOSE_C = { type: 'lose-site', site: 'C' } as const

  it.each<KafkaAction>([LOSE_C, { type: 'burn-site', site: 'C' }])('neither write nor read after $type', fault => {
    const engine = play(options, [10.5, fault, 60])
    expect(timesOf(engine, 'asked')).toEqual([4, 9])
    expect(viewOf(engine).clients.map(({ isStopped }) => isStopped)).toEqual([true, true])
    expect(kafka.act(engine.state, engine.kernel, PRODUCE)).not.toBeNull()
  })

  it('forget the messages that were waiting, and start again with their site', () => {
    const restore = { type: 'restore-site', site: 'C' } as const
    const engine = play(options, [
      10.5,
      { type: 'pause', machine: 'b1' },
      5,
      LOSE_C,
      { type: 'resume', machine: 'b1' },
      30,
    ])
    expect(outcomesOf(engine)).toEqual(['acknowledged', 'acknowledged', 'unknown'])
    expect(viewOf(engine).clients[1].read).toEqual([1, 2])
    applyAction(engine, restore)
    runFor(engine, 30)
    expect(outcomesOf(engine).at(-1)).toBe('acknowledged')
    expect(viewOf(engine).clients[1].readCount).toBeGreaterThan(3)
  })

  it('go on when the site’s machines have only crashed', () => {
    const engine = play(options, [10.5, { type: 'crash', machine: 'b3' }, { type: 'crash', machine: 'k3' }, 30])
    expect(viewOf(engine).clients[0].counts.acknowledged).toBe(8)
  })

  const CRASH_K3 = { type: 'crash', machine: 'k3' } as const
  it.each<[string, KafkaAction[]]>([
    ['loses power', [CRASH_K3, { type: 'cut-power', machine: 'b3' }]],
    ['crashes after the site’s return', [LOSE_C, { type: 'restart', machine: 'k3' }, CRASH_K3]],
  ])('go on, and their site is not off, when its last machine %s', (_, faults) => {
    const { clients, brokers, controllers } = viewOf(play(options, [10.5, ...faults, 30]))
    expect(clients[0].counts.acknowledged).toBe(8)
    expect([...brokers, ...controllers].filter(({ isPoweredOff }) => isPoweredOff)).toEqual([])
  })

  it.each([
    ['waits for an answer', { event: 'ended', act: { type: 'crash', machine: 'b1' } }],
    ['sends a message', { act: PRODUCE }],
  ])('a story that %s after their loss is told to move the producer', (_, step) => {
    const playWith = (description: object) => {
      const story = [{ plus: 10.5 * SECOND, act: LOSE_C }, step, { cue: 'End' }]
      playStory(openRun(kafka, { id: 'lost', title: 'Lost', world: 'kafka', seed: 1, description, story }))
    }
    const cluster = describeCluster(options)
    expect(() => playWith(cluster)).toThrow(/étape 2.*«.p.».*site: Clients/)
    const producers = [{ ...cluster.producers[0], site: 'Clients' }]
    expect(() => playWith({ ...cluster, sites: [...cluster.sites, { name: 'Clients' }], producers })).not.toThrow()
  })
})

describe('a mirror keeps a message that waits for longer than delivery.timeout.ms', () => {
  const LINK = { from: 'A', to: 'B' }
  const LOSE_A = { type: 'lose-site', site: 'A' } as const
  const RESTORE_A = { type: 'restore-site', site: 'A' } as const

  it.each<[string, KafkaAction, KafkaAction[], KafkaAction[]]>([
    ['its own site is off', { type: 'cut', ...LINK }, [LOSE_A, { type: 'heal', ...LINK }], [RESTORE_A]],
    ['the link is cut', { type: 'cut', ...LINK }, [], [{ type: 'heal', ...LINK }]],
    ['the target’s broker is stopped', { type: 'crash', machine: 'b2' }, [], [{ type: 'restart', machine: 'b2' }]],
  ])('while %s', (_, fault, laterFaults, repairs) => {
    const cluster = describeCluster({ brokers: [1, 1], producer: { site: 'A' } })
    const engine = startCluster({
      ...cluster,
      controllers: cluster.controllers.map(machine => ({ ...machine, cluster: machine.site })),
      brokers: cluster.brokers.map(machine => ({ ...machine, cluster: machine.site })),
      topics: [
        { name: 't', cluster: 'A', replicas: ['b1'] },
        { name: 'copy', cluster: 'B', replicas: ['b2'] },
      ],
      consumers: [{ name: 'c', site: 'B', topic: 'copy' }],
      mirrors: [{ name: 'm', site: 'A', topic: 't', into: 'copy' }],
    })
    playOn(engine, [5, PRODUCE, 5, fault, 1, PRODUCE, 5, ...laterFaults, 180, ...repairs, 60, PRODUCE, 60])
    expect(viewOf(engine).clients.find(({ name }) => name === 'c')!.readCount).toBe(3)
  })
})

it('a leader that can send but not receive is replaced, since TCP needs both directions', () => {
  const options = { ...threeSites, controllers: [0, 1], producer: { site: 'B', every: 12 * SECOND, from: 4 * SECOND } }
  const { partitions, clients } = viewOf(play(options, [17.5, { type: 'cut', from: 'B', to: 'A', oneWay: true }, 100]))
  expect(partitions[0].leader).toBe('b2')
  expect(clients[0].counts.acknowledged).toBe(10)
})

it.each([1_000, 1_000_000])('a producer of %i bytes leaves a fenced leader that it still reaches, at 82 s', size => {
  const producer = { site: 'C', every: 16 * SECOND, from: 2 * SECOND, size }
  const options = { brokers: [2, 2], controllers: [1, 2, 0], topic: { minInsyncReplicas: 2 }, producer }
  const engine = play(options, [19.5, { type: 'cut', from: 'A', to: 'B' }, 100])
  expect(timesOf(engine, 'ended')).toEqual([2, 18, 82, 82, 82, 82, 98, 114])
  expect(viewOf(engine).clients[0].counts.acknowledged).toBe(8)
})

describe('when the leader fails at 10.5 s', () => {
  const options = { ...threeSites, producer: { every: 5 * SECOND, from: 4 * SECOND } }

  it.each<KafkaAction>([
    { type: 'burn-site', site: 'A' },
    { type: 'lose-site', site: 'A' },
    { type: 'cut-power', machine: 'b1' },
    { type: 'pause', machine: 'b1' },
  ])('$type resets no connection, so the producer waits until 69 s, as a real one does', fault => {
    const engine = play(options, [10.5, fault, 60])
    expect(timesOf(engine, 'leader-elected')[0]).toBeLessThan(22)
    expect(timesOf(engine, 'ended')).toEqual([4, 9, ...Array(12).fill(69)])
    expect(new Set(outcomesOf(engine))).toEqual(new Set(['acknowledged']))
    if (fault.type !== 'pause')
      expect(viewOf(engine).clients[1].read).toEqual(Array.from({ length: 14 }, (_, i) => i + 1))
  })

  it('a crash closes the connections, so clients wait only for the election', () => {
    const engine = play(options, [10.5, { type: 'crash', machine: 'b1' }, 12])
    expect(timesOf(engine, 'ended')[2] - timesOf(engine, 'leader-elected')[0]).toBeLessThanOrEqual(1)
  })

  it('with retries=0, the five requests in flight to a lost site have an unknown outcome', () => {
    const producer = { ...options.producer, retries: 0 as const }
    const engine = play({ ...options, producer }, [10.5, { type: 'lose-site', site: 'A' }, 60])
    expect(viewOf(engine).clients[0].counts).toMatchObject({ unknown: 5, acknowledged: 9 })
  })
})

it('a follower that needs over 30 s for a batch never receives it', () => {
  const copiesAt = (bandwidth: number) => {
    const steps = [5, { type: 'throttle', from: 'A', to: 'B', bandwidth }, PRODUCE, 100] as const
    return eventsOf(play({ brokers: [1, 1], producer: { site: 'A', size: 1_000_000 } }, steps), 'replicated').length
  }
  expect([40_000, 20_000].map(copiesAt)).toEqual([1, 0])
})

it('a broker restarted without a controller quorum does not fetch, and exits after 60 s', () => {
  const engine = play({ brokers: [0, 2], controllers: [2, 1], producer: { retries: 0 } }, [
    10,
    { type: 'lose-site', site: 'A' },
    10,
    { type: 'crash', machine: 'b2' },
    { type: 'restart', machine: 'b2' },
    PRODUCE,
    70,
  ])
  expect(eventsOf(engine, 'replicated')).toEqual([])
  expect(eventsOf(engine, 'ended')).toMatchObject([{ outcome: 'unknown', error: 'REQUEST_TIMED_OUT' }])
  expect(timesOf(engine, 'registration-timed-out')).toEqual([80])
  expect(viewOf(engine).brokers.map(b => b.status)).toEqual(['up', 'down'])
})

it('NOT_LEADER_OR_FOLLOWER is an unknown outcome, since the message may be read', () => {
  const engine = play({ ...threeSites, controllers: [0, 0, 1], producer: { site: 'A', retries: 0 } }, [
    7,
    { type: 'cut', from: 'A', to: 'C' },
    2,
    PRODUCE,
    12,
    { type: 'heal', from: 'A', to: 'C' },
    5,
  ])
  expect(eventsOf(engine, 'ended')).toMatchObject([{ outcome: 'unknown', error: 'NOT_LEADER_OR_FOLLOWER' }])
  expect(viewOf(engine).clients[1].read).toEqual([1])
})

describe('the last in-sync replica loses its page cache (KIP-966)', () => {
  const playVersion = (version: '4.0' | '4.3') =>
    play({ ...threeSites, settings: { version } }, [
      ...([5, PRODUCE, 2, { type: 'isolate', machine: 'b3' }, 18, PRODUCE, 2] as const),
      ...([{ type: 'isolate', machine: 'b2' }, 20, { type: 'cut-power', machine: 'b1' }, 15] as const),
      ...([{ type: 'rejoin', machine: 'b2' }, 10, { type: 'restart', machine: 'b1' }, 10] as const),
    ])

  it.each([
    ['4.0', 'b1', 1],
    ['4.3', 'b2', 0],
  ] as const)('Kafka %s elects %s and loses %i acknowledged message', (version, leader, lost) => {
    const engine = playVersion(version)
    expect(eventsOf(engine, 'page-cache-lost')).toMatchObject([{ broker: 'b1', count: 1 }])
    expect(viewOf(engine).partitions[0]).toMatchObject({ leader, lost })
  })
})

it('a consumer ahead of a new leader’s high watermark gets empty fetches', () => {
  // b2 has the message but has not learnt that it is committed, and cannot commit it alone.
  const engine = play({ brokers: [1, 1], controllers: [0, 1], topic: { minInsyncReplicas: 2 } }, [
    ...([5, PRODUCE, 0.1, { type: 'crash', machine: 'b1' }, 20] as const),
  ])
  const { brokers, clients } = viewOf(engine)
  expect(brokers[1].replicas[0]).toMatchObject({ role: 'leader', end: 1, highWatermark: 0 })
  expect(clients[1]).toMatchObject({ read: [1], error: '' })
})

describe('two replicas on each of two sites, and a third controller', () => {
  const layout = (minInsyncReplicas: number, site: string) => ({
    brokers: [2, 2],
    controllers: [1, 1, 1],
    topic: { minInsyncReplicas },
    producer: { site },
  })

  it.each(['A', 'B'])('with a minimum of 3, losing %s loses nothing and stops writes until it is lowered', site => {
    const engine = play(layout(3, 'C'), [5, PRODUCE, 1, { type: 'burn-site', site }, PRODUCE, 60])
    expect(viewOf(engine).clients[0].counts).toMatchObject({ acknowledged: 1, waiting: 1, lost: 0 })
    applyAction(engine, { type: 'configure', topic: 't', minInsyncReplicas: 2 })
    runFor(engine, 2)
    expect(viewOf(engine).clients[0].counts).toMatchObject({ acknowledged: 2, lost: 0 })
  })

  it('without the link, whichever controller is active, one site confirms alone with a minimum of 2 and none with 3', () => {
    const activeControllers = new Set<string>()
    for (let seed = 1; seed <= 30 && activeControllers.size < 3; seed++) {
      const steps = [5, { type: 'cut', from: 'A', to: 'B' }, PRODUCE, 70] as const
      const [two, three] = [2, 3].map(minimum => viewOf(play(layout(minimum, 'C'), steps, seed)))
      expect(three.clients[0].counts.acknowledged).toBe(0)
      expect(two.partitions[0].isr).toHaveLength(2)
      expect(two.clients[0].counts.acknowledged, `seed ${seed}`).toBe(1)
      activeControllers.add(three.quorums[0].active)
    }
    expect(activeControllers.size).toBe(3)
  })

  it('the default producer reports a refusal only after delivery.timeout.ms', () => {
    const engine = play(layout(3, 'B'), [5, { type: 'burn-site', site: 'A' }, 25, PRODUCE, 125])
    expect(timesOf(engine, 'ended')).toEqual([150])
    expect(outcomesOf(engine)).not.toContain('acknowledged')
  })
})
