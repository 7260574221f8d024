/**
 * Tests which invariants still apply after a disk is wiped or rolled back, and the full comparison of members' stores.
 * Members are compared within a lineage (the log history that a bootstrap, restore or --force-new-cluster starts), and
 * only while it is in Raft's fault model, which assumes that disks keep synced data.
 */
import { describe, expect, it } from 'vitest'
import { lastIndex, Role } from '../../../raft/index.ts'
import { observeNow } from './invariant-observer.ts'
import type { Member } from '../state.ts'
import {
  act,
  ask,
  cluster,
  followersOf,
  leaderOf,
  memberOf,
  advanceBy,
  advanceUntil,
  stableCluster,
  write,
  type EtcdEngine,
} from '../../../../tests/support/sim/etcd/helpers.ts'
import { etcd } from './verification.ts'
import { compareStores } from '../../../../tests/support/sim/etcd/compare-stores.ts'

/** Starts one invariant. The returned function checks the current state and gives a violation message or null. */
function startInvariant({ state, kernel }: EtcdEngine, id: string): () => string | null {
  const check = etcd.invariants.find(invariant => invariant.id === id)?.start()
  if (check === undefined) throw new Error(`there is no ${id}`)
  return () => check(state, kernel)
}

const logOf = (engine: EtcdEngine, name: string) => (memberOf(engine, name).node as NonNullable<Member['node']>).log

/** Changes the term of the second-to-last entry, so that the log conflicts with the others. */
function corruptLog(engine: EtcdEngine, name: string): void {
  const log = logOf(engine, name)
  const last = log.entries[log.entries.length - 1]
  const position = log.entries.length - 2
  log.entries[position] = { ...log.entries[position], data: null, term: last.term + 1 }
  log.revision++
}

/** Changes a value but not its length, which only a full comparison detects. */
function corruptStore({ store }: Member): void {
  const record = store.newest.get('x')
  if (record === undefined) throw new Error('nothing was written')
  store.newest.set('x', { ...record, value: 'w' })
}

/** Five members, two of which are restored from a backup as a second cluster. Both clusters have a few entries. */
function twoLineages(): EtcdEngine {
  const engine = stableCluster(cluster({ members: 5 }))
  write(engine)
  ask(engine, { kind: 'snapshot-save' })
  advanceBy(engine, 500_000)
  const restoredMembers = ['m4', 'm5']
  for (const member of restoredMembers) {
    act(engine, { type: 'crash', member })
    act(engine, { type: 'wipe-disk', member })
    act(engine, { type: 'restore', member, backup: 0, initialCluster: restoredMembers, token: 'restored' })
  }
  for (const member of restoredMembers) act(engine, { type: 'restart', member })
  advanceBy(engine, 5_000_000)
  for (const name of ['m1', 'm4']) for (let i = 0; i < 3; i++) write(engine, name)
  advanceBy(engine, 1_000_000)
  expect(memberOf(engine, 'm4').applied).toBe(lastIndex(logOf(engine, 'm5')))
  return engine
}

/** [lineage id, whether it is in the fault model] pairs. Lineage 1 is the initial cluster. */
const faultModelStatus = ({ state, kernel }: EtcdEngine) =>
  [...observeNow(state, kernel).lineages.values()].map(({ id, inFaultModel }) => [id, inFaultModel])

/** Invariants that compare members, each with a corruption that violates it. */
const CORRUPTIONS = [
  { rule: 'log-matching', corrupt: (engine: EtcdEngine, names: readonly string[]) => corruptLog(engine, names[0]) },
  {
    rule: 'stores-agree',
    corrupt: (engine: EtcdEngine, names: readonly string[]) => {
      memberOf(engine, names[0]).store.revision++
      for (const name of names) write(engine, name)
      advanceBy(engine, 500_000)
    },
  },
] as const

describe('a rolled-back disk', () => {
  function withRolledBackDisk(): EtcdEngine {
    const engine = twoLineages()
    expect(faultModelStatus(engine)).toEqual([
      [1, true],
      [2, true],
    ])
    const follower = followersOf(engine).find(({ name }) => name === 'm2' || name === 'm3') as Member
    act(engine, { type: 'crash', member: follower.name })
    act(engine, { type: 'roll-back-disk', member: follower.name, entries: 1 })
    return engine
  }

  it('takes only its own lineage out of the fault model', () => {
    expect(faultModelStatus(withRolledBackDisk())).toEqual([
      [1, false],
      [2, true],
    ])
  })

  it.each(CORRUPTIONS)('$rule skips that lineage and still checks the other', ({ rule, corrupt }) => {
    const engine = withRolledBackDisk()
    const check = startInvariant(engine, rule)
    expect(check()).toBeNull()
    corrupt(engine, ['m1'])
    expect(check()).toBeNull()
    corrupt(engine, ['m4', 'm5'])
    expect(check()).toMatch(/^m[45] /)
  })

  it.each(CORRUPTIONS)('$rule checks that lineage when there is no rollback', ({ rule, corrupt }) => {
    const engine = twoLineages()
    const check = startInvariant(engine, rule)
    expect(check()).toBeNull()
    corrupt(engine, ['m1'])
    expect(check()).toMatch(/^m[123] /)
  })

  it('does not disable single-member invariants', () => {
    const engine = withRolledBackDisk()
    const check = startInvariant(engine, 'applied-is-committed')
    expect(check()).toBeNull()
    const m1 = memberOf(engine, 'm1')
    m1.applied = logOf(engine, 'm1').committed + 1
    expect(check()).toBe(`m1 has applied entry ${m1.applied}, and ${m1.applied - 1} are committed`)
  })
})

describe('a disk that was wiped', () => {
  it('stays within the fault model until the member returns with the same id', () => {
    const engine = stableCluster()
    write(engine)
    advanceBy(engine, 500_000)
    const { name: member } = followersOf(engine)[0]
    expect(faultModelStatus(engine)).toEqual([[1, true]])
    act(engine, { type: 'crash', member })
    act(engine, { type: 'wipe-disk', member })
    expect(faultModelStatus(engine)).toEqual([[1, true]])
    act(engine, { type: 'start', member, state: 'existing' })
    expect(faultModelStatus(engine)).toEqual([[1, false]])
  })
})

describe('an entry compacted before it was observed', () => {
  /**
   * The old leader is paused with conflicting entries on disk, while the others commit and compact at those indexes.
   */
  function withCompactedEntries(catchUpEntries: number): {
    engine: EtcdEngine
    oldLeader: Member
    lastCommonIndex: number
  } {
    const engine = stableCluster(cluster({ settings: { snapshotCount: 10, catchUpEntries } }))
    const oldLeader = leaderOf(engine) as Member
    const lastCommonIndex = lastIndex(logOf(engine, oldLeader.name))
    act(engine, { type: 'isolate', member: oldLeader.name })
    for (let i = 0; i < 20; i++) write(engine, oldLeader.name)
    advanceUntil(engine, () => oldLeader.wal.entries.at(-1)?.index === lastCommonIndex + 20)
    act(engine, { type: 'pause', member: oldLeader.name })
    act(engine, { type: 'rejoin', member: oldLeader.name })
    advanceUntil(engine, () => leaderOf(engine) !== oldLeader)
    const { name } = leaderOf(engine) as Member
    const logs = engine.state.members.filter(m => m !== oldLeader).map(m => logOf(engine, m.name))
    const areCompacted = () => logs.every(({ offset }) => offset > lastCommonIndex + 1)
    while (!areCompacted()) {
      write(engine, name)
      for (let i = 0; i < 1_000 && !areCompacted(); i++) advanceBy(engine, 100)
    }
    // With no catch-up entries, even the last committed entry is compacted.
    expect(logs.map(({ committed, offset }) => committed - offset)).toEqual([catchUpEntries, catchUpEntries])
    return { engine, oldLeader, lastCommonIndex }
  }

  it.each([0, 3])('is not assumed to be on a disk with conflicting entries (%i catch-up entries)', catchUpEntries => {
    const { engine, oldLeader, lastCommonIndex } = withCompactedEntries(catchUpEntries)
    const checks = ['committed-stays', 'quorum-holds-committed'].map(id => startInvariant(engine, id))
    const check = () => checks.map(checkInvariant => checkInvariant())
    expect(check()).toEqual([null, null])
    const position = oldLeader.wal.entries.findIndex(({ index }) => index === lastCommonIndex + 1)
    const { term } = oldLeader.wal.entries[position]
    act(engine, { type: 'resume', member: oldLeader.name })
    advanceUntil(
      engine,
      () => {
        expect(check()).toEqual([null, null])
        return oldLeader.wal.entries.length === position + 1 && oldLeader.wal.entries[position].term > term
      },
      10,
    )
  })

  it('is reported when a disk loses it', () => {
    const { engine, oldLeader } = withCompactedEntries(3)
    const check = startInvariant(engine, 'committed-stays')
    expect(check()).toBeNull()
    const other = followersOf(engine).find(m => m !== oldLeader) as Member
    other.wal.entries.length = 0
    other.wal.revision++
    Object.assign(other.wal, { snapshot: null })
    expect(check()).toMatch(new RegExp(`^${other.name} loses entry \\d+ from its disk, which is committed$`))
  })
})

describe('a cluster forced on a machine that joined and holds no entry yet', () => {
  it('has entries of term 0, which a joining member is not assumed to hold', () => {
    const { members, ...rest } = cluster({ settings: { strictReconfigCheck: false } })
    const spares = ['m4', 'm5'].map(name => ({ name, site: 'A', spare: true }))
    const engine = stableCluster({ ...rest, members: [...members, ...spares] }, 1, m => m.data !== null)
    const check = startInvariant(engine, 'committed-stays')
    ask(engine, { kind: 'member-add', name: 'm4' })
    advanceBy(engine, 500_000)
    act(engine, { type: 'start', member: 'm4', state: 'existing' })
    act(engine, { type: 'crash', member: 'm4' })
    for (const { name: member } of members) act(engine, { type: 'crash', member })
    act(engine, { type: 'start', member: 'm4', forceNewCluster: true })
    advanceUntil(engine, () => memberOf(engine, 'm4').node?.role === Role.Leader)
    advanceBy(engine, 500_000)
    expect(logOf(engine, 'm4').entries[0].term).toBe(0)
    ask(engine, { kind: 'member-add', name: 'm5' }, 'm4')
    advanceBy(engine, 500_000)
    expect(check()).toBeNull()
    act(engine, { type: 'start', member: 'm5', state: 'existing' })
    expect(memberOf(engine, 'm5').data).toMatchObject({ lineage: 2 })
    expect(check()).toBeNull()
  })
})

describe('a cluster forced while members of the old one still run', () => {
  it('takes both lineages out of the fault model when it follows the old cluster’s leader', () => {
    const { members, ...rest } = cluster({ settings: { version: '3.6.11', strictReconfigCheck: false } })
    const engine = stableCluster(
      { ...rest, members: [...members, { name: 'm4', site: 'A', spare: true }] },
      1,
      m => m.data !== null,
    )
    const check = startInvariant(engine, 'quorum-holds-committed')
    const forcedMember = followersOf(engine).find(m => m.data !== null) as Member
    act(engine, { type: 'crash', member: forcedMember.name })
    ask(engine, { kind: 'member-add', name: 'm4' }, leaderOf(engine)?.name)
    advanceBy(engine, 500_000)
    act(engine, { type: 'start', member: 'm4', state: 'existing' })
    advanceBy(engine, 2_000_000)
    ask(engine, { kind: 'move-leader', name: 'm4' }, leaderOf(engine)?.name)
    advanceBy(engine, 2_000_000)
    expect(leaderOf(engine)?.name).toBe('m4')
    expect(check()).toBeNull()
    act(engine, { type: 'start', member: forcedMember.name, forceNewCluster: true })
    expect(faultModelStatus(engine)).toEqual([
      [1, true],
      [2, true],
    ])
    for (let i = 0; i < 40; i++) {
      write(engine, 'm4')
      advanceBy(engine, 100_000)
      expect(check()).toBeNull()
    }
    expect(faultModelStatus(engine)).toEqual([
      [1, false],
      [2, false],
    ])
  })
})

describe('differences between stores', () => {
  it('are found at the end of a run, within the fault model', () => {
    const engine = stableCluster()
    write(engine)
    advanceBy(engine, 500_000)
    const { state, kernel } = engine
    expect(compareStores(state, kernel)).toBeNull()
    corruptStore(memberOf(engine, 'm2'))
    const { applied } = memberOf(engine, 'm2')
    expect(compareStores(state, kernel)).toBe(`m2 and m1 have both applied entry ${applied}, and their stores differ`)
    const { name: member } = followersOf(engine).find(({ name }) => name !== 'm2') as Member
    act(engine, { type: 'crash', member })
    act(engine, { type: 'roll-back-disk', member, entries: 1 })
    expect(compareStores(state, kernel)).toBeNull()
  })

  it('include sizes, and are ignored between different applied indexes', () => {
    const engine = stableCluster()
    const { name } = followersOf(engine)[0]
    write(engine)
    advanceBy(engine, 500_000)
    const member = memberOf(engine, name)
    member.store.recordBytes++
    expect(compareStores(engine.state, engine.kernel)).not.toBeNull()
    member.applied--
    expect(compareStores(engine.state, engine.kernel)).toBeNull()
  })

  it('in values are found during the run at every 512th entry', () => {
    const engine = stableCluster()
    const check = startInvariant(engine, 'stores-agree')
    const writeOne = () => {
      const { applied } = memberOf(engine, 'm2')
      write(engine, leaderOf(engine)?.name)
      advanceUntil(engine, () => engine.state.members.every(m => m.applied === applied + 1), 1_000)
      return check()
    }
    expect(writeOne()).toBeNull()
    corruptStore(memberOf(engine, 'm2'))
    let violation: string | null = null
    while (violation === null && memberOf(engine, 'm2').applied < 600) violation = writeOne()
    expect(violation).toMatch(/^m\d and m\d have both applied entry 512, and their stores differ$/)
  })
})
