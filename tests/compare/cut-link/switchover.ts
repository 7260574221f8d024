/** A step of a database's file: read where the instances are, and promote one on the right site if need be. */
import { waitFor } from '../wait.ts'
import type { Bench } from './bench.ts'
import { readInstances, readPurchases } from './database.ts'
import { since, type Observer } from './observer.ts'
import type { Interruption } from './outcome.ts'
import type { Settings } from './settings.ts'

/** Returns null if the primary was already on the right site. */
export async function placePrimary(bench: Bench, observer: Observer, settings: Settings): Promise<Interruption | null> {
  const { lb } = bench.hosts
  const [statusCommand, promoteCommand] = settings.switchover.split('\n')
  const { primarySite } = bench.layout
  const instances = await readInstances(bench)
  if (Object.values(instances)[0] === primarySite) return null

  await observer.waitForHealthyShop()
  const successor = Object.keys(instances)
    .filter(pod => instances[pod] === primarySite)
    .sort()
    .at(-1)!
  // The status also asks a kubelet for the size of the volume, which a scripted one cannot give.
  const readStatus = () => lb.run(`${statusCommand} || true`)
  const hasCaughtUp = new RegExp(`^${successor} .* streaming `, 'm')
  await waitFor(`${successor} to catch up`, async () => hasCaughtUp.test(await readStatus()))
  const start = Date.now()
  await lb.run(promoteCommand.replace('INSTANCE', successor))
  await bench.waitForStatus('cluster base', 'currentPrimary', successor)
  return measureInterruption(bench, observer, start)
}

/** Waits for the shop, then reads what its customers have seen since `start`. */
export async function measureInterruption(bench: Bench, observer: Observer, start: number): Promise<Interruption> {
  await observer.waitForHealthyShop()
  const period = since(start)
  return {
    lastFailure: observer.summarize(period).requests.buyVip.lastFailure,
    lost: observer.countLost(await readPurchases(bench), period).buy.count,
  }
}
