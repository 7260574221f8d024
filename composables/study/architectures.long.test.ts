/**
 * Loses site A under six architectures and checks the figures in `architectures.json`, which the comparison table
 * shows. They are stored because simulating an hour of Raft is too slow for a slide. UPDATE_GOLDEN=1 rewrites them.
 */
import { writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { twoClusters } from '../../sim/catalogue/fleet/sites.ts'
import { eachZoneLost, twoOneFailover } from '../../sim/catalogue/platform-etcd/conclusion.ts'
import { controlPlanesOn, sitesWithHosts } from '../../sim/catalogue/platform-etcd/layouts.ts'
import { frameAt, openRun, playStory } from '../../sim/run/run.ts'
import type { Scenario, Step } from '../../sim/run/scenario.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import type { FleetView } from '../../sim/worlds/fleet/view.ts'
import { DEFAULT_BOOT_DURATION } from '../../sim/worlds/platform/description.ts'
import type { PlatformView } from '../../sim/worlds/platform/view.ts'
import stored from './architectures.json' with { type: 'json' }

const MINUTE = 60_000_000
/** Durations that the runs take as given, µs. They are those of `mono-cp-local`, rounded to the minute. */
const assumed = { decision: 5 * MINUTE, restore: 10 * MINUTE, boot: DEFAULT_BOOT_DURATION, backupAge: 43 * MINUTE }

/** A scenario step: site A is lost `delay` µs after the previous step. A `cue` step only marks where the run ends. */
const loseA = (delay: number): Step => ({ act: { type: 'lose-site', site: 'A' }, plus: delay })

/** Plays the steps and returns the final state. `manual` is true if an operator had to act after the site loss. */
async function play<View>(scenario: Pick<Scenario, 'world' | 'seed' | 'description'>, story: Step[]) {
  const run = openRun(await loadWorld(scenario.world), { ...scenario, id: 'comparison', title: 'Comparaison', story })
  return { view: frameAt<View>(run, playStory(run)).view, manual: run.actions.length > 1 }
}

async function measureCluster(scenario: Parameters<typeof play>[0], steps: Step[]) {
  const { view, manual } = await play<PlatformView>(scenario, [...steps, { cue: 'Fin.', event: 'api-restored' }])
  // `answers`: the Kubernetes API is up.
  expect(view.controlPlane.answers).toBe(true)
  return {
    downtime: view.controlPlane.downtime,
    lost: Math.max(0, ...view.recoveries.map(({ rpo }) => rpo)),
    manual,
    // Whether the figures depend on the assumed durations.
    assumed: view.recoveries.length > 0,
  }
}

/** The operator stops any surviving control plane, then restores them all on B from the same backup. */
function measureRestore(sites: string[]) {
  const vms = controlPlanesOn(sites, 'local')
  const topology = sitesWithHosts('A', 'B')
  const description = {
    ...topology,
    hosts: [...topology.hosts, { name: 'spare', site: 'B' }],
    vms,
    storage: { backup: { first: MINUTE, every: 60 * MINUTE, to: 'B', restore: assumed.restore } },
  }
  return measureCluster({ world: 'platform-etcd', seed: 2, description }, [
    loseA(MINUTE + assumed.backupAge),
    { act: { type: 'lose-host', host: 'esx-b' }, plus: assumed.decision },
    ...vms.map(({ name }) => ({ act: { type: 'restore-backup', vm: name } })),
  ])
}

/** B's own API never stops, so the figures are those of the database that is copied from A. */
async function measureTwoClusters() {
  const { view, manual } = await play<FleetView>({ world: 'fleet', seed: 1, description: twoClusters }, [
    loseA(30_700_000),
    { act: { type: 'promote', site: 'B' }, plus: assumed.decision },
    // `plus`: µs to wait after the step's event, or else after the previous step.
    { cue: 'Fin.', plus: 10_000_000 },
  ])
  // `decides`: the cluster has quorum.
  expect(view.clusters.find(({ name }) => name === 'B')).toMatchObject({ decides: true, restored: false })
  return { downtime: view.data.rto, lost: view.data.rpo, manual, assumed: true }
}

it('stores the downtime and data loss that the runs give', { timeout: 300_000 }, async () => {
  const results = {
    single: await measureRestore(['A']),
    threeZero: await measureRestore(['A', 'A', 'A']),
    twoOne: await measureRestore(['A', 'A', 'B']),
    vmFailover: await measureCluster(twoOneFailover, [loseA(MINUTE / 2)]),
    thirdZone: await measureCluster(eachZoneLost, [loseA(MINUTE / 2)]),
    twoClusters: await measureTwoClusters(),
  }
  if (process.env.UPDATE_GOLDEN)
    writeFileSync(new URL('architectures.json', import.meta.url), `${JSON.stringify({ assumed, results }, null, 2)}\n`)
  else expect({ assumed, results }).toEqual(stored)
})
