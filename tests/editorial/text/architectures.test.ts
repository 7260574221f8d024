/**
 * What each architecture should do in each failure. The answers come from the sources below, not from the simulator,
 * and are model-labelled. They assume the durations of `scenarios/durees.yaml`.
 *
 * - Quorum: etcd, “Failure modes”. A lost worker leaves the endpoints after 50 s: Kubernetes, “Nodes”.
 * - Who keeps the storage: VMware, “Introduction to vSAN Stretched Clusters”. Workers and volumes on it: “Deploy
 *   Kubernetes and Persistent Volumes on a vSAN Stretched Cluster”.
 * - Failover and its delay, isolated primary, synchronous replication: CloudNativePG 1.30, failover.md, issue 11280.
 * - An isolated site keeps the VIP: kubeadm's ha-considerations.md (`weight -2`), and keepalived.conf(5).
 * - A load balancer needs its checks to notice a cut link: HAProxy's `inter` and `fall`, in the same guide.
 * - Requests stay in their zone: KEP-3015.
 */
import { describe, expect, it } from 'vitest'
import { worstOf } from '../../../sim/architecture/harm.ts'
import { architectures } from '../../../sim/catalogue/architectures.ts'
import { requireScenarios } from '../../../sim/catalogue/files.ts'
import type { Failure, Outcome } from '../../../sim/catalogue/outcomes.ts'
import { platformEtcd } from '../../../sim/worlds/platform-etcd/world.ts'
import type { PlatformAction } from '../../../sim/worlds/platform/actions.ts'
import type { PlatformDescription } from '../../../sim/worlds/platform/description.ts'
import { startWorld } from '../../support/sim/platform/helpers.ts'
import { sampleForSuite } from '../../support/amount.ts'

const MINUTE = 60_000_000

/** How long the API, then the shop, is disturbed; what etcd or the database loses. */
const EXPECTED: Record<string, Partial<Record<Failure, string>>> = {
  // The API stays on A. Half of the shop's requests fail until B's nodes are NotReady.
  single: {
    lostA: 'person person etcd+lag',
    lostB: 'none short none',
    linkCut: 'none short none',
    isolatedA: 'none short none',
  },
  threeZero: {
    lostA: 'person person etcd+lag',
    lostB: 'none short none',
    linkCut: 'none short none',
    isolatedA: 'none short none',
  },
  // Dead or behind the cut, cp3 also delays the requests that the load balancer still sends to it.
  twoOne: {
    lostA: 'person person lag',
    lostB: 'short short none',
    linkCut: 'short short none',
    isolatedA: 'short short none',
  },
  vmFailover: {
    lostA: 'minutes minutes lag',
    lostB: 'short short none',
    lostC: 'none none none',
    // cp3 is stopped, and restarts on A.
    linkCut: 'short short none',
    // The control planes go to B, but A's workers run on, with the old primary and the VIP.
    isolatedA: 'minutes person writes',
  },
  vmFailoverConditions: {
    lostA: 'minutes minutes none',
    lostB: 'short none none',
    lostC: 'none none none',
    linkCut: 'short none none',
    isolatedA: 'minutes minutes none',
  },
  thirdZone: {
    lostA: 'short short lag',
    lostB: 'short short none',
    lostC: 'short none none',
    // Every worker stays Ready through C, so B's pod stays in the endpoints.
    linkCut: 'short person none',
    isolatedA: 'short person writes',
  },
  thirdZoneConditions: {
    lostA: 'short short none',
    lostB: 'short none none',
    lostC: 'short none none',
    linkCut: 'short none none',
    isolatedA: 'short short none',
  },
  // A holds the primary and the customers, and needs nothing from the other sites.
  twoClusters: {
    lostA: 'none person lag',
    lostB: 'none none none',
    linkCut: 'none none none',
    isolatedA: 'none none none',
  },
}

function summarize({ api, shop, lost, databaseLoss, manual }: Outcome): string {
  const span = (time: number | null) => {
    if (time === null || (manual && time > architectures.assumed.decision)) return 'person'
    return time === 0 ? 'none' : time <= 2 * MINUTE ? 'short' : 'minutes'
  }
  return `${span(api)} ${span(shop)} ${lost > 0 ? 'etcd+' : ''}${databaseLoss}`
}

describe.each(Object.entries(EXPECTED))('%s', (name, expected) => {
  it('takes each failure as its sources say', () => {
    const outcomes = Object.entries(architectures.results[name])
    expect(Object.fromEntries(outcomes.map(([failure, outcome]) => [failure, summarize(outcome)]))).toEqual(expected)
  })
})

it('may lose purchases to a cut link on three zones, as the real operator did, unless it has its settings', () => {
  const mayLose = Object.keys(EXPECTED).filter(
    name => worstOf(architectures.results[name].linkCut!).databaseLoss !== 'none',
  )
  expect(mayLose).toEqual(['thirdZone'])
})

it.each(['lostB', 'linkCut'] as const)(
  'may stop sales for about a minute on three zones with its settings, in %s',
  failure => {
    const worst = worstOf(architectures.results.thirdZoneConditions[failure]!)
    expect(worst).toMatchObject({ manual: false, databaseLoss: 'none' })
    expect(worst.shop! / MINUTE).toBeCloseTo(1, 0)
  },
)

const REPAIRS = { 'lose-site': 'restore-site', 'cut': 'heal' } as const
const cut = (from: string, to: string) => ({ type: 'cut', from, to }) as const
const FAILURES = [
  ...['A', 'B', 'C'].map(site => [{ type: 'lose-site', site } as const]),
  ...[[cut('A', 'B')], [cut('A', 'C')], [cut('B', 'C')]],
  ...[
    [cut('A', 'B'), cut('A', 'C')],
    [cut('B', 'A'), cut('B', 'C')],
  ],
]
const withConditions = (await requireScenarios('comparaison')).filter(({ id }) => id.endsWith('-conditions'))

// After a first failure, the primary, the leaders and the VMs are no longer where the table has them.
describe.each(withConditions)('$id', ({ id, description, seed }) => {
  const pairs = FAILURES.flatMap(first => FAILURES.map(second => [first, second]))
  it.each(sampleForSuite(pairs, 1))('recovers from %j, then once that is repaired from %j', (first, second) => {
    const clients = [{ name: 'kubectl', site: 'A' }]
    const run = startWorld(platformEtcd, { ...(description as PlatformDescription), clients }, seed)
    for (const fault of first) run.at(30, fault)
    for (const fault of first) run.at(510, { ...fault, type: REPAIRS[fault.type] } as PlatformAction)
    // After a repair, public/reglages/boutique.yaml says to roll these out again.
    for (const { name, topologySpreadConstraints } of (description as PlatformDescription).workloads!)
      if (topologySpreadConstraints) run.at(900, { type: 'kubectl', client: 'kubectl', verb: 'deploy', workload: name })
    for (const fault of second) run.at(1_110, fault)
    run.at(1_590)
    // Pods that had stayed on one side would have to be evicted first, which takes seven minutes.
    const outages = run.events('service-restored').filter(({ at }) => at > 1_110)
    for (const { down } of outages) expect(Number(down) * 1_000).toBeLessThan((id.startsWith('vm') ? 4 : 2) * MINUTE)
    expect(run.view()).toMatchObject({ controlPlane: { answers: true }, service: { failed: 0, lost: 0 } })
  })
})

// The API survives these failures, so the operator's delay must cover the whole restart of the VM.
it.each([{ type: 'lose-site', site: 'B' } as const, cut('A', 'B')])('waits for a primary on B after %j', fault => {
  const { description, seed } = withConditions.find(({ id }) => id.startsWith('vm'))!
  const { workloads, database } = description as PlatformDescription
  const moved = workloads!.map(each => (each.name === database!.workload ? { ...each, on: ['n2', 'n1'] } : each))
  const promotesWith = (failoverDelay?: number) => {
    const changes = { workloads: moved, database: { ...database!, failoverDelay } }
    const run = startWorld(platformEtcd, { ...(description as PlatformDescription), ...changes }, seed)
    run.at(30, fault)
    run.at(330)
    return run.events('primary-changed').some(({ at }) => at > 30)
  }
  expect(promotesWith(database!.failoverDelay)).toBe(false)
  expect(promotesWith(MINUTE)).toBe(true)
})
