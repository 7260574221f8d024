/**
 * Samples simulated leader failovers, to compare them with those measured on a real etcd under the same conditions:
 * three members on one machine, default timings, and an idle leader killed at a random time.
 */
import { readFields } from '../../../kernel/event-table.ts'
import { randomInt, streamOf } from '../../../kernel/random.ts'
import { rowAt } from '../../../kernel/trace.ts'
import { createEngine, runUntil, stepEngine, type Engine } from '../../../kernel/world.ts'
import { Role } from '../../../raft/index.ts'
import type { EtcdDescription } from '../description.ts'
import { Code, EVENTS } from '../events/index.ts'
import type { EtcdState, Member } from '../state.ts'
import { etcd } from '../world.ts'
import type { FailoverSample } from './recorded-failovers.ts'

/** Approximates the recording machine: links of 0.3–0.5 ms, syncs of 1–2 ms. */
function describeCluster(preVote: boolean): EtcdDescription {
  return {
    sites: [{ name: 'A' }],
    links: [{ between: ['A', 'A'], latency: 300, jitter: 200 }],
    members: ['m1', 'm2', 'm3'].map(name => ({ name, site: 'A' })),
    clients: [],
    settings: { preVote, fsync: 1_000, fsyncJitter: 1_000 },
  }
}

const WARM_UP_US = 5_000_000
const KILL_WINDOW_US = 1_000_000
/** No failover takes this long; one that does is an error, not a sample. */
const TIMEOUT_US = 60_000_000

export function sampleFailover(seed: number, preVote: boolean): FailoverSample {
  const engine: Engine<EtcdState> = createEngine(etcd, describeCluster(preVote), { seed })
  runUntil(engine, WARM_UP_US + randomInt(streamOf(engine.kernel.random, 'failover/kill'), KILL_WINDOW_US))
  const { kernel, state } = engine
  while (!leaderOf(state)) stepOrThrow(engine)
  const killedAtUs = kernel.now
  etcd.act(state, kernel, { type: 'crash', member: (leaderOf(state) as Member).name })
  // Count campaigns from the role changes in the event trace. With pre-vote, a campaign starts as pre-candidate.
  const campaignRole = preVote ? Role.PreCandidate : Role.Candidate
  let firstCampaignUs = -1
  let campaigns = 0
  while (!leaderOf(state)) {
    const firstNewRow = kernel.trace.count
    stepOrThrow(engine)
    for (let rowIndex = firstNewRow; rowIndex < kernel.trace.count; rowIndex++) {
      const { code, fields } = rowAt(kernel.trace, rowIndex)
      if (code !== Code.RoleChanged || readFields(EVENTS['role-changed'], fields).to !== campaignRole) continue
      campaigns++
      if (firstCampaignUs < 0) firstCampaignUs = kernel.now
    }
  }
  return {
    firstCampaignMs: (firstCampaignUs - killedAtUs) / 1_000,
    electedMs: (kernel.now - killedAtUs) / 1_000,
    campaigns,
  }
}

const leaderOf = (state: EtcdState) => state.members.find(m => m.node?.role === Role.Leader)

function stepOrThrow(engine: Engine): void {
  if (!stepEngine(engine, TIMEOUT_US))
    throw new Error(`invariant failover/ends: no leader within ${TIMEOUT_US / 1e6} s`)
}
