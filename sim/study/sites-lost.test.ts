/** Checks the talk's site-loss table and its three-zone scenarios by writing to a simulated etcd cluster. */
import { describe, expect, it } from 'vitest'
import { frozenScenario } from '../../tests/support/scenarios.ts'
import type { EtcdDescription } from '../worlds/etcd/description.ts'
import { Outcome } from '../worlds/etcd/state.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { createEngine, runUntil } from '../kernel/world.ts'
import { acceptsWritesWithout } from '../../tests/support/sim/study/availability.ts'
import { type Layout } from './layout.ts'
import { LAYOUTS } from '../../tests/support/sim/study/layouts.ts'

const threeZonesLost = frozenScenario('three-zones')
const twoTwoOne = frozenScenario('two-two-one')

const SEEDS = [17, 18, 19]

/** For each layout, whether a write succeeds after losing each site. */
const TABLE: readonly (readonly [Layout, readonly boolean[]])[] = [
  [
    [3, 0],
    [false, true],
  ],
  [
    [2, 1],
    [false, true],
  ],
  [
    [2, 2],
    [false, false],
  ],
  [
    [3, 2],
    [false, true],
  ],
  [
    [4, 1],
    [false, true],
  ],
  [
    [1, 1, 1],
    [true, true, true],
  ],
  [
    [2, 2, 1],
    [true, true, true],
  ],
]

it('covers every layout of the talk', () => expect(TABLE.map(([layout]) => layout)).toEqual(LAYOUTS))

it.each(TABLE)('%j: a write succeeds without A, B, C: %j', (layout, expected) => {
  for (const seed of SEEDS)
    expect(
      layout.map((_, site) => acceptsWritesWithout(layout, [site], seed)),
      `seed ${seed}`,
    ).toEqual(expected)
})

describe.each([
  ['1/1/1', threeZonesLost],
  ['2/2/1', twoTwoOne],
] as const)('the %s scenario', (_, { description }) => {
  const { members, sites } = description as EtcdDescription

  function acceptsWrite(lost: readonly string[], seed: number): boolean {
    // The scenario's client could be on a lost site, so use one outside all sites.
    const client = { name: 'c', site: 'dehors', endpoints: members.map(m => m.name) }
    const engine = createEngine(
      etcd,
      { ...(description as EtcdDescription), sites: [...sites, { name: 'dehors' }], clients: [client] },
      { seed },
    )
    const { state, kernel } = engine
    runUntil(engine, 6_000_000)
    for (const site of lost) expect(etcd.act(state, kernel, { type: 'lose-site', site })).toBeNull()
    runUntil(engine, 26_000_000)
    etcd.act(state, kernel, { type: 'write', client: 'c', key: 'x', value: '1' })
    runUntil(engine, 40_000_000)
    return state.requests[state.requests.length - 1].outcome === Outcome.Ok
  }

  it.each(['A', 'B', 'C'])('accepts a write without %s', zone => {
    for (const seed of SEEDS) expect(acceptsWrite([zone], seed), `seed ${seed}`).toBe(true)
  })
  it.each([
    ['A', 'B'],
    ['A', 'C'],
    ['B', 'C'],
  ])('accepts no write without %s and %s', (one, other) => {
    expect(acceptsWrite([one, other], 17)).toBe(false)
  })
})
