/**
 * Runs that must be identical in every JavaScript engine: the built-in scenarios, one with user actions, and one on a
 * lossy network. Both Node and browsers load this file.
 */
import { scenarios } from '../../support/scenarios.ts'
import { digestOf } from '../../../sim/run/digest.ts'
import { frameAt, openRun, playStory, type Run, type TimedAction } from '../../../sim/run/run.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import { runHash } from '../../support/sim/run-hash.ts'

export { playAll, RATES, SEED_COUNT as SEEDS } from './frame-rates.ts'

interface Fingerprint {
  readonly traceHash: string
  readonly eventCount: number
  /** Simulated times of the scenario's captions, µs. */
  readonly cueTimes: readonly number[]
  /** A digest is the hash of the state shown at one time (a frame). */
  readonly lastFrameDigest: string
  /** Taken after seeking back to the first caption. */
  readonly firstCueDigest: string
}

const actionAt = (atMs: number, action: TimedAction['action']): TimedAction => ({
  at: atMs * 1000,
  id: `a${atMs}`,
  action,
})

/** Applied to `two-sites-cut`. */
export const userActions: readonly TimedAction[] = [
  actionAt(1_340, { type: 'write', client: 'c1', key: 'y', value: '1' }),
  actionAt(1_343, { type: 'cut', from: 'A', to: 'B' }),
  actionAt(2_500, { type: 'write', client: 'c2', key: 'y', value: '2' }),
  actionAt(4_800, { type: 'pause', member: 'm2' }),
  actionAt(5_001, { type: 'heal', from: 'A', to: 'B' }),
  actionAt(8_000, { type: 'resume', member: 'm2' }),
  actionAt(8_010, { type: 'crash', member: 'm1' }),
  actionAt(8_011, { type: 'write', client: 'c2', key: 'z', value: '3' }),
  actionAt(9_700, { type: 'restart', member: 'm1' }),
]

const memberNames = ['m1', 'm2', 'm3', 'm4', 'm5']
const badNetwork: Scenario = {
  id: 'bad-network',
  title: 'Un mauvais réseau',
  world: 'etcd',
  seed: 20_261_120,
  tail: 0,
  description: {
    sites: [{ name: 'A' }, { name: 'B' }],
    links: [
      { between: ['A', 'A'], latency: 300, jitter: 900, loss: 0.01 },
      { between: ['A', 'B'], latency: 2_500, jitter: 20_000, loss: 0.05 },
      { between: ['B', 'B'], latency: 300, jitter: 900, loss: 0.01 },
    ],
    members: memberNames.map((name, i) => ({ name, site: i < 3 ? 'A' : 'B' })),
    clients: [{ name: 'c1', site: 'B', endpoints: memberNames, every: 50_000, from: 2_000_000 }],
  },
  story: [
    { cue: 'Le trafic est établi.', plus: 3_000_000 },
    { act: { type: 'lose-site', site: 'B' }, plus: 17_000_000 },
    { act: { type: 'restart', member: 'm5' }, plus: 10_000_000 },
    { cue: 'Une minute est passée.', plus: 30_000_000 },
  ],
}

export async function openRuns(): Promise<Record<string, Run>> {
  const etcd = await loadWorld('etcd')
  const runs: Record<string, Run> = {}
  for (const s of scenarios) runs[s.id] = openRun(await loadWorld(s.world), s)
  const twoSitesCut = scenarios.find(s => s.id === 'two-sites-cut')!
  return {
    ...runs,
    'two-sites-cut, acted in': openRun(etcd, twoSitesCut, userActions),
    'bad-network': openRun(etcd, badNetwork),
  }
}

export function fingerprint(run: Run): Fingerprint {
  const lastFrameDigest = digestOf(frameAt(run, playStory(run)))
  return {
    traceHash: runHash(run),
    eventCount: run.recorder.kernel.trace.count,
    cueTimes: run.cues.map(c => c.at),
    lastFrameDigest,
    firstCueDigest: digestOf(frameAt(run, run.cues[0].at)),
  }
}

export async function fingerprints(): Promise<Record<string, Fingerprint>> {
  return Object.fromEntries(Object.entries(await openRuns()).map(([name, run]) => [name, fingerprint(run)]))
}
