/**
 * Measures etcd's write and failover times by simulation, in ms. The default cluster has two members on A and one on B.
 */
import { describe, expect, it } from 'vitest'
import { descriptionOf } from '../../tests/support/cluster.ts'
import type { EtcdDescription } from '../worlds/etcd/description.ts'
import { measureTimings, type Timings } from './timings.ts'
import { tuningFor } from './tuning.ts'
import { measureWitness } from './witness.ts'

const [SITE_A, SITE_B] = [0, 1]
const writeMs = ({ writes }: Timings, leaderSite: number) => writes[leaderSite].ms!
const defaults = { rtt: 5, fsync: 1, heartbeat: 100, election: 1_000, cluster: descriptionOf('AAB') }

describe('network and disk latency', () => {
  it('a write pays the inter-site RTT only if the leader’s site has no majority', () => {
    const [close, far] = [measureTimings({ ...defaults, rtt: 1 }), measureTimings({ ...defaults, rtt: 50 })]
    expect(writeMs(far, SITE_A) - writeMs(close, SITE_A)).toBeLessThan(2)
    expect(writeMs(far, SITE_B) - writeMs(close, SITE_B)).toBeGreaterThan(48)
    expect(writeMs(far, SITE_B) - writeMs(close, SITE_B)).toBeLessThan(56)
  })

  it('every write pays at least one disk sync', () => {
    const slow = measureTimings({ ...defaults, fsync: 50 })
    expect(writeMs(slow, SITE_A)).toBeGreaterThan(50)
    expect(writeMs(slow, SITE_B)).toBeGreaterThan(55)
  })

  it('leadership is stable within etcd’s tuning rule, and writes fail far outside it', () => {
    expect(measureTimings({ ...defaults, rtt: 100 }).spuriousElections).toBe(0)
    const outside = measureTimings({ ...defaults, rtt: 400, fsync: 1, heartbeat: 50, election: 250 })
    expect(outside.writes[SITE_B].ms).toBeNull()
  })

  it('OpenShift’s slower profile, 500 and 2,500 ms, takes about 2.5 times as long to fail over', () => {
    const [standard, slower] = [
      measureTimings(defaults),
      measureTimings({ ...defaults, heartbeat: 500, election: 2_500 }),
    ]
    expect(slower.failover! / standard.failover!).toBeGreaterThan(1.8)
    expect(slower.failover! / standard.failover!).toBeLessThan(3.2)
  })
})

describe('a custom cluster', () => {
  const cluster = (letters: string): EtcdDescription => ({
    sites: [...new Set(letters)].map(name => ({ name })),
    links: [],
    clients: [],
    settings: { version: '3.6.11' },
    members: [...letters].map((site, i) => ({ name: `m${i + 1}`, site })),
  })

  it('pays the RTT from every site in a 2/2/1 layout', () => {
    const { writes, failover, spuriousElections } = measureTimings({ ...defaults, rtt: 20, cluster: cluster('AABBC') })
    expect(writes.map(w => w.site)).toEqual(['A', 'B', 'C'])
    for (const { ms } of writes) expect(ms! / 20).toBeGreaterThan(1)
    expect([failover !== null, spuriousElections]).toEqual([true, 0])
  })

  it('pays the third zone’s RTT when quorum depends on it', () => {
    const { withAllZones, withoutB } = measureWitness({
      rtt: 100,
      mainZonesRtt: 5,
      cluster: cluster('AABBC'),
    })
    expect(withoutB! / withAllZones!).toBeGreaterThan(5)
    expect(measureWitness({ rtt: 100, mainZonesRtt: 5, cluster: cluster('ABBBC') }).withoutB).toBeNull()
  })
})

it('recommends the timeouts of etcd’s tuning guide', () => {
  expect(tuningFor(10)).toEqual({ heartbeat: [5, 15], election: 100 })
  expect(tuningFor(100).election).toBe(1_000)
})
