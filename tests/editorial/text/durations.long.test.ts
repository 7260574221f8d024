/** The durations of `scenarios/durees.yaml` reach every measured recovery, and change nothing else. */
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { loadCatalogue, PROJECT_ROOT } from '../../../sim/catalogue/files.ts'
import { findWrongResults } from '../../../sim/commands/expect.ts'
import { eventsOf } from '../../../sim/formats/trace-file.ts'
import { withChoice } from '../../../sim/run/choices.ts'
import { runOf, viewAtClick } from '../../../sim/run/played-run.ts'
import { openRun, playStory } from '../../../sim/run/run.ts'
import { cuesOf, type Scenario } from '../../../sim/run/scenario.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'

const MINUTE = 60_000_000
/** In minutes. */
const DURATIONS = {
  decision: 5,
  restore: 10,
  commands: 10,
  vmStart: 2,
  appFailover: 8,
  appRestore: 60,
  backupAge: 43,
  backupInterval: 60,
}
/** What a person does to bring a service back on the other site. */
const REPAIRS = ['fail-over', 'restore-backup', 'promote', 'restore-quorum']
/** Its failover repairs nothing: the API never stops, and the caption quotes the replica's age. */
const WITHOUT_OUTAGE = ['replica-among-members']
/** This scenario restarts a VM off screen and sets its `boot`, so `vmStart` has no effect. */
const WITH_FIXED_START = ['isolated-site']

async function loadWith(changes: Partial<typeof DURATIONS>) {
  const root = mkdtempSync(join(tmpdir(), 'deck-durations-'))
  try {
    for (const folder of ['scenarios', 'public/reglages'])
      cpSync(join(PROJECT_ROOT, folder), join(root, folder), { recursive: true })
    const durations = Object.entries({ ...DURATIONS, ...changes })
    writeFileSync(join(root, 'scenarios/durees.yaml'), durations.map(([name, min]) => `${name}: ${min}min\n`).join(''))
    return await loadCatalogue({ root })
  } finally {
    rmSync(root, { recursive: true })
  }
}

/** In minutes: from the last loss of a site to the first repair, and the longest outage of a VM. */
async function measure(scenario: Scenario) {
  const run = openRun(await loadWorld(scenario.world), scenario)
  const events = eventsOf(run, playStory(run)) as { event: string; rto?: number }[]
  const repair = run.actions.find(({ action }) => REPAIRS.includes(action.type))
  const loss = run.actions.findLast(({ action, at }) => action.type === 'lose-site' && at <= (repair?.at ?? 0))
  const outages = events.flatMap(({ event, rto }) => (event === 'recovered' && rto ? [(rto * 1_000) / MINUTE] : []))
  return {
    wait: repair && loss && (repair.at - loss.at) / MINUTE,
    // The fleet world has no VM.
    outage: scenario.world !== 'fleet' && outages.length > 0 ? Math.max(...outages) : undefined,
  }
}

/** What runs and who is served at each cue, in the story and in its choices. Only the platform has VMs to wait for. */
async function situationsOf(scenario: Scenario): Promise<string[]> {
  if (!scenario.world.startsWith('platform')) return []
  const choices = (scenario.choices ?? []).filter(choice => choice.story)
  const situations: string[] = []
  for (const story of [scenario, ...choices.map(({ name }) => withChoice(scenario, name))]) {
    const run = await runOf(story)
    for (const click of cuesOf(story).keys()) {
      const { vms, controlPlane, service } = viewAtClick(run, click) as PlatformView
      const machines = vms.filter(({ role }) => role !== 'app').map(({ name, status }) => `${name} ${status}`)
      situations.push(
        `${scenario.id} ${click}: ${machines.join(', ')}, API ${controlPlane.answers}, ${service?.served} served`,
      )
    }
  }
  return situations
}

const before = await loadWith({})
const after = await loadWith({ decision: DURATIONS.decision + 3, vmStart: DURATIONS.vmStart + 4 })

it('every scenario still plays to its end with other durations', () => {
  expect([...before.errors, ...after.errors]).toEqual([])
})

it('a slower decision delays every manual repair, and a slower start every VM’s return', async () => {
  const delays: Record<string, number> = {}
  const expected: Record<string, number> = {}
  for (const scenario of before.scenarios) {
    if (!/^(?:platform|fleet)/.test(scenario.world) || WITHOUT_OUTAGE.includes(scenario.id)) continue
    const [old, slower] = [await measure(scenario), await measure(after.scenarios.find(s => s.id === scenario.id)!)]
    const decisionDelay = old.wait === undefined ? 0 : 3
    for (const [figure, delay] of [
      ['wait', decisionDelay],
      ['outage', decisionDelay + (WITH_FIXED_START.includes(scenario.id) ? 0 : 4)],
    ] as const) {
      if (old[figure] === undefined) continue
      delays[`${scenario.id} ${figure}`] = Math.round(slower[figure]! - old[figure])
      expected[`${scenario.id} ${figure}`] = delay
    }
  }
  expect(Object.keys(delays)).not.toEqual([])
  expect(delays).toEqual(expected)
})

const SLOWER = { decision: 15, restore: 20, commands: 20, vmStart: 5, appFailover: 15, appRestore: 480, backupAge: 50 }
const FASTER = { decision: 2, restore: 3, commands: 2, vmStart: 0.5, appFailover: 2, appRestore: 30, backupAge: 10 }
/** The stated results that add up these durations, and so must change with them. */
const MEASURES_OF_DURATIONS: Record<string, string> = {
  'active-passive-backup-copy': 'recoveries.0.rto',
  'active-passive-mirror-copy': 'recoveries.0.rto',
  'two-one-failover': 'controlPlane.downtime',
  'two-clusters-failover': 'data.rto',
}

// A step that waits a fixed time for something that takes one of these durations acts too soon, or too late.
it.each([SLOWER, FASTER])('every cue shows the same situation, and its stated results hold, with %j', async changes => {
  const { scenarios, errors } = await loadWith(changes)
  expect(errors).toEqual([])
  for (const scenario of scenarios) {
    const usual = before.scenarios.find(({ id }) => id === scenario.id)!
    if (JSON.stringify(scenario) === JSON.stringify(usual)) continue
    expect.soft(await situationsOf(scenario)).toEqual(await situationsOf(usual))
    const results = await findWrongResults(scenario)
    const measure = MEASURES_OF_DURATIONS[scenario.id]
    expect.soft(results, scenario.id).toEqual(measure ? [expect.stringContaining(measure)] : [])
  }
})
