/**
 * Generates a fuzz case from a seed, in the style of TigerBeetle's VOPR: a cluster, its faults (`fuzz-faults.ts`) and
 * its client load (`fuzz-load.ts`). Each seed enables its own subset of faults (swarm testing: Groce et al., 2012),
 * which reaches combinations that a uniform mix rarely would.
 */
import type { EtcdDescription, EtcdSettings } from '../description.ts'
import type { LinkDescription } from '../../../topology/description.ts'
import { createRandomChoices, type RandomChoices } from '../../../kernel/random-choices.ts'
import { randomClusterFaults, randomClientStops, randomMessageFaults } from './fuzz-faults.ts'
import { randomClientLoad } from './fuzz-load.ts'
import type { FuzzCaseOf } from '../../../kernel/fuzz.ts'
import type { EtcdAction } from '../actions.ts'
import type { Micros } from '../../../kernel/time.ts'

/** State, during recovery, of the members that are not needed for a majority; `cut` means isolated. */
export type MinorityState = 'healed' | 'down' | 'cut'

/** `until` is when the faults end and recovery begins. */
export interface FuzzCase extends FuzzCaseOf<EtcdDescription, EtcdAction> {
  readonly rest: MinorityState
}

const CLUSTER_SIZES = [1, 2, 3, 4, 5, 6, 7]
const SITES = ['A', 'B', 'C']

export function generateFuzzCase(seed: number, duration: Micros): FuzzCase {
  // Stream names are part of the seed: renaming them would invalidate the regression and mutant seeds.
  const random = createRandomChoices(seed, 'storm')
  const sites = SITES.slice(0, random.between(1, SITES.length))
  const initialMembers = Array.from({ length: random.pick(CLUSTER_SIZES) }, (_, i) => `m${i + 1}`)
  const spares = random.chance(0.4)
    ? Array.from({ length: random.between(1, 3) }, (_, i) => `m${initialMembers.length + i + 1}`)
    : []
  const members = [...initialMembers, ...spares]
  const maxClockDrift = random.pick([0, 0, 10_000, 100_000])
  const description: EtcdDescription = {
    sites: sites.map(name => ({ name })),
    links: randomLinks(random, sites),
    members: members.map((name, i) => ({
      name,
      site: sites[i % sites.length],
      drift: maxClockDrift === 0 ? 0 : random.between(-maxClockDrift, maxClockDrift),
      ...(i < initialMembers.length ? {} : { spare: true }),
    })),
    clients: ['c1', 'c2', 'c3'].map(name => ({
      name,
      site: random.pick(sites),
      endpoints: random.shuffle(members),
      deadline: random.pick([1_000_000, 5_000_000, 10_000_000]),
    })),
    settings: randomSettings(random),
  }
  const targets = {
    sites,
    initialMembers,
    spares,
    clients: description.clients.map(c => c.name),
    durationUs: duration,
  }
  const actions = [
    ...randomClusterFaults(createRandomChoices(seed, 'storm/faults'), targets),
    ...randomClientLoad(createRandomChoices(seed, 'storm/load'), targets),
    ...randomClientStops(createRandomChoices(seed, 'storm/clients'), targets),
    ...randomMessageFaults(createRandomChoices(seed, 'storm/messages'), targets),
  ]
  return {
    description,
    actions: actions.sort((a, b) => a.at - b.at),
    until: duration,
    rest: random.pick(['healed', 'down', 'cut']),
  }
}

function randomLinks(random: RandomChoices, sites: readonly string[]): readonly LinkDescription[] {
  const loss = random.pick([0, 0, 1, 5, 10, 20, 30]) / 100
  const duplicates = random.pick([0, 0, 0.05, 0.2])
  const reorders = random.pick([0, 0, 0.05, 0.3])
  const jitter = random.pick([0, 200, 5_000, 40_000])
  return sites.flatMap((site, i) =>
    sites.slice(i).map(otherSite => ({
      between: [site, otherSite] as const,
      latency: site === otherSite ? random.pick([50, 300, 1_000]) : random.pick([300, 2_500, 15_000, 50_000]),
      jitter,
      loss,
      duplicates,
      reorders,
    })),
  )
}

function randomSettings(random: RandomChoices): Partial<EtcdSettings> {
  const hasFrequentSnapshots = random.chance(0.6)
  return {
    version: random.pick(['3.4.23', '3.5.21', '3.5.30', '3.6.11', '3.7.0']),
    preVote: random.chance(0.5),
    fsync: random.pick([500, 1_000, 10_000]),
    fsyncJitter: random.pick([0, 1_000, 30_000]),
    maxLearners: random.pick([1, 2]),
    ...(hasFrequentSnapshots
      ? { snapshotCount: random.pick([10, 30, 100]), catchUpEntries: random.pick([0, 5, 30]) }
      : {}),
    ...(random.chance(0.05) ? { quota: random.pick([30_000, 40_000]) } : {}),
  }
}
