/** Tests scenario lookup, lazy loading of worlds, and the LRU cache of simulation runs. */
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { scenarios, scenariosOfWorld } from '../../../tests/support/scenarios.ts'
import type { TimedAction } from '../../../sim/run/run.ts'
import { cuesOf } from '../../../sim/run/scenario.ts'
import { stating } from '../../../tests/support/stating.ts'
import type * as Runs from './runs.ts'
import { scenarioOf } from './scenario-lookup.ts'

const etcdScenarios = scenariosOfWorld('etcd')

const [first, second] = etcdScenarios

/** Returns a distinct action log for each value of `ms`. */
function distinctLog(ms: number): readonly TimedAction[] {
  return [{ at: ms * 1_000, id: `a${ms}`, action: { type: 'crash', member: 'm1' } }]
}

// Reload the module so each test has an empty cache.
let runs: typeof Runs
beforeEach(async () => {
  vi.resetModules()
  runs = await import('./runs.ts')
})

describe('scenario lookup', () => {
  it.each(scenarios.map(s => s.id))('finds %s', id => {
    expect(scenarioOf(id)).toMatchObject({ id })
  })

  it.each(['leader-perdu', 'ELECTION', '', 7, null])('reports %j as unknown', id => {
    expect(scenarioOf(id)).toEqual(stating(`« ${id} »`, 'inconnu', '…'))
  })

  it('suggests the nearest id', () => {
    expect(scenarioOf('replicaton')).toContain('replication')
  })

  it('points to the frontmatter when the id is missing', () => {
    expect(scenarioOf(undefined)).toEqual(stating('<Run />', 'scenario:', 'en-tête'))
  })

  it('needs a click for each cue after the first', () => {
    for (const scenario of scenarios) expect(runs.clickCountOf(scenario)).toBe(cuesOf(scenario).length - 1)
  })
})

describe('a world', () => {
  it('is loaded once for all its scenarios', async () => {
    expect(await runs.loadWorldOf(second)).toBe(await runs.loadWorldOf(first))
  })

  it('that is unknown rejects with the list of known worlds', async () => {
    await expect(runs.loadWorldOf({ ...first, world: 'zookeeper' })).rejects.toThrow('zookeeper')
    await expect(runs.loadWorldOf({ ...first, world: 'zookeeper' })).rejects.toThrow('etcd')
  })

  it('must be loaded before a run is opened', () => {
    expect(() => runs.runOf(first, [])).toThrow('invariant runs/prepared')
  })
})

describe('cached runs', () => {
  beforeEach(async () => {
    await runs.loadWorldOf(first)
  })

  it('are the same for the same scenario and log', () => {
    const run = runs.runOf(first, distinctLog(1))
    expect(runs.runOf(first, JSON.parse(JSON.stringify(distinctLog(1))))).toBe(run)
    expect(runs.runOf(first, [])).toBe(runs.runOf(first, []))
  })

  it('differ by scenario, by seed and by log', () => {
    const different = [
      runs.runOf(first, []),
      runs.runOf(second, []),
      runs.runOf({ ...first, seed: 99 }, []),
      runs.runOf(first, distinctLog(1)),
      runs.runOf(first, distinctLog(2)),
    ]
    expect(new Set(different).size).toBe(5)
  })

  it('are limited to twelve, evicting the least recently used', () => {
    const opened = Array.from({ length: 12 }, (_, i) => runs.runOf(first, distinctLog(i)))
    expect(runs.runOf(first, distinctLog(0)), 'twelve are kept').toBe(opened[0])
    runs.runOf(first, distinctLog(12))
    expect(runs.runOf(first, distinctLog(0)), 'used again since').toBe(opened[0])
    for (let i = 2; i < 12; i++) expect(runs.runOf(first, distinctLog(i)), `the run ${i}`).toBe(opened[i])
    expect(runs.runOf(first, distinctLog(1)), 'unused for longest').not.toBe(opened[1])
  })
})
