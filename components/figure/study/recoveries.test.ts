/**
 * Tests the data loss (RPO) and downtime (RTO) of a control plane VM after a site loss. `SCENARIO_IDS` lists one
 * scenario id per kind of VM storage.
 */
import { expect, it } from 'vitest'
import { scenarios } from '../../../tests/support/scenarios.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import { platform } from '../../../sim/worlds/platform/world.ts'
import { frameAt, openRun, playStory } from '../../../sim/run/run.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { loadRecoveries, recoveryOf, SCENARIO_IDS } from './recoveries.ts'

const findScenario = (id: string) => scenarios.find(s => s.id === id) as Scenario
const MINUTE = 60_000_000

it.each(SCENARIO_IDS)('%s: RPO and RTO computed from events match those that the simulation displays', id => {
  const run = openRun(platform, findScenario(id))
  const recovery = recoveryOf(run)
  const end = playStory(run)
  const { recoveries: displayed } = frameAt<PlatformView>(run, end).view
  expect(displayed.at(-1)).toMatchObject({
    kind: recovery.from === 'disk' ? 'restart' : recovery.from,
    rpo: recovery.rpo,
    rto: recovery.rto,
  })
})

it('RPO and RTO improve from backup to replica to stretched storage, and only the last is automatic', async () => {
  const [backup, replica, stretched] = await loadRecoveries()
  expect([backup, replica, stretched].map(r => r.from)).toEqual(['backup', 'replica', 'disk'])
  expect([backup.operatorActedAt, replica.operatorActedAt, stretched.operatorActedAt].map(at => at !== null)).toEqual([
    true,
    true,
    false,
  ])
  expect(stretched.rpo).toBe(0)
  expect(replica.rpo).toBeLessThanOrEqual(replica.copyInterval)
  expect(backup.rpo).toBeGreaterThan(replica.rpo)
  expect(backup.rpo).toBeLessThanOrEqual(backup.copyInterval)
  expect(backup.rto).toBeGreaterThan(replica.rto)
  expect(replica.rto).toBeGreaterThan(stretched.rto)
  expect(stretched.rto).toBeLessThan(5 * MINUTE)
})

it('does not recover automatically when the witness site is also lost', () => {
  const stretched = findScenario('mono-cp-stretched')
  expect(recoveryOf(openRun(platform, stretched)).witness).toBe('C')
  // The scenario's first two steps are its opening caption and the loss of site A. Site C is lost between them.
  const [entry, loss] = stretched.story
  const run = openRun(platform, {
    ...stretched,
    story: [entry, { act: { type: 'lose-site', site: 'C' }, plus: 0 }, loss, { cue: 'Rien.', plus: 10 * MINUTE }],
  })
  expect(() => recoveryOf(run)).toThrow(/recovered/)
})
