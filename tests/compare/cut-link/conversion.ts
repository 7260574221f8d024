/** Follows a database file's steps for a database that already exists, while the shop sells. */
import { waitFor } from '../wait.ts'
import type { Bench } from './bench.ts'
import { readInstances, readPrimary, readVolumes } from './database.ts'
import { patchesOf } from './existing.ts'
import { since, type Observer } from './observer.ts'
import type { Conversion } from './outcome.ts'
import type { Settings } from './settings.ts'
import { measureInterruption, placePrimary } from './switchover.ts'

const HEALTHY = 'Cluster in healthy state'
/** The operator may still report the previous spec as healthy, so it must do so for this long. */
const SETTLED_MS = 15_000

export async function convertDatabase(bench: Bench, observer: Observer, settings: Settings): Promise<Conversion> {
  await observer.waitForHealthyShop()
  const instances = await readInstances(bench)
  const volumesBefore = await readVolumes(bench)
  const switchover = await placePrimary(bench, observer, settings)
  await waitUntilSettled(bench)

  const primary = await readPrimary(bench)
  const start = Date.now()
  for (const spec of patchesOf(settings.database)) {
    await bench.kubectl('patch cluster base --type merge -p "$(cat)"', { spec })
    await waitUntilSettled(bench)
  }
  const restart = await measureInterruption(bench, observer, start)
  const { firstFailure } = observer.summarize(since(start)).requests.buyVip
  const volumesAfter = await readVolumes(bench)
  const deletedVolumes = Object.keys(volumesBefore).filter(name => volumesAfter[name] !== volumesBefore[name])
  const keepsPrimary = (await readPrimary(bench)).pod === primary.pod
  return { instances, keepsPrimary, switchover, restart: { firstFailure, ...restart }, deletedVolumes }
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

function waitUntilSettled(bench: Bench): Promise<void> {
  let lastBusyAt = Date.now()
  return waitFor('the operator to finish', async () => {
    if ((await bench.kubectl('get cluster base -o jsonpath={.status.phase}')) !== HEALTHY) lastBusyAt = Date.now()
    return Date.now() - lastBusyAt > SETTLED_MS
  })
}
