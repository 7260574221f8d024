/**
 * The invariants hold under random faults, and each can fail: mutants mock one module with a bug, which the named
 * invariant alone must detect. Disk operations are covered by `invariant-observer.test.ts`.
 */
import { afterEach, describe, expect, it, vi } from 'vitest'
import { seedsForSuite } from '../../../../tests/support/amount.ts'
import { runChecked, createMonitor, type Violation } from '../../../check/properties.ts'
import { createEngine } from '../../../kernel/world.ts'
import type * as wal from '../member/wal.ts'
import { EntryType } from '../../../raft/index.ts'
import type * as commit from '../../../raft/commit.ts'
import type * as log from '../../../raft/log.ts'
import type * as node from '../../../raft/node.ts'
import type * as quorum from '../../../raft/quorum.ts'
import type * as ready from '../../../raft/ready.ts'
import type * as vote from '../../../raft/vote.ts'
import type { RaftNode } from '../../../raft/node.ts'
import { Outcome, type EtcdState } from '../state.ts'
import type * as storeApply from '../store/apply.ts'
import { cluster, stableCluster, randomFaults, decodeEvents } from '../../../../tests/support/sim/etcd/helpers.ts'
import { etcd } from './verification.ts'

type EtcdWorld = typeof etcd
type Check = ReturnType<(typeof etcd.invariants)[number]['start']>

/** Runs a seed's random faults and checks the invariants after every event. */
function runRandomFaults(world: EtcdWorld, seed: number, invariants = world.invariants) {
  const { description, actions, until } = randomFaults(seed)
  const engine = createEngine(world, description, { seed })
  const monitor = createMonitor({ ...world, invariants })
  let events = 0
  let violations: readonly Violation[] = []
  for (const { at, action } of [...actions, { at: until, action: null }]) {
    const checked = runChecked(engine, at, monitor)
    events += checked.events
    violations = checked.violations
    if (violations.length > 0) break
    if (action !== null) world.act(engine.state, engine.kernel, action)
  }
  return { events, violations, state: engine.state as EtcdState, members: description.members.length, virtual: until }
}

/** `rejectHint` of a granted vote. */
const GRANTED = -1

/** High latency makes several members campaign in one term, and each voter restarts right after sending its vote. */
function runRestartingVoters(world: EtcdWorld, seed: number, invariants = world.invariants) {
  const description = cluster({ members: 5, latency: 60_000, jitter: 60_000 })
  const engine = createEngine(world, description, { seed, keepTrace: true })
  const monitor = createMonitor({ ...world, invariants })
  let restarts = 0
  for (let at = 0, nextTraceRow = 0; at < 8_000_000; at += 5_000) {
    const { violations } = runChecked(engine, at, monitor)
    if (violations.length > 0) return { violations, restarts }
    const { trace } = engine.kernel
    const grantedVotes = decodeEvents(trace, nextTraceRow).filter(
      e => e.event === 'message-sent' && e.message === 'MsgVoteResp' && e.rejectHint === GRANTED,
    )
    nextTraceRow = trace.count
    for (const { name } of new Set(grantedVotes.map(e => engine.state.members[(e.from as number) - 1]))) {
      for (const type of ['crash', 'restart'] as const) world.act(engine.state, engine.kernel, { type, member: name })
      restarts++
    }
  }
  return { violations: [], restarts }
}

describe('the invariants', () => {
  // 80 seeds in CI, 1,000 in `npm run test:long`.
  const seeds = seedsForSuite(80, 1_000)

  it(`hold after every event of ${seeds.length} runs with random faults, on three and five members`, () => {
    const runs = seeds.map(seed => runRandomFaults(etcd, seed))
    expect(runs.flatMap((run, i) => run.violations.map(v => ({ seed: seeds[i], ...v })))).toEqual([])
    // Make sure that the runs had writes and elections.
    const total = (select: (run: ReturnType<typeof runRandomFaults>) => number) =>
      runs.reduce((sum, run) => sum + select(run), 0)
    const successCount = (run: ReturnType<typeof runRandomFaults>) =>
      run.state.requests.filter(r => r.outcome === Outcome.Ok).length
    const highestTerm = (run: ReturnType<typeof runRandomFaults>) =>
      Math.max(...run.state.members.map(m => m.node?.term ?? 0))
    expect(new Set(runs.map(run => run.members))).toEqual(new Set([3, 5]))
    expect(total(run => run.events)).toBeGreaterThan(1_000 * seeds.length)
    expect(runs.filter(run => successCount(run) > 0).length).toBeGreaterThan(seeds.length * 0.9)
    expect(total(successCount)).toBeGreaterThan(30 * seeds.length)
    expect(total(highestTerm)).toBeGreaterThan(3 * seeds.length)
  })

  it('hold when every voter restarts right after voting', () => {
    const runs = Array.from({ length: 100 }, (_, i) => runRestartingVoters(etcd, i + 1))
    expect(runs.flatMap(run => run.violations)).toEqual([])
    expect(runs.reduce((sum, run) => sum + run.restarts, 0)).toBeGreaterThan(400)
  })

  it('keep every acknowledged write in the committed log', () => {
    for (let seed = 1; seed <= 40; seed++) {
      const { state } = runRandomFaults(etcd, seed)
      const acknowledged = state.requests.filter(r => r.outcome === Outcome.Ok)
      const commits = state.members.map(m => m.node?.log.committed ?? 0)
      const mostCommittedLog = state.members[commits.indexOf(Math.max(...commits))].node?.log
      for (const { id, index } of acknowledged) {
        if (mostCommittedLog && index <= mostCommittedLog.committed) {
          expect(mostCommittedLog.entries[index - 1].data, `seed ${seed}, write ${id}`).toMatchObject({ request: id })
        }
      }
    }
  })
})

/** Types of the modules that mutants replace. */
type Vote = typeof vote
type Commit = typeof commit
type Log = typeof log
type Node = typeof node
type ReadyModule = typeof ready
type WalModule = typeof wal
type Quorum = typeof quorum
type StoreApply = typeof storeApply
type Runner = (
  world: EtcdWorld,
  seed: number,
  checkedInvariants: EtcdWorld['invariants'],
) => { readonly violations: readonly Violation[] }

interface InvariantMutant {
  /** Describes the bug. */
  readonly rule: string
  readonly module: string
  /** Each invariant that must detect the mutant, with the first seed to try. */
  readonly caughtBy: Readonly<Record<string, number>>
  // Each mutant declares the type of its own module.
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  readonly replace: (original: any) => object
  /** The runner to use; `runRandomFaults` by default. */
  readonly runner?: Runner
}

const mutants: readonly InvariantMutant[] = [
  {
    rule: 'a member votes for everyone who asks',
    module: '../../../raft/vote.ts',
    caughtBy: { 'election-safety': 5, 'leader-holds-most': 5 },
    replace: (_: Vote): Partial<Vote> => ({ canVote: () => true }),
  },
  {
    rule: 'a member forgets its vote in a crash',
    module: '../member/wal.ts',
    caughtBy: { 'election-safety': 4, 'hard-state-forward': 3 },
    runner: runRestartingVoters,
    replace: (original: WalModule): Partial<WalModule> => ({
      replay(...disk) {
        const replayed = original.replay(...disk)
        return { ...replayed, hardState: { ...replayed.hardState, vote: 0 } }
      },
    }),
  },
  {
    rule: 'half of the votes is enough',
    module: '../../../raft/quorum.ts',
    caughtBy: { 'election-safety': 1 },
    replace: (original: Quorum): Partial<Quorum> => ({
      voteResult: (voters, granted, refused) =>
        granted >= voters >> 1 ? original.VoteResult.Won : original.voteResult(voters, granted, refused),
    }),
  },
  {
    rule: 'a leader replaces its own last entry while it is not committed',
    module: '../../../raft/node.ts',
    caughtBy: { 'leader-append-only': 1 },
    replace: (original: Node): Partial<Node> => ({
      appendAsLeader(node, payloads) {
        const { log } = node
        if (log.entries.length > log.committed) {
          log.entries.pop()
          log.lastSentToStorage = Math.min(log.lastSentToStorage, log.entries.length)
        }
        original.appendAsLeader(node, payloads)
      },
    }),
  },
  {
    rule: 'a follower accepts an append without looking at the entry before it',
    module: '../../../raft/log.ts',
    caughtBy: { 'log-matching': 121, 'committed-logs-agree': 121 },
    replace: (original: Log): Partial<Log> => ({ matchesTerm: (log, index) => index <= original.lastIndex(log) }),
  },
  {
    rule: 'a candidate’s log may be behind',
    module: '../../../raft/vote.ts',
    caughtBy: { 'leader-completeness': 2 },
    replace: (_: Vote): Partial<Vote> => ({ isUpToDate: () => true }),
  },
  {
    rule: 'a longer log beats a more recent one',
    module: '../../../raft/vote.ts',
    caughtBy: { 'leader-completeness': 229 },
    replace: (_: Vote): Partial<Vote> => ({ isUpToDate: (log, index) => index >= log.entries.length }),
  },
  {
    rule: 'a leader commits what one other member holds',
    module: '../../../raft/commit.ts',
    caughtBy: { 'leader-completeness': 42, 'quorum-holds-committed': 2, 'up-to-date-holds-committed': 42 },
    replace: (original: Commit): Partial<Commit> => ({
      maybeCommit(node: RaftNode) {
        const matches = node.progress.map(p => p.match).sort((a, b) => b - a)
        if (matches[1] > node.log.committed) node.log.committed = matches[1]
        return original.maybeCommit(node)
      },
    }),
  },
  {
    rule: 'a crash loses entries that were acknowledged',
    module: '../member/wal.ts',
    caughtBy: { 'leader-completeness': 1, 'committed-stays': 1 },
    replace: (original: WalModule): Partial<WalModule> => ({
      replay(...disk) {
        const { hardState, snapshot, entries } = original.replay(...disk)
        const survivingEntries = entries.slice(0, entries.length >> 1)
        return {
          hardState: { ...hardState, commit: Math.min(hardState.commit, snapshot.index + survivingEntries.length) },
          snapshot,
          entries: survivingEntries,
        }
      },
    }),
  },
  {
    rule: 'entries are applied before they are committed',
    module: '../../../raft/ready.ts',
    caughtBy: { 'state-machine-safety': 1, 'applied-is-committed': 1 },
    replace: (original: ReadyModule): Partial<ReadyModule> => ({
      takeReady(node) {
        const batch = original.takeReady(node)
        const uncommitted = node.log.entries.slice(node.log.applying)
        node.log.applying = node.log.entries.length
        return { ...batch, committed: [...batch.committed, ...uncommitted] }
      },
      advance(node, batch) {
        original.advance(node, {
          ...batch,
          committed: batch.committed.filter(entry => entry.index <= node.log.committed),
        })
      },
    }),
  },
  {
    rule: 'a leader counts itself before its disk has the entry',
    module: '../../../raft/node.ts',
    caughtBy: { 'leader-counts-durable': 1 },
    replace: (original: Node): Partial<Node> => ({
      appendAsLeader(node, payloads) {
        original.appendAsLeader(node, payloads)
        for (const progress of node.progress)
          if (progress.id === node.config.id) progress.match = node.log.offset + node.log.entries.length
      },
    }),
  },
  {
    rule: 'the revision goes back at every twentieth write',
    module: '../store/apply.ts',
    caughtBy: { 'revisions-rise': 1 },
    replace: (original: StoreApply): Partial<StoreApply> => ({
      applyToStore(store, ...rest) {
        const applied = original.applyToStore(store, ...rest)
        if (store.revision % 20 === 0) store.revision -= 5
        return applied
      },
    }),
  },
  {
    rule: 'a store occasionally loses its keys',
    module: '../store/apply.ts',
    caughtBy: { 'stores-agree': 1 },
    replace: (original: StoreApply): Partial<StoreApply> => ({
      applyToStore(store, body, now, ...rest) {
        const applied = original.applyToStore(store, body, now, ...rest)
        if (now % 20 === 0) store.newest.clear()
        return applied
      },
    }),
  },
]

describe('an invariant', () => {
  /** Further seeds to try, in case a change to the generator has invalidated the listed one. */
  const MAX_SEEDS = 400

  afterEach(() => {
    for (const { module } of mutants) vi.doUnmock(module)
    vi.resetModules()
  })

  const cases = mutants.flatMap(({ caughtBy, ...mutant }) =>
    Object.entries(caughtBy).map(([invariant, firstSeed]) => ({ ...mutant, invariant, firstSeed })),
  )

  it.each(cases)(
    'catches that $rule: $invariant',
    async ({ module, invariant, firstSeed, replace, runner = runRandomFaults }) => {
      vi.resetModules()
      vi.doMock(module, async importOriginal => {
        const original = await importOriginal<object>()
        return { ...original, ...replace(original) }
      })
      const { etcd: world } = await import('./verification.ts')
      const invariants = world.invariants.filter(({ id }) => id === invariant)
      let reported: readonly Violation[] = []
      for (let seed = firstSeed; seed < firstSeed + MAX_SEEDS && reported.length === 0; seed++)
        reported = violationsOf(runner, world, seed, invariants)
      expect(reported.map(v => v.invariant)).toEqual([invariant])
      expect(reported[0].sentence.length).toBeGreaterThan(10)
    },
  )

  it('log-matching detects an unchanged entry whose predecessor changed', () => {
    const engine = stableCluster()
    const check = etcd.invariants.find(i => i.id === 'log-matching')?.start() as Check
    const log = engine.state.members[0].node?.log as RaftNode['log']
    const [first, second, third] = [
      { index: 1, term: 1 },
      { index: 2, term: 1 },
      { index: 3, term: 2 },
    ].map(e => ({ ...e, type: EntryType.Normal, data: null }))
    const checkWithLog = (...entries: RaftNode['log']['entries']) => {
      log.entries.splice(0, Infinity, ...entries)
      log.revision++
      return check(engine.state, engine.kernel)
    }
    expect(checkWithLog(first, second, third)).toBeNull()
    expect(checkWithLog(first, { ...second, term: 2 }, third)).toBe(
      'm1 holds another entry 3 of term 2 than the first seen',
    )
  })

  it('always has at least one mutant that violates it', () => {
    expect(new Set(mutants.flatMap(b => Object.keys(b.caughtBy)))).toEqual(new Set(etcd.invariants.map(i => i.id)))
  })
})

/** Ignores runs in which the mutant trips one of the protocol's own assertions first. */
function violationsOf(
  runner: Runner,
  world: EtcdWorld,
  seed: number,
  invariants: EtcdWorld['invariants'],
): readonly Violation[] {
  try {
    return runner(world, seed, invariants).violations
  } catch (error) {
    if (/^invariant |tocommit\(/.test((error as Error).message)) return []
    throw error
  }
}
