/** Follows a database file's steps for a database that already exists, while the shop sells. */
import assert from 'node:assert/strict'
import { waitFor } from '../wait.ts'
import type { Bench } from './bench.ts'
import { addVolumes, readInstances, readPrimary, readVolumes } from './database.ts'
import { patchesOf } from './existing.ts'
import type { Observer } from './observer.ts'
import type { Conversion } from './outcome.ts'
import { findMissingLines, printedCheckOf } from './printed-check.ts'
import { databaseSpecOf, settingsOf, type Settings, type Variant } from './settings.ts'
import { measureInterruption, placePrimary } from './switchover.ts'

const HEALTHY = 'Cluster in healthy state'
/** The operator may still report the previous spec as healthy, so it must do so for this long. */
const SETTLED_MS = 15_000

type Steps = Pick<Conversion, 'keepsPrimary' | 'switchover' | 'restart'>

export async function convertDatabase(bench: Bench, observer: Observer, variant: Variant): Promise<Conversion> {
  await observer.waitForHealthyShop()
  const instances = await readInstances(bench)
  const volumesBefore = await readVolumes(bench)
  const followSteps = variant === 'files' ? followThreeZoneSteps : followTwoSiteSteps
  const settings = settingsOf(variant)
  const before = await runPrintedCheck(bench, settings)
  const steps = await followSteps(bench, observer, settings)
  const after = await runPrintedCheck(bench, settings)
  const volumesAfter = await readVolumes(bench)
  const deletedVolumes = Object.keys(volumesBefore).filter(name => volumesAfter[name] !== volumesBefore[name])
  return { instances, ...steps, deletedVolumes, missingLines: { before, after } }
}

/** Leaves the database as a failover would: its primary is its last instance. */
export async function promoteLastInstance(bench: Bench): Promise<void> {
  const last = Object.keys(await readInstances(bench))
    .sort()
    .at(-1)
  await waitUntilSettled(bench)
  await bench.hosts.lb.run(`kubectl cnpg promote base ${last}`)
  await waitFor(`${last} to be the primary`, async () => (await readPrimary(bench)).pod === last)
  await waitUntilSettled(bench)
}

async function runPrintedCheck(bench: Bench, { database }: Settings): Promise<string[]> {
  const check = printedCheckOf(database)
  return findMissingLines(check, await bench.hosts.lb.run(check.command))
}

async function followTwoSiteSteps(bench: Bench, observer: Observer, settings: Settings): Promise<Steps> {
  const switchover = await placePrimary(bench, observer, settings)
  await waitUntilSettled(bench)
  const changes = await measureChanges(bench, observer, () => applyPatches(bench, patchesOf(settings.database)))
  return { switchover, ...changes }
}

async function followThreeZoneSteps(bench: Bench, observer: Observer, settings: Settings): Promise<Steps> {
  const patches = patchesOf(settings.database)
  const { storage } = databaseSpecOf(settings)
  // Each site has a free volume, so that only the scheduler decides where the new instance goes.
  await addVolumes(bench, ['a2', 'b2', 'c1'], storage)
  const changes = await measureChanges(bench, observer, async () => {
    await applyPatches(bench, patches.slice(0, -1))
    const sites = Object.values(await readInstances(bench)).sort()
    assert.deepEqual(sites, bench.layout.sites, 'The last group needs exactly one instance per zone.')
    await applyPatches(bench, patches.slice(-1))
  })
  const switchover = await placePrimary(bench, observer, settings)
  await waitUntilSettled(bench)
  return { switchover, ...changes }
}

async function measureChanges(bench: Bench, observer: Observer, change: () => Promise<void>) {
  const primary = await readPrimary(bench)
  const start = Date.now()
  await change()
  const restart = await measureInterruption(bench, observer, start)
  const outages = observer.listOutages(start)
  return { keepsPrimary: (await readPrimary(bench)).pod === primary.pod, restart: { outages, ...restart } }
}

async function applyPatches(bench: Bench, patches: readonly object[]): Promise<void> {
  for (const spec of patches) {
    await bench.kubectl('patch cluster base --type merge -p "$(cat)"', { spec })
    await waitUntilSettled(bench)
  }
}

function waitUntilSettled(bench: Bench): Promise<void> {
  let lastBusyAt = Date.now()
  return waitFor('the operator to finish', async () => {
    if ((await bench.kubectl('get cluster base -o jsonpath={.status.phase}')) !== HEALTHY) lastBusyAt = Date.now()
    return Date.now() - lastBusyAt > SETTLED_MS
  })
}
