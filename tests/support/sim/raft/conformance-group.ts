/**
 * Helpers for testing a group of nodes. Disks are instantaneous, and messages wait in `inFlight` until the test
 * delivers or drops them.
 *
 * Each node takes a snapshot after every applied entry, so a leader always sends its latest state.
 */
import { applyConfChange } from '../../../../sim/raft/membership.ts'
import type { RaftOptions } from '../../../../sim/raft/config.ts'
import { createNode, type RaftNode } from '../../../../sim/raft/node.ts'
import { advance, hasReady, ready } from '../../../../sim/raft/ready.ts'
import { compact, createSnapshot } from '../../../../sim/raft/snapshot.ts'
import { status, type PeerStatus } from './status.ts'
import { step, StepError } from '../../../../sim/raft/step.ts'
import { refill } from './helpers.ts'
import { EMPTY_CONF } from '../../../../sim/raft/tracker.ts'
import {
  EntryType,
  NONE,
  type ConfChange,
  type ConfChangeV2,
  type ConfState,
  type Message,
  type NodeId,
  type Snapshot,
  type Ready,
} from '../../../../sim/raft/types.ts'

export interface Group {
  readonly nodes: RaftNode[]
  readonly inFlight: Message[]
  /** Applied payloads, by member id. */
  readonly applied: unknown[][]
  /** The last applied configuration, by member id. */
  readonly confs: ConfState[]
  /** Responses that were refused because their sender is not a member. */
  readonly refusedResponses: Message[]
}

export interface GroupOptions extends Partial<RaftOptions> {
  readonly index?: number
  readonly conf?: Partial<ConfState>
}

export function emptyGroup(): Group {
  // Member ids start at 1, so index 0 of `applied` and `confs` is a placeholder.
  return { nodes: [], inFlight: [], applied: [[]], confs: [EMPTY_CONF], refusedResponses: [] }
}

/** Members 1 to n, all voters by default, whose logs start after a snapshot of term 1. */
export function groupOf(n: number, options: GroupOptions = {}): Group {
  const group = emptyGroup()
  const voters = Array.from({ length: n }, (_, i) => i + 1)
  for (let i = 0; i < n; i++) addNode(group, { index: 10, conf: { voters }, ...options })
  return group
}

/** Adds a node and returns its id. Without `conf`, its log and configuration are empty. */
export function addNode(group: Group, { index = 0, conf, ...options }: GroupOptions = {}): NodeId {
  const id = group.nodes.length + 1
  const confState = { ...EMPTY_CONF, ...conf }
  const snapshot: Snapshot | null = conf === undefined ? null : { index, term: 1, confState, data: null }
  const node = createNode(
    {
      id,
      electionTick: 3,
      heartbeatTick: 1,
      checkQuorum: false,
      preVote: false,
      maxSizePerMsg: Infinity,
      maxInflightMsgs: 1_000,
      ...options,
    },
    {
      hardState: { term: snapshot === null ? 0 : 1, vote: NONE, commit: index },
      snapshot,
      entries: [],
      applied: index,
    },
    // The random ticks added to successive election timeouts: none.
    [0, 0, 0, 0, 0],
  )
  group.nodes.push(node)
  group.applied.push([])
  group.confs.push(confState)
  return id
}

export const nodeOf = (group: Group, id: NodeId): RaftNode => group.nodes[id - 1]

export function handleReady(group: Group, id: NodeId): Ready {
  const node = nodeOf(group, id)
  refill(node)
  const batch = ready(node)
  if (batch.snapshot !== null) {
    group.confs[id] = batch.snapshot.confState
    group.applied[id] = [...((batch.snapshot.data as unknown[]) ?? [])]
  }
  for (const entry of batch.committed) {
    if (entry.type !== EntryType.Normal)
      group.confs[id] = applyConfChange(node, entry.data as ConfChange | ConfChangeV2 | null)
    else if (entry.data !== null) group.applied[id].push(entry.data)
    createSnapshot(node, entry.index, [...group.applied[id]], group.confs[id])
  }
  group.inFlight.push(...batch.messages)
  advance(node, batch)
  refill(node)
  return batch
}

export function receive(group: Group, id: NodeId, matches: (m: Message) => boolean = () => true): Message[] {
  const received = group.inFlight.filter(m => m.to === id && matches(m))
  const rest = group.inFlight.filter(m => !received.includes(m))
  group.inFlight.splice(0, Infinity, ...rest)
  for (const m of received) {
    refill(nodeOf(group, id))
    if (step(nodeOf(group, id), m) === StepError.PeerNotFound) group.refusedResponses.push(m)
  }
  return received
}

export function dropMessages(group: Group, id: NodeId): Message[] {
  const lost = group.inFlight.filter(m => m.to === id)
  group.inFlight.splice(0, Infinity, ...group.inFlight.filter(m => m.to !== id))
  return lost
}

/** Processes messages and `Ready` batches for these members (all by default) until none is left. */
export function stabilize(group: Group, ...ids: readonly NodeId[]): void {
  const activeIds = ids.length > 0 ? ids : group.nodes.map(n => n.config.id)
  for (let round = 0, isBusy = true; isBusy; round++) {
    if (round > 1_000) throw new Error('the group never falls quiet')
    isBusy = false
    for (const id of activeIds) {
      while (hasReady(nodeOf(group, id))) {
        handleReady(group, id)
        isBusy = true
      }
    }
    for (const id of activeIds) isBusy = receive(group, id).length > 0 || isBusy
  }
}

export function compactLog(group: Group, id: NodeId, index: number): void {
  compact(nodeOf(group, id), index)
}

export function peerStatus(group: Group, leader: NodeId, id: NodeId): PeerStatus | undefined {
  return status(nodeOf(group, leader)).progress.find(p => p.id === id)
}
