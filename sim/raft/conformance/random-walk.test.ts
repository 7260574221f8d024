/**
 * Fuzzes whole Raft groups: messages are lost, duplicated and reordered; members crash and are added, removed, demoted
 * and promoted, by simple and joint changes; logs are compacted; every limit is small enough to be reached. The Raft
 * paper's safety properties (figure 3) must hold after each step, and the group must recover once the faults stop.
 */
import { describe, expect, it } from 'vitest'
import { seedsForSuite } from '../../../tests/support/amount.ts'
import { applyConfChange } from '../membership.ts'
import { termAt } from '../log.ts'
import { createNode, DRAWS_AHEAD, type RaftNode } from '../node.ts'
import { propose, proposeConfChange } from '../propose.ts'
import { advance, hasReady, ready } from '../ready.ts'
import { readIndex } from '../reads.ts'
import { reportSnapshot, reportUnreachable } from '../replicate.ts'
import { compact, createSnapshot } from '../snapshot.ts'
import { step, tick } from '../step.ts'
import { EMPTY_CONF, isJoint } from '../tracker.ts'
import { transferLeader } from '../transfer.ts'
import {
  ConfChangeType,
  EntryType,
  MsgType,
  NONE,
  Role,
  type ConfChange,
  type ConfChangeV2,
  type ConfState,
  type Entry,
  type HardState,
  type Message,
  type Snapshot,
} from '../types.ts'

/** What embeds a node: its disk and its applied state. `node` is null after a crash. */
interface Host {
  node: RaftNode | null
  readonly id: number
  hardState: HardState
  snapshot: Snapshot
  entries: Entry[]
  applied: number
  conf: ConfState
}

const IDS = [1, 2, 3, 4, 5, 6]
const INITIAL_CONF = { ...EMPTY_CONF, voters: [1, 2, 3] }
const { AddNode, AddLearnerNode, RemoveNode } = ConfChangeType
/** Additions are twice as likely, so that the group does not shrink. */
const CHANGE_TYPES = [AddNode, AddNode, RemoveNode, AddLearnerNode]
/** Proposed after the faults have stopped. */
const FINAL_PAYLOAD = 'last'

class RandomWalk {
  private seed: number
  private readonly preVote: boolean
  readonly hosts: Host[]
  inFlight: Message[] = []
  /** The entry applied at each index, by any member. */
  readonly applied = new Map<number, string>()
  private readonly leaderByTerm = new Map<number, number>()
  /** By read id, the lowest index at which that read is linearizable. */
  readonly minIndexByRead = new Map<number, number>()
  lastRequestId = 0
  confChangeCount = 0
  snapshotRestoreCount = 0

  constructor(seed: number, preVote: boolean) {
    this.seed = seed
    this.preVote = preVote
    this.hosts = IDS.map(id => {
      // Future members also get the initial configuration, since they may be sent the log from entry 1.
      const snapshot = { index: 0, term: 0, confState: INITIAL_CONF, data: null }
      return {
        node: null,
        id,
        hardState: { term: 0, vote: NONE, commit: 0 },
        snapshot,
        entries: [],
        applied: 0,
        conf: EMPTY_CONF,
      }
    })
    for (const host of this.hosts) this.start(host)
  }

  /** An integer in [0, n), from a linear congruential generator. */
  randomInt(n: number): number {
    this.seed = (Math.imul(this.seed, 1_664_525) + 1_013_904_223) | 0
    return ((this.seed >>> 8) & 0xffff) % n
  }

  start(host: Host): void {
    host.node = createNode(
      {
        id: host.id,
        electionTick: 5,
        heartbeatTick: 1,
        checkQuorum: true,
        preVote: this.preVote,
        stepDownOnRemoval: true,
        maxInflightMsgs: 2,
        maxSizePerMsg: 40,
        maxCommittedSizePerReady: 60,
        maxUncommittedEntriesSize: 400,
      },
      { hardState: host.hardState, snapshot: host.snapshot, entries: host.entries },
      this.refillDraws([]),
    )
    host.applied = host.snapshot.index
    host.conf = host.snapshot.confState
  }

  /** Refills the random numbers that a node adds to its election timeouts. */
  private refillDraws(list: number[]): number[] {
    while (list.length < DRAWS_AHEAD) list.push(this.randomInt(5))
    return list
  }

  /** Persist, send, apply, advance. */
  settle(host: Host): void {
    const node = host.node as RaftNode
    while (hasReady(node)) {
      const batch = ready(node)
      if (batch.hardState) host.hardState = batch.hardState
      if (batch.snapshot) {
        host.snapshot = batch.snapshot
        host.entries = []
        host.applied = batch.snapshot.index
        host.conf = batch.snapshot.confState
        this.snapshotRestoreCount++
      }
      if (batch.entries.length > 0) {
        const base = host.snapshot.index
        host.entries.length = batch.entries[0].index - base - 1
        host.entries.push(...batch.entries)
      }
      for (const entry of batch.committed) this.apply(host, node, entry)
      for (const m of batch.messages)
        this.inFlight.push(m.type === MsgType.Snap ? this.withCurrentSnapshot(host, node, m) : m)
      for (const read of batch.readStates)
        expect(read.index, `read ${read.context}`).toBeGreaterThanOrEqual(
          this.minIndexByRead.get(read.context) ?? Infinity,
        )
      this.refillDraws(node.draws)
      advance(node, batch)
      node.notes.count = 0
    }
    this.refillDraws(node.draws)
    if (node.role === Role.Leader) {
      expect(this.leaderByTerm.get(node.term) ?? node.config.id, `leader of term ${node.term}`).toBe(node.config.id)
      this.leaderByTerm.set(node.term, node.config.id)
    }
  }

  /** Like etcd's server, sends the current state, whose configuration includes the recipient. */
  private withCurrentSnapshot(host: Host, node: RaftNode, m: Message): Message {
    return {
      ...m,
      snapshot: { index: host.applied, term: termAt(node.log, host.applied), confState: host.conf, data: null },
    }
  }

  private apply(host: Host, node: RaftNode, entry: Entry): void {
    expect(entry.index, `applied by ${host.id}`).toBe(host.applied + 1)
    host.applied = entry.index
    const fingerprint = `${entry.term} ${JSON.stringify(entry.data)}`
    expect(this.applied.get(entry.index) ?? fingerprint, `entry ${entry.index} at ${host.id}`).toBe(fingerprint)
    this.applied.set(entry.index, fingerprint)
    if (entry.type === EntryType.Normal) return
    host.conf = applyConfChange(node, entry.data as ConfChange | ConfChangeV2 | null)
    this.confChangeCount++
  }

  private readonly runningHosts = () => this.hosts.filter(h => h.node !== null)
  private readonly leader = () => this.runningHosts().find(h => h.node?.role === Role.Leader)

  private proposeRandomConfChange(node: RaftNode): void {
    const randomChange = () => ({
      type: CHANGE_TYPES[this.randomInt(CHANGE_TYPES.length)],
      nodeId: 1 + this.randomInt(IDS.length),
    })
    const canRemoveVoters = node.conf.voters.length > 2
    const kind = this.randomInt(4)
    if (isJoint(node.conf) && kind < 2) proposeConfChange(node, null)
    // The host must not propose a change that removes the last voters.
    else if (canRemoveVoters && kind === 2)
      proposeConfChange(node, {
        transition: this.randomInt(2) ? 'joint-explicit' : 'auto',
        changes: [randomChange(), randomChange()],
      })
    else if (canRemoveVoters) proposeConfChange(node, randomChange())
    else proposeConfChange(node, { type: AddNode, nodeId: 1 + this.randomInt(IDS.length) })
  }

  /** Takes one random step. `roll` is a percentile: 68% of the steps handle a message, 8% tick, and so on. */
  takeRandomStep(): void {
    const runningHosts = this.runningHosts()
    const host = this.hosts[this.randomInt(this.hosts.length)]
    const { node } = host
    const roll = this.randomInt(100)
    if (roll < 68) {
      if (this.inFlight.length === 0) return
      // Reorders among the six oldest messages, duplicates 8% of them and drops 8%.
      const [m] = this.inFlight.splice(this.randomInt(Math.min(this.inFlight.length, 6)), 1)
      if (this.randomInt(100) < 8) this.inFlight.push(m)
      if (this.randomInt(100) < 8) return this.dropMessage(m)
      this.deliver(m)
    } else if (roll < 76) {
      for (const h of runningHosts) if (this.randomInt(3) > 0) this.runInput(h, tick)
    } else if (roll < 81) {
      if (node) this.runInput(host, n => propose(n, [`p${++this.lastRequestId}`]))
    } else if (roll < 87) {
      const leader = this.leader()
      if (leader?.node) this.runInput(leader, n => this.proposeRandomConfChange(n))
    } else if (roll < 88) {
      if (node) this.runInput(host, n => transferLeader(n, 1 + this.randomInt(IDS.length)))
    } else if (roll < 91) {
      if (node)
        this.runInput(host, n => {
          // A linearizable read must see everything that any member had applied when it was requested.
          const readId = ++this.lastRequestId
          this.minIndexByRead.set(readId, Math.max(0, ...this.applied.keys()))
          readIndex(n, readId)
        })
    } else if (roll < 96) {
      if (node && host.applied > host.snapshot.index) {
        host.snapshot = createSnapshot(node, host.applied, null, host.conf)
        host.entries = host.entries.filter(e => e.index > host.applied)
        compact(node, Math.max(0, host.applied - this.randomInt(4)))
      }
    } else if (node !== null && roll < 97) {
      // A crash: only the disk survives.
      host.node = null
    } else if (node === null) {
      this.start(host)
      this.settle(host)
    }
  }

  private runInput(host: Host, act: (node: RaftNode) => void): void {
    act(host.node as RaftNode)
    this.settle(host)
  }

  deliver(m: Message): void {
    const to = this.hosts[m.to - 1]
    if (to.node === null) return this.dropMessage(m)
    this.runInput(to, node => step(node, m))
    this.reportDelivery(m, true)
  }

  private dropMessage(m: Message): void {
    this.reportDelivery(m, false)
  }

  /** Reports snapshot results and failed deliveries to the sender, as a transport does. */
  private reportDelivery(m: Message, delivered: boolean): void {
    const from = this.hosts[m.from - 1].node
    if (from === null) return
    if (m.type === MsgType.Snap) reportSnapshot(from, m.to, delivered)
    else if (!delivered) reportUnreachable(from, m.to)
  }

  /** Stops the faults and restarts every node. Returns true once all members have applied a new entry. */
  recover(): boolean {
    for (const host of this.hosts) if (host.node === null) this.start(host)
    for (let t = 0; t < 400; t++) {
      for (const host of this.hosts) this.runInput(host, tick)
      for (let i = 0; i < 500 && this.inFlight.length > 0; i++) this.deliver(this.inFlight.shift() as Message)
      const leader = this.leader()
      // Every 20 ticks, checks whether all members have applied the final payload, and proposes it again if not.
      if (leader?.node && t % 20 === 19) {
        const { conf } = leader.node
        const members = [...conf.voters, ...conf.votersOutgoing, ...conf.learners]
        if (
          members.every(id => this.hosts[id - 1].applied === leader.applied) &&
          this.applied.get(leader.applied)?.includes(FINAL_PAYLOAD)
        )
          return true
        this.runInput(leader, n => propose(n, [FINAL_PAYLOAD]))
      }
    }
    return false
  }
}

describe('on a random walk', () => {
  it.each([false, true])('groups stay safe and recover afterwards (pre-vote %s)', preVote => {
    // 40 of the seeds 1 to 200, or all of them in `npm run test:long`.
    const seeds = seedsForSuite(40, 200)
    let confChangeCount = 0
    let snapshotRestoreCount = 0
    for (const seed of seeds) {
      const walk = new RandomWalk(seed * 7_919, preVote)
      for (let i = 0; i < 3_000; i++) walk.takeRandomStep()
      confChangeCount += walk.confChangeCount
      snapshotRestoreCount += walk.snapshotRestoreCount
      expect(walk.recover(), `seed ${seed}: the group commits again once the faults stop`).toBe(true)
    }
    // Checks that the walks exercised configuration changes and snapshots.
    expect(confChangeCount).toBeGreaterThan(15 * seeds.length)
    expect(snapshotRestoreCount).toBeGreaterThan(2.5 * seeds.length)
  })
})
