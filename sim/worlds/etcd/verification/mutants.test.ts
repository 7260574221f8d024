/**
 * Injects deliberate bugs (mutants) into the simulated etcd, and expects the fuzzer or a targeted test to detect each.
 */
import { afterEach, describe, expect, it, vi } from 'vitest'
import { seedsForSuite } from '../../../../tests/support/amount.ts'
import { readFields } from '../../../kernel/event-table.ts'
import { rowAt } from '../../../kernel/trace.ts'
import { createEngine, runUntil } from '../../../kernel/world.ts'
import type * as node from '../../../raft/node.ts'
import type * as vote from '../../../raft/vote.ts'
import type { EtcdAction } from '../actions.ts'
import type { EtcdDescription } from '../description.ts'
import { EVENTS } from '../events/index.ts'
import { createRandomChoices } from '../../../kernel/random-choices.ts'
import { checkHistory } from './histories.ts'
import { recordedRequests } from './history-record.ts'
import { mutants } from '../../../../tests/support/sim/etcd/mutants.ts'
import { generateElectionCase } from '../../../../tests/support/sim/etcd/fuzz-elections.ts'
import { cluster } from '../../../../tests/support/sim/etcd/helpers.ts'
import { etcd } from './verification.ts'
import { withoutMessageFaults } from '../../../../tests/support/sim/etcd/without-message-faults.ts'

afterEach(() => {
  for (const module of [...mutants.map(mutant => mutant.module), '../../../raft/vote.ts', '../../../raft/node.ts'])
    vi.doUnmock(module)
  vi.resetModules()
})

/** Makes later imports of the module return the mutant. */
function installMutant(module: string, replace: (unmutated: never) => object): void {
  vi.resetModules()
  vi.doMock(module, async original => {
    const unmutated = await original<never>()
    return { ...(unmutated as object), ...replace(unmutated) }
  })
}

describe('fuzzing detects that', () => {
  it.each(mutants)(
    '$rule: $caughtBy, with seed $seed',
    async ({ module, replace, caughtBy, seed, needsElectionCase }) => {
      installMutant(module, replace)
      const { createCheckedRunner } = await import('../../../commands/fuzz.ts')
      const { fuzz, fuzzCaseOf } = await import('./fuzz.ts')
      // Keep only the expected invariant, so that no other fires first, and the recorder, which comes last.
      const { finding } = fuzz(
        seed,
        needsElectionCase ? generateElectionCase(seed) : withoutMessageFaults(fuzzCaseOf(seed, 60)),
        world =>
          createCheckedRunner({
            ...world,
            invariants: world.invariants.filter(({ id }, i, all) => id === caughtBy || i === all.length - 1),
          }),
      )
      expect(finding).toMatchObject({ seed, property: caughtBy })
      expect(finding?.sentence.length).toBeGreaterThan(10)
    },
  )

  it('the same seeds pass without the mutants', async () => {
    const { createCheckedRunner } = await import('../../../commands/fuzz.ts')
    const { fuzz, fuzzCaseOf } = await import('./fuzz.ts')
    for (const seed of new Set(mutants.filter(mutant => !mutant.needsElectionCase).map(mutant => mutant.seed)))
      expect(fuzz(seed, fuzzCaseOf(seed, 60), createCheckedRunner).finding).toBeNull()
  })
})

it('every checker has a mutant', async () => {
  const { invariants } = await import('./invariants.ts')
  const fuzzerProperties = [
    'stays-up',
    'progress',
    'convergence',
    'revisions',
    'linearizability',
    'serializable-reads',
    'watches',
  ]
  const raftProperties = [
    'election-safety',
    'leader-append-only',
    'log-matching',
    'leader-completeness',
    'state-machine-safety',
  ]
  expect(invariants.map(i => i.id)).toEqual(expect.arrayContaining(raftProperties))
  expect(new Set(mutants.map(mutant => mutant.caughtBy))).toEqual(new Set([...fuzzerProperties, ...raftProperties]))
})

describe('election fuzz cases', () => {
  it('pass without mutants', async () => {
    const { createCheckedRunner } = await import('../../../commands/fuzz.ts')
    const { fuzz } = await import('./fuzz.ts')
    // 6 seeds in CI, 24 in `npm run test:long`.
    for (const seed of seedsForSuite(6, 24))
      expect(fuzz(seed, generateElectionCase(seed), createCheckedRunner).finding).toBeNull()
  })

  it('are deterministic and contain many crashes', () => {
    expect(generateElectionCase(7)).toEqual(generateElectionCase(7))
    const crashes = Array.from(
      { length: 40 },
      (_, i) => generateElectionCase(i + 1).actions.filter(({ action }) => action.type === 'crash').length,
    )
    expect(Math.min(...crashes)).toBeGreaterThan(40)
  })
})

/** Fuzz cases never restore backups. Real etcd's behaviour is recorded in `identity-one-restored-unnoticed`. */
describe('a member restored from a backup into a running cluster', () => {
  /** Restores m3 from an old backup under load, restarts the others, and checks the clients' history. */
  function restoreIntoRunningCluster(seed: number, token?: string) {
    const random = createRandomChoices(seed, 'restored')
    const engine = createEngine(etcd, cluster({}), { seed })
    const { state, kernel } = engine
    const client = state.clients[0].description.name
    const act = (action: EtcdAction) => void etcd.act(state, kernel, action)
    const [backupAt, diskLostAt] = [random.between(3_000_000, 5_000_000), random.between(6_000_000, 9_000_000)]
    for (let at = 2_000_000, step = 0; at < 20_000_000; at += 100_000, step++) {
      runUntil(engine, at)
      const key = random.pick(['k1', 'k2', 'k3'])
      if (step % 2 === 0) act({ type: 'ask', client, call: { kind: 'put', key, value: `v${step}` } })
      else
        act({
          type: 'ask',
          client,
          call: { kind: 'range', key, serializable: random.chance(0.5) },
          member: random.pick(['m1', 'm2', 'm3']),
        })
      if (at <= backupAt && backupAt < at + 100_000)
        act({ type: 'ask', client, call: { kind: 'snapshot-save' }, member: 'm1' })
      if (at <= diskLostAt && diskLostAt < at + 100_000) {
        for (const type of ['crash', 'wipe-disk'] as const) act({ type, member: 'm3' })
        act({ type: 'restore', member: 'm3', backup: 0, initialCluster: ['m1', 'm2', 'm3'], token })
        // Restart the others, or the leader's memory of m3's log would make m3 panic ("tocommit is out of range").
        for (const member of ['m1', 'm2']) for (const type of ['crash', 'restart'] as const) act({ type, member })
      }
      if (at === 12_000_000) act({ type: 'restart', member: 'm3' })
    }
    return {
      verdict: checkHistory(recordedRequests(state.requests)).verdict,
      acceptsClients: state.members[2].acceptsClients,
    }
  }

  it('with a different token belongs to another cluster and serves no requests', () => {
    for (let seed = 1; seed <= 5; seed++)
      expect(restoreIntoRunningCluster(seed, 'other-token')).toEqual({ verdict: 'linearizable', acceptsClients: false })
  })

  it('with the default token joins with a divergent store, which the history checker detects', () => {
    for (let seed = 1; seed <= 5; seed++)
      expect(restoreIntoRunningCluster(seed)).toEqual({ verdict: 'not-linearizable', acceptsClients: true })
  })
})

/** Bugs that affect only stability or timing, which fuzzing does not check. */
describe('a scenario catches that', () => {
  /** Role changes over 30 s in which one follower receives no messages, or is the only member left. */
  async function observeCampaigns(preVote: boolean, fault: 'inbound-links-cut' | 'peers-crashed') {
    const { etcd } = await import('./verification.ts')
    const { Code } = await import('../events/index.ts')
    const { createEngine, runUntil } = await import('../../../kernel/world.ts')
    const description: EtcdDescription = cluster({ settings: { preVote } })
    const engine = createEngine(etcd, description, { seed: 1, keepTrace: true })
    const { state, kernel } = engine
    runUntil(engine, 3_000_000)
    // The leader is the member whose known leader is its own raft id.
    const leader = state.members.find(m => m.node?.lead === m.data?.raftId)
    const isolated = state.members.filter(m => m !== leader)[0]
    for (const { name } of state.members) {
      if (name === isolated.name) continue
      if (fault === 'inbound-links-cut')
        etcd.act(state, kernel, { type: 'cut', from: name, to: isolated.name, oneWay: true })
      else etcd.act(state, kernel, { type: 'crash', member: name })
    }
    const firstTraceRow = kernel.trace.count
    runUntil(engine, 33_000_000)
    const changes = Array.from({ length: kernel.trace.count - firstTraceRow }, (_, i) =>
      rowAt(kernel.trace, firstTraceRow + i),
    )
      .filter(({ code }) => code === Code.RoleChanged)
      .map(({ at, fields }) => ({ at, ...readFields(EVENTS['role-changed'], fields) }))
    return {
      isLeaderUnchanged: leader?.node?.lead === leader?.data?.raftId,
      otherMembersRoleChanges: changes.filter(({ member }) => member !== isolated.id).length,
      campaignTimes: changes.filter(({ member }) => member === isolated.id).map(({ at }) => at),
    }
  }

  const periodsOf = ({ campaignTimes }: { campaignTimes: readonly number[] }) =>
    new Set(campaignTimes.slice(1).map((at, i) => at - campaignTimes[i]))

  it('ignoring the leader lease lets a member that receives nothing depose a healthy leader', async () => {
    expect(await observeCampaigns(false, 'inbound-links-cut')).toMatchObject({
      isLeaderUnchanged: true,
      otherMembersRoleChanges: 0,
    })
    installMutant('../../../raft/vote.ts', (_: typeof vote): Partial<typeof vote> => ({ holdsLease: () => false }))
    expect((await observeCampaigns(false, 'inbound-links-cut')).otherMembersRoleChanges).toBeGreaterThan(0)
  })

  it('redrawing a pre-candidate’s timeout breaks the constant campaign period (recorded: 41 × 1,200 ms)', async () => {
    const unmutated = await observeCampaigns(true, 'peers-crashed')
    expect(unmutated.campaignTimes.length).toBeGreaterThan(10)
    expect(periodsOf(unmutated).size).toBe(1)
    installMutant('../../../raft/node.ts', (original: typeof node): Partial<typeof node> => ({
      becomePreCandidate(member) {
        original.becomePreCandidate(member)
        member.randomizedElectionTimeout = member.config.electionTick + (member.draws.shift() ?? 0)
      },
    }))
    expect(periodsOf(await observeCampaigns(true, 'peers-crashed')).size).toBeGreaterThan(3)
  })
})
