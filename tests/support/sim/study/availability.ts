/**
 * Monte Carlo estimate of the availability of a layout. Each sample fails sites independently at random, lets a
 * simulated cluster elect a leader, and attempts a write. This cross-checks the formula in `layout.ts`.
 */
import { runUntil } from '../../../../sim/kernel/world.ts'
import { createRandom, happens, streamOf } from '../../../../sim/kernel/random.ts'
import type { EtcdDescription } from '../../../../sim/worlds/etcd/description.ts'
import { Outcome } from '../../../../sim/worlds/etcd/state.ts'
import { etcd } from '../../../../sim/worlds/etcd/world.ts'
import { sitesInMask, memberCountOf, type Layout } from '../../../../sim/study/layout.ts'
import { startCluster } from '../../../../sim/study/measurement.ts'

export interface AvailabilityEstimate {
  readonly samples: number
  readonly successes: number
}

/** Time allowed for the first election, for the failover and for the write, µs. */
const STARTUP_TIME = 6_000_000
const FAILOVER_TIME = 20_000_000
const WRITE_TIME = 6_000_000

/** Whether a write succeeds after the cluster has had time to recover from losing the sites at these indexes. */
export function acceptsWritesWithout(layout: Layout, lostSites: readonly number[], seed: number): boolean {
  if (memberCountOf(layout) === 0) return false
  const engine = startCluster(descriptionOf(layout), seed, STARTUP_TIME)
  const { state, kernel } = engine
  // A site without members has nothing to lose.
  for (const siteIndex of lostSites.filter(site => layout[site] > 0))
    etcd.act(state, kernel, { type: 'lose-site', site: siteName(siteIndex) })
  runUntil(engine, STARTUP_TIME + FAILOVER_TIME)
  etcd.act(state, kernel, { type: 'write', client: 'c1', key: 'x', value: '1' })
  runUntil(engine, STARTUP_TIME + FAILOVER_TIME + WRITE_TIME)
  return state.requests[state.requests.length - 1].outcome === Outcome.Ok
}

/** In each sample, a site is up with probability `siteAvailability`. Each set of lost sites is simulated only once. */
export function sampleAvailability(
  layout: Layout,
  siteAvailability: number,
  samples: number,
  seed: number,
): AvailabilityEstimate {
  const isAcceptedByLostMask = new Map<number, boolean>()
  const stream = streamOf(createRandom(seed), 'instants')
  let successes = 0
  for (let i = 0; i < samples; i++) {
    let lostMask = 0
    for (let siteIndex = 0; siteIndex < layout.length; siteIndex++)
      if (!happens(stream, siteAvailability)) lostMask |= 1 << siteIndex
    if (!isAcceptedByLostMask.has(lostMask))
      isAcceptedByLostMask.set(lostMask, acceptsWritesWithout(layout, sitesInMask(lostMask, layout.length), seed))
    if (isAcceptedByLostMask.get(lostMask)) successes++
  }
  return { samples, successes }
}

const siteName = (siteIndex: number) => 'ABCDEFGHIJ'[siteIndex]

/** The client is on a separate site that never fails, and knows every member. */
function descriptionOf(layout: Layout): EtcdDescription {
  const memberSites = layout.flatMap((count, siteIndex) => Array<string>(count).fill(siteName(siteIndex)))
  const members = memberSites.map((site, i) => ({ name: `m${i + 1}`, site }))
  return {
    sites: [...layout.map((_, siteIndex) => ({ name: siteName(siteIndex) })), { name: 'clients' }],
    links: [],
    members,
    clients: [{ name: 'c1', site: 'clients', endpoints: members.map(m => m.name) }],
  }
}
