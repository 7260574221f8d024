/** Tests the conversion between the etcd cluster that a user configures in a form and a playable scenario. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { encodeLink } from '../../sim/formats/link.ts'
import { frameAt, openRun, playStory, type TimedAction } from '../../sim/run/run.ts'
import { validateScenario } from '../../sim/run/scenario.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import { decodeLink } from '../../tests/support/links.ts'
import {
  customClusterScenario,
  DEFAULT_CUSTOM_CLUSTER,
  customClusterOf,
  MAX_MEMBERS,
  WRITE_RATES,
  validateCustomCluster,
  ETCD_VERSIONS,
  type CustomCluster,
  withSiteCount,
} from './custom-cluster.ts'

const world = await loadWorld('etcd')

const anyValidCluster = fc.record<CustomCluster>({
  membersPerSite: fc.array(fc.nat(4), { minLength: 1, maxLength: 3 }).filter(m => {
    const n = m.reduce((a, b) => a + b, 0)
    return n > 0 && n <= MAX_MEMBERS
  }),
  latencyMs: fc.constantFrom(0, 0.3, 2.5, 15, 200),
  writesPerSecond: fc.constantFrom(...WRITE_RATES),
  preVote: fc.boolean(),
  fsyncMs: fc.constantFrom(0.5, 1, 10, 300),
  heartbeatMs: fc.constantFrom(50, 100, 500),
  electionTimeoutMs: fc.constantFrom(2_500, 5_000),
  version: fc.constantFrom(...ETCD_VERSIONS),
  hasSpares: fc.boolean(),
})

it('every valid cluster gives a valid scenario that round-trips through a link', () => {
  fc.assert(
    fc.property(anyValidCluster, fc.nat(1_000), (cluster, seed) => {
      expect(validateCustomCluster(cluster)).toBeNull()
      const scenario = customClusterScenario(cluster, seed)
      expect([validateScenario(scenario), world.validateDescription(scenario.description)]).toEqual([null, null])
      // A single site has no link to store the latency in.
      expect(customClusterOf(scenario)).toEqual(
        cluster.membersPerSite.length > 1 ? cluster : { ...cluster, latencyMs: DEFAULT_CUSTOM_CLUSTER.latencyMs },
      )
      const link = decodeLink(
        encodeLink({ scenario, seed, settings: {}, log: [], at: 0 }, { whole: true }),
        () => undefined,
        world,
      )
      expect(link.ok && link.run.scenario).toEqual(scenario)
    }),
    { numRuns: 60, seed: 3 },
  )
})

it('a custom cluster elects a leader and accepts writes', () => {
  const run = openRun(
    world,
    customClusterScenario({ ...DEFAULT_CUSTOM_CLUSTER, membersPerSite: [2, 2, 1], writesPerSecond: 20 }, 1),
  )
  playStory(run)
  const { view } = frameAt<{ members: { role: string }[]; clients: { ok: number }[] }>(run, 6_000_000)
  expect(view.members.filter(m => m.role === 'leader')).toHaveLength(1)
  for (const client of view.clients) expect(client.ok).toBeGreaterThan(50)
})

it('a spare machine becomes a voter once added and started', () => {
  const scenario = customClusterScenario({ ...DEFAULT_CUSTOM_CLUSTER, hasSpares: true }, 1)
  const action = (at: number, payload: object): TimedAction => ({
    at,
    id: `a${at}`,
    action: payload as TimedAction['action'],
  })
  const run = openRun(world, scenario, [
    action(7_000_000, { type: 'ask', client: 'kubectl A', call: { kind: 'member-add', name: 'm4' } }),
    action(8_000_000, { type: 'start', member: 'm4', state: 'existing' }),
  ])
  // `standing` is a machine's membership; a 'stranger' is not in the cluster.
  const standing = (at: number) =>
    frameAt<{ members: { name: string; standing: string }[] }>(run, at).view.members.map(m => `${m.name} ${m.standing}`)
  expect(standing(6_000_000)).toEqual(['m1 voter', 'm2 voter', 'm3 voter', 'm4 stranger', 'm5 stranger'])
  expect(standing(12_000_000)).toEqual(['m1 voter', 'm2 voter', 'm3 voter', 'm4 voter', 'm5 stranger'])
})

it.each<[Partial<CustomCluster>, string]>([
  [{ membersPerSite: [0, 0] }, 'au moins un membre'],
  [{ membersPerSite: [5, 5] }, 'au plus 9'],
  [{ latencyMs: NaN }, 'aller-retour entre sites'],
  [{ fsyncMs: 0 }, 'disque'],
  [{ heartbeatMs: 1 }, 'battement'],
  [{ electionTimeoutMs: 300 }, 'cinq battements'],
  [{ electionTimeoutMs: 60_000 }, '50\u202F000'],
  [{ version: '2.3' }, 'version'],
])('%j is refused, with the reason', (invalid, reason) => {
  expect(validateCustomCluster({ ...DEFAULT_CUSTOM_CLUSTER, ...invalid })).toContain(reason)
})

it('catalogue scenarios are not recognized as custom clusters', () => {
  expect(scenarios.map(customClusterOf)).toEqual(scenarios.map(() => null))
})

it.each([
  [[2, 1], 3, [1, 1, 1]],
  [[1], 3, [1, 1, 1]],
  [[2, 2], 3, [2, 2, 1]],
  [[5, 4], 3, [3, 3, 3]],
  [[1, 1, 1], 2, [2, 1]],
])('moves the members %j onto %i sites as %j', (before, siteCount, after) => {
  expect(withSiteCount(before, siteCount)).toEqual(after)
})
