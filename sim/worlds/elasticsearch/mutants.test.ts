/** Mutation tests: each mutant breaks one rule, and fuzzing must report the expected invariant. */
import { afterEach, expect, it, vi } from 'vitest'
import type * as balancer from './balancer.ts'
import type * as relocation from './relocation.ts'
import type * as deciders from './deciders.ts'
import type * as quorum from './quorum.ts'
import { reconfigure } from './quorum.ts'
import type * as shards from './shards.ts'
import { generateFuzzCase } from './fuzz-case.ts'
import { send } from './transport.ts'

interface Mutant {
  readonly bug: string
  readonly module: string
  readonly overrides: object
  /** Id of the invariant that must fail, or 'progress' for the liveness check. */
  readonly caughtBy: string
}

const mutants: readonly Mutant[] = [
  {
    bug: 'a node votes twice in a term',
    module: './quorum.ts',
    caughtBy: 'one-master-per-term',
    overrides: { canJoin: (node, term) => term >= node.term } satisfies Partial<typeof quorum>,
  },
  {
    bug: 'a candidate counts votes from nodes with a newer state',
    module: './quorum.ts',
    caughtBy: 'committed-survives',
    overrides: { voterHasNewerState: () => false } satisfies Partial<typeof quorum>,
  },
  {
    bug: 'a master commits with one vote',
    module: './quorum.ts',
    caughtBy: 'both-quorums',
    overrides: { canCommit: (_, { votes }) => votes.length > 0 } satisfies Partial<typeof quorum>,
  },
  {
    bug: 'a master commits with one vote',
    module: './quorum.ts',
    caughtBy: 'one-state-per-version',
    overrides: { canCommit: (_, { votes }) => votes.length > 0 } satisfies Partial<typeof quorum>,
  },
  {
    bug: 'a reconfiguration needs only the old quorum',
    module: './quorum.ts',
    caughtBy: 'both-quorums',
    overrides: {
      canCommit: (_, { state: { committedConfig }, votes }) =>
        2 * committedConfig.filter(n => votes.includes(n)).length > committedConfig.length,
    } satisfies Partial<typeof quorum>,
  },
  {
    bug: 'an even number of nodes all vote',
    module: './quorum.ts',
    caughtBy: 'config-odd',
    overrides: {
      reconfigure: (_, live, __, current) =>
        2 * live.filter(n => current.includes(n)).length > current.length ? live : current,
    } satisfies Partial<typeof quorum>,
  },
  {
    bug: 'the voting configuration shrinks with auto-shrink off',
    module: './quorum.ts',
    caughtBy: 'config-odd',
    overrides: {
      reconfigure: (state, ...rest) =>
        reconfigure({ ...state, settings: { ...state.settings, autoShrink: true } }, ...rest),
    } satisfies Partial<typeof quorum>,
  },
  {
    bug: 'replicas are never promoted',
    module: './deciders.ts',
    caughtBy: 'red-only-without-copy',
    overrides: { findPromotableReplica: () => -1 } satisfies Partial<typeof deciders>,
  },
  {
    bug: 'a copy goes to any data node',
    module: './deciders.ts',
    caughtBy: 'copies-apart',
    overrides: {
      candidateNodesFor: (state, { nodes }) => nodes.filter(n => state.nodes[n].isDataNode),
    } satisfies Partial<typeof deciders>,
  },
  {
    bug: 'a relocation drops its source before the target has started',
    module: './relocation.ts',
    caughtBy: 'relocation-keeps-copies',
    overrides: {
      completeRelocation: (_kernel, _leader, shard, target) => ({
        ...shard,
        copies: shard.copies.filter(c => c.allocationId !== target.sourceAllocationId),
      }),
    } satisfies Partial<typeof relocation>,
  },
  {
    bug: 'shards never relocate',
    module: './balancer.ts',
    caughtBy: 'progress',
    overrides: { findRelocation: () => undefined } satisfies Partial<typeof balancer>,
  },
  {
    bug: 'a copy stays in an overfull zone',
    module: './deciders.ts',
    caughtBy: 'progress',
    overrides: { canRemain: () => true } satisfies Partial<typeof deciders>,
  },
  {
    bug: 'a replica acknowledges without writing',
    module: './shards.ts',
    caughtBy: 'acknowledged-kept',
    overrides: {
      handleReplicate: (state, kernel, node, { from, shardKey, allocationId, seq }) =>
        send(state, kernel, node.index, from, 'ReplicateAck', { shardKey, allocationId, seq }),
    } satisfies Partial<typeof shards>,
  },
]

afterEach(() => {
  for (const { module } of mutants) vi.doUnmock(module)
  vi.resetModules()
})

it.each(mutants)('$caughtBy catches the mutant in which $bug', async ({ module, overrides, caughtBy }) => {
  vi.resetModules()
  vi.doMock(module, async original => ({ ...(await original<object>()), ...overrides }))
  const { fuzz } = await import('./fuzz.ts')
  const { createCheckedRunner } = await import('../../commands/fuzz.ts')
  const { elasticsearch } = await import('./verification.ts')
  const worldWithOneInvariant = {
    ...elasticsearch,
    invariants: elasticsearch.invariants.filter(({ id }) => id === caughtBy),
  }
  for (let seed = 1; seed <= 300; seed++) {
    const failure = fuzz(seed, generateFuzzCase(seed, 60_000_000), createCheckedRunner(worldWithOneInvariant))
    if (failure?.property === caughtBy) return expect(failure.sentence.length).toBeGreaterThan(10)
  }
  expect.fail(`none of 300 fuzz cases violates ${caughtBy}`)
})

it('every invariant and the liveness check catch at least one mutant', async () => {
  const { invariants } = await import('./invariants.ts')
  expect(new Set(mutants.map(s => s.caughtBy))).toEqual(new Set(['progress', ...invariants.map(i => i.id)]))
})
