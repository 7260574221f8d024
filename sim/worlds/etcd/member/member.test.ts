/**
 * Tests a simulated etcd member's server loop: disk syncs, crashes, pauses and ticks. Times are in µs.
 *
 * The default cluster has three members, m1 to m3, and `write` puts x=v. Entry 1 of the log is the leader's empty
 * entry, so the first write is entry 2.
 */
import { describe, expect, it } from 'vitest'
import { stepEngine } from '../../../kernel/world.ts'
import { EMPTY_CONF, MsgType, Role, type Message, type Snapshot } from '../../../raft/index.ts'
import { Outcome, type Member } from '../state.ts'
import {
  act,
  cluster,
  followersOf,
  leaderOf,
  memberOf,
  open,
  advanceBy,
  advanceUntil,
  stableCluster,
  randomFaults,
  decodeEvents,
  write,
  type EtcdEngine,
} from '../../../../tests/support/sim/etcd/helpers.ts'
import { replay } from './wal.ts'
import { ScheduledKind, pendingEntries } from '../scheduled.ts'

/** What a member's disk would give back after a crash at this instant. */
function durableStateOf({ wal, disk }: Member) {
  const { hardState, entries } = replay(EMPTY_SNAPSHOT, wal, disk.records.slice(0, disk.durable))
  return { term: hardState.term, vote: hardState.vote, entries }
}
const EMPTY_SNAPSHOT: Snapshot = { index: 0, term: 0, confState: EMPTY_CONF, data: null }

/** Calls `onSend` for each Raft message as it is sent. */
function runAndObserveMessages(engine: EtcdEngine, until: number, onSend: (m: Message, sender: Member) => void): void {
  let seq = engine.kernel.queue.nextSeq
  while (stepEngine(engine, until)) {
    for (const scheduled of pendingEntries(engine.kernel.queue)) {
      if (scheduled.seq >= seq && scheduled.kind === ScheduledKind.Message) {
        const message = scheduled.body
        onSend(message, engine.state.members[message.from - 1])
      }
    }
    seq = engine.kernel.queue.nextSeq
  }
}

describe('persist, then send', () => {
  it('every vote and acknowledgement is durable before it is sent, under random faults', () => {
    let votes = 0
    let acks = 0
    for (let seed = 1; seed <= 25; seed++) {
      const { description, actions, until } = randomFaults(seed)
      const engine = open(description, seed)
      const onSend = (m: Message, sender: Member) => {
        const durable = durableStateOf(sender)
        const expectDurableVote = (candidateId: number) => {
          votes++
          // A later durable term is safe too: the member cannot vote in an earlier one.
          const isVoteDurable = durable.term > m.term || (durable.term === m.term && durable.vote === candidateId)
          expect(isVoteDurable, `seed ${seed}: ${sender.name} votes for ${candidateId} in term ${m.term}`).toBe(true)
        }
        if (m.type === MsgType.VoteResp && !m.reject) {
          expectDurableVote(m.to)
        } else if (m.type === MsgType.Vote) {
          expectDurableVote(m.from)
        } else if (m.type === MsgType.AppResp && !m.reject && m.index > 0) {
          acks++
          expect(durable.entries.length, `seed ${seed}: ${sender.name} acknowledges ${m.index}`).toBeGreaterThanOrEqual(
            m.index,
          )
        }
      }
      for (const { at, action } of actions) {
        runAndObserveMessages(engine, at, onSend)
        engine.world.act(engine.state, engine.kernel, action)
      }
      runAndObserveMessages(engine, until, onSend)
    }
    expect(votes).toBeGreaterThan(100)
    expect(acks).toBeGreaterThan(1_000)
  })

  it('a follower responds only after its sync', () => {
    const engine = stableCluster()
    const firstEventIndex = engine.kernel.trace.count
    write(engine, leaderOf(engine)?.name)
    advanceBy(engine, 20_000)
    const follower = followersOf(engine)[0].id
    const followerEvents = decodeEvents(engine.kernel.trace, firstEventIndex).filter(
      e => e.member === follower || e.from === follower,
    )
    const order = followerEvents
      .map(e => (e.event === 'message-sent' ? e.message : e.event))
      .filter(name => ['sync-began', 'sync-ended', 'MsgAppResp'].includes(name as string))
    expect(order.slice(0, 3)).toEqual(['sync-began', 'sync-ended', 'MsgAppResp'])
  })

  it('a leader sends appends in parallel with its own sync', () => {
    const engine = stableCluster()
    const leader = leaderOf(engine) as Member
    const firstEventIndex = engine.kernel.trace.count
    write(engine, leader.name)
    advanceBy(engine, 20_000)
    const events = decodeEvents(engine.kernel.trace, firstEventIndex)
    const appended = events.find(e => e.event === 'appended')
    const sent = events.filter(e => e.event === 'message-sent' && e.message === 'MsgApp' && e.entries === 1)
    const synced = events.find(e => e.event === 'sync-ended' && e.member === leader.id)
    expect(sent.map(e => e.at)).toEqual([appended?.at, appended?.at])
    expect(synced?.at).toBeGreaterThanOrEqual((appended?.at as number) + 1_000)
  })

  it('a leader with a slow disk commits on the disks of the two others', () => {
    const engine = stableCluster()
    const leader = leaderOf(engine) as Member
    Object.assign(leader.disk, { settings: { fsync: 400_000, jitter: 0 } })
    const request = write(engine, leader.name)
    advanceBy(engine, 20_000)
    expect(leader.disk.syncing).toBeGreaterThanOrEqual(0)
    expect(leader.node?.log.committed).toBe(2)
    // Applied with the next Ready, and that one waits for the write under way.
    advanceBy(engine, 500_000)
    expect(request.outcome).toBe(Outcome.Ok)
  })

  it('only the last acknowledgement of a batch is sent', () => {
    const engine = stableCluster(cluster({ settings: { fsync: 20_000, fsyncJitter: 0 } }))
    const leader = leaderOf(engine) as Member
    Object.assign(leader.disk, { settings: { fsync: 0, jitter: 0 } })
    const firstEventIndex = engine.kernel.trace.count
    for (let i = 0; i < 5; i++) {
      write(engine, leader.name, String(i))
      advanceBy(engine, 2_000)
    }
    advanceBy(engine, 60_000)
    const acks = decodeEvents(engine.kernel.trace, firstEventIndex).filter(
      e => e.event === 'message-sent' && e.message === 'MsgAppResp' && e.from === followersOf(engine)[0].id,
    )
    expect(acks.length).toBeLessThan(5)
    expect(acks.at(-1)?.index).toBe(6)
  })

  it('a commit index alone costs no sync', () => {
    const engine = stableCluster()
    const firstEventIndex = engine.kernel.trace.count
    write(engine, leaderOf(engine)?.name)
    advanceBy(engine, 300_000)
    const syncs = decodeEvents(engine.kernel.trace, firstEventIndex).filter(e => e.event === 'sync-began')
    expect(syncs.map(e => e.member).sort()).toEqual([1, 2, 3])
    expect(syncs.every(e => e.entries === 1)).toBe(true)
    expect(engine.state.members.map(m => m.node?.log.committed)).toEqual([2, 2, 2])
  })
})

describe('a crash', () => {
  it('before the sync ends loses the vote', () => {
    const engine = open(cluster({ settings: { fsync: 5_000, fsyncJitter: 0 } }))
    advanceUntil(engine, () =>
      engine.state.members.some(m => m.node?.vote && m.node.role === Role.Follower && m.disk.syncing >= 0),
    )
    const voter = engine.state.members.find(
      m => m.node?.vote && m.node.role === Role.Follower && m.disk.syncing >= 0,
    ) as Member
    expect(voter.node?.term).toBe(1)
    act(engine, { type: 'crash', member: voter.name })
    act(engine, { type: 'restart', member: voter.name })
    expect([voter.node?.term, voter.node?.vote]).toEqual([0, 0])
  })

  it('before the sync ends loses unacknowledged entries, which the leader resends', () => {
    const engine = stableCluster(cluster({ settings: { fsync: 5_000, fsyncJitter: 0 } }))
    const follower = followersOf(engine)[0]
    const request = write(engine, leaderOf(engine)?.name)
    advanceUntil(engine, () => follower.node?.log.entries.length === 2)
    expect(follower.disk.syncing).toBeGreaterThanOrEqual(0)
    act(engine, { type: 'crash', member: follower.name })
    act(engine, { type: 'restart', member: follower.name })
    expect(follower.node?.log.entries).toHaveLength(1)
    advanceBy(engine, 1_000_000)
    expect(follower.node?.log.committed).toBe(2)
    expect(request.outcome).toBe(Outcome.Ok)
  })

  it('keeps term, vote and log that were synced, and rebuilds the store from the log', () => {
    const engine = stableCluster()
    for (const value of ['1', '2', '3']) {
      write(engine, undefined, value)
      advanceBy(engine, 100_000)
    }
    const [member] = followersOf(engine)
    const before = {
      term: member.node?.term,
      vote: member.node?.vote,
      entries: [...(member.node?.log.entries ?? [])],
      store: new Map(member.store.newest),
      revision: member.store.revision,
    }
    act(engine, { type: 'crash', member: member.name })
    expect(member.node).toBeNull()
    advanceBy(engine, 50_000)
    act(engine, { type: 'restart', member: member.name })
    expect([member.node?.term, member.node?.vote, member.node?.role]).toEqual([before.term, before.vote, Role.Follower])
    expect(member.node?.log.entries).toEqual(before.entries)
    advanceBy(engine, 500_000)
    expect([member.store.newest, member.store.revision]).toEqual([before.store, before.revision])
    expect(member.store.newest.get('x')).toMatchObject({ value: '3', modRevision: 4 })
  })

  it('of all members loses no acknowledged write', () => {
    const engine = stableCluster()
    const request = write(engine)
    advanceUntil(engine, () => request.outcome === Outcome.Ok)
    for (const type of ['lose-site', 'restore-site'] as const) act(engine, { type, site: 'A' })
    advanceUntil(engine, () => leaderOf(engine) !== undefined)
    advanceBy(engine, 300_000)
    expect(engine.state.members.map(m => m.store.newest.get('x')?.value)).toEqual(['v', 'v', 'v'])
  })

  it('cancels the old process’s timers, so restarts do not speed up ticking', () => {
    const engine = stableCluster()
    const [member] = followersOf(engine)
    act(engine, { type: 'isolate', member: member.name })
    for (let i = 0; i < 5; i++)
      for (const type of ['crash', 'restart'] as const) act(engine, { type, member: member.name })
    const restartedAt = engine.kernel.now
    advanceUntil(engine, () => member.node?.role === Role.Candidate)
    expect(engine.kernel.now - restartedAt).toBeGreaterThan(900_000)
    expect(engine.kernel.now - restartedAt).toBeLessThan(2_000_000)
  })
})

describe('a paused leader', () => {
  const clusterWithPausedLeader = (duration: number, seed = 1) => {
    const engine = stableCluster(cluster({ client: { deadline: 9_000_000 } }), seed)
    const oldLeader = leaderOf(engine) as Member
    act(engine, { type: 'pause', member: oldLeader.name })
    return {
      engine,
      oldLeader,
      resume: () => {
        advanceBy(engine, duration)
        act(engine, { type: 'resume', member: oldLeader.name })
      },
    }
  }

  it('is replaced, and becomes a follower when it resumes', () => {
    const { engine, oldLeader, resume } = clusterWithPausedLeader(4_000_000)
    resume()
    expect(oldLeader.node?.role).toBe(Role.Leader)
    const newLeaders = engine.state.members.filter(m => m !== oldLeader && m.node?.role === Role.Leader)
    expect(newLeaders).toHaveLength(1)
    expect(newLeaders[0].node?.term).toBeGreaterThan(oldLeader.node?.term as number)
    advanceBy(engine, 200_000)
    expect([oldLeader.node?.role, oldLeader.node?.lead]).toEqual([Role.Follower, newLeaders[0].id])
  })

  it('stays leader after a short pause', () => {
    const { engine, oldLeader, resume } = clusterWithPausedLeader(500_000)
    resume()
    advanceBy(engine, 1_000_000)
    expect([leaderOf(engine), oldLeader.node?.term]).toEqual([oldLeader, 1])
  })

  it('handles a single missed tick and keeps its tick phase', () => {
    const { engine, oldLeader, resume } = clusterWithPausedLeader(500_000)
    const firstEventIndex = engine.kernel.trace.count
    resume()
    advanceBy(engine, 250_000)
    const heartbeats = decodeEvents(engine.kernel.trace, firstEventIndex).filter(
      e =>
        e.event === 'message-sent' && e.message === 'MsgHeartbeat' && e.from === oldLeader.id && e.to !== oldLeader.id,
    )
    const sendTimes = [...new Set(heartbeats.map(e => e.at))]
    expect(sendTimes[0]).toBe(engine.kernel.now - 250_000)
    expect(sendTimes.slice(1).every(at => (at - oldLeader.tickPhase) % 100_000 === 0)).toBe(true)
    expect(sendTimes.length).toBeLessThanOrEqual(4)
  })

  it('loses or forwards a buffered write, depending on which connection it reads first', () => {
    const results = Array.from({ length: 12 }, (_, seed) => {
      const { engine, oldLeader, resume } = clusterWithPausedLeader(4_000_000, seed + 1)
      const request = write(engine, oldLeader.name)
      resume()
      advanceBy(engine, 9_000_000)
      const replicaCount = engine.state.members.filter(m => m.store.newest.has('x')).length
      return `${request.outcome === Outcome.Ok ? 'ok' : 'unknown'} ${replicaCount}`
    })
    expect([...new Set(results)].sort()).toEqual(['ok 3', 'unknown 0'])
  })

  it('forwards a write sent after a new leader was elected', () => {
    const { engine, oldLeader, resume } = clusterWithPausedLeader(500_000)
    advanceUntil(engine, () => engine.state.members.some(m => m !== oldLeader && m.node?.role === Role.Leader))
    advanceBy(engine, 200_000)
    const request = write(engine, oldLeader.name)
    resume()
    advanceBy(engine, 500_000)
    expect(request.outcome).toBe(Outcome.Ok)
  })
})

describe('ticks', () => {
  it('have a random phase for each member', () => {
    // `tickPhase` is the time of a member's first tick, drawn from its random generator `tickPhaseRandom`.
    const membersForSeed = (seed: number) => open(cluster({ members: 5 }), seed).state.members
    const engine = open(cluster({ members: 5 }))
    advanceBy(engine, 0)
    const tickPhases = engine.state.members.map(m => m.tickPhase)
    expect(new Set(tickPhases).size).toBe(5)
    expect(tickPhases.every(p => p >= 1 && p <= 100_000)).toBe(true)
    expect(membersForSeed(1)[0].tickPhaseRandom).not.toEqual(membersForSeed(2)[0].tickPhaseRandom)
  })

  it('are advanced once after a start, when two peers are connected', () => {
    const engine = open()
    advanceBy(engine, 1_000_000)
    const advanced = decodeEvents(engine.kernel.trace).filter(e => e.event === 'ticks-advanced')
    expect(advanced.map(e => [e.at, e.member, e.ticks])).toEqual([1, 2, 3].map(member => [50_000, member, 8]))
  })

  it('are not advanced while only one peer is there', () => {
    const description = cluster()
    const engine = open({
      ...description,
      members: description.members.map((m, i) => ({ ...m, startAt: i === 2 ? 3_000_000 : 0 })),
    })
    advanceBy(engine, 2_900_000)
    expect(decodeEvents(engine.kernel.trace).filter(e => e.event === 'ticks-advanced')).toEqual([])
    advanceBy(engine, 200_000)
    expect(decodeEvents(engine.kernel.trace).filter(e => e.event === 'ticks-advanced')).toHaveLength(3)
  })
})

describe('a cluster of one', () => {
  it('skips the election timeout at first start, but not on a restart without a snapshot', () => {
    const engines = Array.from({ length: 50 }, (_, seed) => {
      const engine = open(cluster({ members: 1 }), seed + 1)
      advanceUntil(engine, () => leaderOf(engine) !== undefined)
      return engine
    })
    const electionTimes = engines.map(engine => engine.kernel.now)
    expect(Math.max(...electionTimes)).toBeLessThanOrEqual(1_000_100)
    expect(Math.min(...electionTimes)).toBeLessThan(150_000)
    const engine = engines[0]
    for (const type of ['crash', 'restart'] as const) act(engine, { type, member: 'm1' })
    advanceBy(engine, 850_000)
    expect(leaderOf(engine)).toBeUndefined()
    advanceUntil(engine, () => leaderOf(engine) !== undefined)
  })

  it('elects itself and commits on its own disk', () => {
    const engine = stableCluster(cluster({ members: 1 }))
    const request = write(engine)
    advanceBy(engine, 50_000)
    expect([leaderOf(engine)?.name, request.outcome]).toEqual(['m1', Outcome.Ok])
    expect(memberOf(engine, 'm1').store.newest.get('x')?.value).toBe('v')
  })
})
