/**
 * Actions on machines, links and sites have the same effects and refusals in the etcd, Kafka and Elasticsearch
 * simulations (worlds). In `WORLDS`, `machineField` is the action field that names a machine, and `viewKey` is the
 * key of the machine list in the world's view.
 */
import { expect, it } from 'vitest'
import { elasticsearch } from '../worlds/elasticsearch/world.ts'
import { etcd } from '../worlds/etcd/world.ts'
import type { KafkaView } from '../worlds/kafka/view.ts'
import { kafka } from '../worlds/kafka/world.ts'
import { createEngine, runUntil, type AnyWorld } from '../kernel/world.ts'
import type { LinkView } from './view.ts'

const sites = [{ name: 'A' }, { name: 'B' }]
const machines = [
  { name: 'a', site: 'A' },
  { name: 'b', site: 'A' },
  { name: 'c', site: 'B' },
]
const common = { sites, links: [], clients: [] }

const WORLDS: readonly (readonly [world: AnyWorld, machineField: string, viewKey: string, description: object])[] = [
  [etcd, 'member', 'members', { ...common, members: machines }],
  [
    kafka,
    'machine',
    'brokers',
    {
      sites,
      links: [],
      controllers: [{ name: 'k', site: 'A' }],
      brokers: machines,
      topics: [{ name: 't' }],
      producers: [],
      consumers: [],
    },
  ],
  [elasticsearch, 'node', 'nodes', { ...common, indices: [], nodes: machines.map(m => ({ ...m, roles: ['master'] })) }],
]

/** Applied in order. `target` stands for the world's machine field. */
const STEPS: readonly (readonly [type: string, rest: object, refused: string | null])[] = [
  ['crash', { target: 'a' }, null],
  ['crash', { target: 'a' }, 'already-down'],
  ['pause', { target: 'a' }, 'already-down'],
  ['restart', { target: 'b' }, 'already-up'],
  ['pause', { target: 'b' }, null],
  ['pause', { target: 'b' }, 'already-paused'],
  ['resume', { target: 'c' }, 'not-paused'],
  ['crash', { target: 'A' }, 'unknown'],
  ['isolate', { target: 'c' }, null],
  ['isolate', { target: 'c' }, 'already-isolated'],
  ['rejoin', { target: 'c' }, null],
  ['rejoin', { target: 'c' }, 'not-isolated'],
  ['cut', { from: 'A', to: 'B' }, null],
  ['cut', { from: 'A', to: 'B' }, 'already-cut'],
  ['heal', { from: 'a', to: 'c' }, 'not-cut'],
  ['cut', { from: 'A', to: 'A' }, 'same-place'],
  ['cut', { from: 'A', to: 'c' }, 'unknown-link'],
  ['delay', { from: 'A', to: 'Z', latency: 1 }, 'unknown-link'],
  ['delay', { from: 'A', to: 'B', latency: 30_000, oneWay: true }, null],
  ['delay', { from: 'c', to: 'c', latency: 1 }, 'same-place'],
  ['lose-site', { site: 'B' }, null],
  ['lose-site', { site: 'B' }, 'site-already-lost'],
  ['restore-site', { site: 'Z' }, 'unknown-site'],
  ['reboot', {}, 'unknown-action'],
]

it.each(WORLDS)('$id applies and refuses topology actions', (world, machineField, viewKey, description) => {
  expect(world.validateDescription(description)).toBeNull()
  const { state, kernel } = createEngine(world, description, { seed: 1 })
  runUntil({ world, state, kernel }, 1_000_000)
  for (const [type, { target, ...rest }, expectedRefusal] of STEPS as readonly [
    string,
    { target?: string },
    string | null,
  ][]) {
    const action = { type, ...rest, ...(target === undefined ? {} : { [machineField]: target }) }
    if (expectedRefusal !== 'unknown-action') expect(world.validateAction(action), JSON.stringify(action)).toBeNull()
    const refusal = world.act(state, kernel, action)
    expect(refusal?.refused ?? null, JSON.stringify(action)).toBe(
      expectedRefusal === 'unknown' ? `unknown-${machineField}` : expectedRefusal,
    )
    if (refusal) expect(world.explainRefusal(refusal)).not.toContain('Action impossible')
  }
  const view = world.view(state, kernel) as Record<string, readonly { readonly status: string }[]> & {
    readonly links: readonly LinkView[]
  }
  expect(view[viewKey].map(({ status }) => status)).toEqual(['down', 'paused', 'down'])
  expect(view.links[0]).toMatchObject({ from: 'A', to: 'B', cut: 'both', latency: 30_000 })
  expect(view.links[0].normal).toBe(view.links[0].roundTrip - 30_000)
})

it.each(WORLDS)('$id plays a cut, then its repair, one direction at a time', (world, _field, _key, description) => {
  const { state, kernel } = createEngine(world, description, { seed: 1 })
  const cuts = ['cut', 'heal'].flatMap(type =>
    ['AB', 'BA'].map(([from, to]) => {
      expect(world.act(state, kernel, { type, from, to, oneWay: true })).toBeNull()
      return (world.view(state, kernel) as { links: LinkView[] }).links[0].cut
    }),
  )
  expect(cuts).toEqual(world === etcd ? ['forward', 'both', 'backward', 'none'] : ['both', 'both', 'none', 'none'])
})

it.each(WORLDS)('$id loses a site whose machines are already down', (world, machineField, _key, description) => {
  const { state, kernel } = createEngine(world, description, { seed: 1 })
  runUntil({ world, state, kernel }, 1_000_000)
  const refusals = [
    { type: 'crash', [machineField]: 'c' },
    ...['lose-site', 'lose-site', 'restore-site'].map(type => ({ type, site: 'B' })),
  ].map(action => world.act(state, kernel, action)?.refused)
  expect(refusals).toEqual([undefined, undefined, 'site-already-lost', undefined])
})

const client = { name: 'shop', site: 'Office' }
const CLIENTS: Readonly<Record<string, readonly [description: object, request: string]>> = {
  etcd: [{ clients: [{ ...client, endpoints: ['a'] }] }, 'write'],
  kafka: [{ producers: [{ ...client, topic: 't', acks: 'all' }] }, 'produce'],
  elasticsearch: [{ clients: [{ ...client, nodes: ['a'] }], indices: [{ name: 'i' }] }, 'index'],
}

it.each(WORLDS)('$id loses and restores a site that only has a client', (world, _field, _key, cluster) => {
  const [clients, request] = CLIENTS[world.id]
  const description = { ...cluster, ...clients, sites: [...sites, { name: 'Office' }] }
  expect(world.validateDescription(description)).toBeNull()
  const { state, kernel } = createEngine(world, description, { seed: 1 })
  const send = () => world.act(state, kernel, { type: request, client: 'shop' })?.refused
  const change = (type: string) => world.act(state, kernel, { type, site: 'Office' })?.refused
  expect([change('restore-site'), send()]).toEqual(['site-already-up', undefined])
  expect([change('lose-site'), send()]).toEqual([undefined, expect.stringMatching(/-stopped$/)])
  expect(change('lose-site')).toBe('site-already-lost')
  expect([change('restore-site'), send()]).toEqual([undefined, undefined])
})

it('a Kafka producer sends nothing while its site of clients is lost', () => {
  const description = {
    ...WORLDS[1][3],
    sites: [...sites, { name: 'Office' }],
    producers: [{ ...client, topic: 't', acks: 'all', every: 1_000_000 }],
  }
  const world: AnyWorld = kafka
  const engine = createEngine(world, description, { seed: 1 })
  const [beforeLoss, duringLoss, afterReturn] = ['lose-site', 'restore-site', 'lose-site'].map((type, i) => {
    runUntil(engine, 10_500_000 + i * 20_000_000)
    expect(world.act(engine.state, engine.kernel, { type, site: 'Office' })).toBeNull()
    return (world.view(engine.state, engine.kernel) as KafkaView).clients[0].counts.acknowledged
  })
  expect(beforeLoss).toBeGreaterThan(0)
  expect([duringLoss, afterReturn]).toEqual([beforeLoss, beforeLoss + 20])
})
