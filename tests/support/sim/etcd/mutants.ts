/**
 * Deliberate bugs (mutants) that show that the fuzzer's checks can fail. Each replaces exported functions of `module`
 * to introduce the bug that `rule` describes, and names the property that must detect it and a seed on which it does.
 */
import type { Mutant } from '../../mutants.ts'
import type * as commit from '../../../../sim/raft/commit.ts'
import type * as config from '../../../../sim/raft/config.ts'
import { commitTo } from '../../../../sim/raft/log.ts'
import type * as log from '../../../../sim/raft/log.ts'
import type * as node from '../../../../sim/raft/node.ts'
import type * as quorum from '../../../../sim/raft/quorum.ts'
import type * as reads from '../../../../sim/raft/reads.ts'
import type * as ready from '../../../../sim/raft/ready.ts'
import { quorumMatch } from '../../../../sim/raft/tracker.ts'
import { NONE } from '../../../../sim/raft/types.ts'
import type * as vote from '../../../../sim/raft/vote.ts'
import type * as storeApply from '../../../../sim/worlds/etcd/store/apply.ts'
import type * as lessor from '../../../../sim/worlds/etcd/store/lessor.ts'
import type * as snapshot from '../../../../sim/worlds/etcd/store/snapshot.ts'
import type * as store from '../../../../sim/worlds/etcd/store/store.ts'
import type * as storeWatch from '../../../../sim/worlds/etcd/store/watch.ts'
import type * as wal from '../../../../sim/worlds/etcd/member/wal.ts'

/** `caughtBy`: the property that must be violated, or the start of an engine assertion's message. */
interface EtcdMutant extends Mutant {
  /** Use `fuzz-elections.ts`, because general fuzz cases rarely trigger this bug. */
  readonly needsElectionCase?: true
}

export const mutants: readonly EtcdMutant[] = [
  {
    rule: 'a member votes for everyone who asks',
    module: '../../../../sim/raft/vote.ts',
    caughtBy: 'election-safety',
    seed: 8,
    replace: (_: typeof vote): Partial<typeof vote> => ({ canVote: () => true }),
  },
  {
    rule: 'a member forgets its vote when it restarts',
    module: '../../../../sim/worlds/etcd/member/wal.ts',
    caughtBy: 'election-safety',
    seed: 6,
    needsElectionCase: true,
    replace: (original: typeof wal): Partial<typeof wal> => ({
      replay(...disk) {
        const replayed = original.replay(...disk)
        return { ...replayed, hardState: { ...replayed.hardState, vote: NONE } }
      },
    }),
  },
  {
    rule: 'a leader commits entries of old terms by counting their copies',
    module: '../../../../sim/raft/commit.ts',
    caughtBy: 'leader-completeness',
    seed: 22,
    needsElectionCase: true,
    replace: (_: typeof commit): Partial<typeof commit> => ({
      maybeCommit: raftNode => commitTo(raftNode.log, quorumMatch(raftNode, raftNode.log.committed)),
    }),
  },
  {
    rule: 'a leader replaces its own last entry while it is not committed',
    module: '../../../../sim/raft/node.ts',
    caughtBy: 'leader-append-only',
    seed: 1,
    replace: (original: typeof node): Partial<typeof node> => ({
      appendAsLeader(leader, proposed) {
        const { log } = leader
        if (log.offset + log.entries.length > log.committed) {
          log.entries.pop()
          log.lastSentToStorage = Math.min(log.lastSentToStorage, log.offset + log.entries.length)
        }
        original.appendAsLeader(leader, proposed)
      },
    }),
  },
  {
    rule: 'a follower accepts an append without looking at the entry before it',
    module: '../../../../sim/raft/log.ts',
    caughtBy: 'log-matching',
    seed: 95,
    replace: (original: typeof log): Partial<typeof log> => ({
      matchesTerm: (raftLog, index) => index <= original.lastIndex(raftLog),
    }),
  },
  {
    rule: 'a candidate’s log may be behind',
    module: '../../../../sim/raft/vote.ts',
    caughtBy: 'leader-completeness',
    seed: 12,
    replace: (_: typeof vote): Partial<typeof vote> => ({ isUpToDate: () => true }),
  },
  {
    rule: 'entries are applied before they are committed',
    module: '../../../../sim/raft/ready.ts',
    caughtBy: 'state-machine-safety',
    seed: 3,
    replace: (original: typeof ready): Partial<typeof ready> => ({
      takeReady(raftNode) {
        const batch = original.takeReady(raftNode)
        if (raftNode.log.pendingSnapshot !== null) return batch
        const uncommitted = raftNode.log.entries.slice(raftNode.log.applying - raftNode.log.offset)
        raftNode.log.applying += uncommitted.length
        return { ...batch, committed: [...batch.committed, ...uncommitted] }
      },
      advance(raftNode, batch) {
        original.advance(raftNode, {
          ...batch,
          committed: batch.committed.filter(entry => entry.index <= raftNode.log.committed),
        })
      },
    }),
  },
  {
    rule: 'a follower answers before its disk has synced',
    module: '../../../../sim/raft/ready.ts',
    caughtBy: 'stays-up',
    seed: 2,
    replace: (original: typeof ready): Partial<typeof ready> => ({
      takeReady: raftNode => ({ ...original.takeReady(raftNode), mustSync: false }),
    }),
  },
  {
    rule: 'a heartbeat tells a follower to commit more than it is known to hold',
    module: '../../../../sim/raft/reads.ts',
    caughtBy: 'stays-up',
    seed: 1,
    replace: (original: typeof reads): Partial<typeof reads> => ({
      sendHeartbeat(leader, progress) {
        const actualMatch = progress.match
        progress.match = Infinity
        original.sendHeartbeat(leader, progress)
        progress.match = actualMatch
      },
    }),
  },
  {
    rule: 'a linearizable read is answered without asking a quorum',
    module: '../../../../sim/raft/config.ts',
    caughtBy: 'linearizability',
    seed: 292,
    replace: (original: typeof config): Partial<typeof config> => ({
      configOf: options => ({ ...original.configOf(options), readOnly: 'lease-based' }),
    }),
  },
  {
    rule: 'a member that is added does not raise the quorum',
    module: '../../../../sim/raft/quorum.ts',
    caughtBy: 'election-safety',
    seed: 5,
    replace: (original: typeof quorum): Partial<typeof quorum> => {
      const half = (voters: number) => (voters + 1) >> 1
      return {
        majorityOf: half,
        voteResult: (voters, granted, refused) =>
          granted >= half(voters) ? original.VoteResult.Won : original.voteResult(voters, granted, refused),
      }
    },
  },
  {
    rule: 'a new leader does not give leases their time again',
    module: '../../../../sim/worlds/etcd/store/lessor.ts',
    caughtBy: 'linearizability',
    seed: 59,
    replace: (original: typeof lessor): Partial<typeof lessor> => ({
      promoteLessor(lessorState, extendBy, now) {
        original.promoteLessor(lessorState, extendBy, now)
        for (const lease of lessorState.leases.values())
          lessorState.leases.set(lease.id, { ...lease, expiry: now, checkAt: now })
      },
    }),
  },
  {
    rule: 'a serializable read shows a state that never was',
    module: '../../../../sim/worlds/etcd/store/store.ts',
    caughtBy: 'serializable-reads',
    seed: 1,
    replace: (original: typeof store): Partial<typeof store> => ({
      readRange(kvStore, request, ...rest) {
        const reply = original.readRange(kvStore, request, ...rest)
        return reply.kind === 'range' && request.serializable && reply.kvs.length > 2
          ? { ...reply, kvs: reply.kvs.slice(1) }
          : reply
      },
    }),
  },
  {
    rule: 'a watch that is taken up again misses a revision',
    module: '../../../../sim/worlds/etcd/store/watch.ts',
    caughtBy: 'watches',
    seed: 1,
    replace: (original: typeof storeWatch): Partial<typeof storeWatch> => ({
      eventsSince(kvStore, range, from) {
        const batches = original.eventsSince(kvStore, range, from)
        return 'compactRevision' in batches || batches.length < 3 ? batches : batches.slice(1)
      },
    }),
  },
  {
    rule: 'a compaction takes the revision back',
    module: '../../../../sim/worlds/etcd/store/apply.ts',
    caughtBy: 'revisions',
    seed: 1,
    replace: (original: typeof storeApply): Partial<typeof storeApply> => ({
      applyToStore(kvStore, request, ...rest) {
        const applied = original.applyToStore(kvStore, request, ...rest)
        if (request.kind === 'compact' && applied.response.kind === 'compact') kvStore.revision--
        return applied
      },
    }),
  },
  {
    rule: 'nobody ever gets a vote',
    module: '../../../../sim/raft/vote.ts',
    caughtBy: 'progress',
    seed: 1,
    replace: (_: typeof vote): Partial<typeof vote> => ({ canVote: () => false }),
  },
  {
    rule: 'a snapshot loses a key',
    module: '../../../../sim/worlds/etcd/store/snapshot.ts',
    caughtBy: 'convergence',
    seed: 1,
    replace: (original: typeof snapshot): Partial<typeof snapshot> => ({
      storeFrom: (storeSnapshot, ...rest) =>
        original.storeFrom({ ...storeSnapshot, newest: storeSnapshot.newest.slice(1) }, ...rest),
    }),
  },
]
