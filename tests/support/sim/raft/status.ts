/** Read-only copies of a Raft node's state (etcd's status.go). */
import type { RaftNode } from '../../../../sim/raft/node.ts'
import { isPaused, type ProgressState } from '../../../../sim/raft/progress.ts'
import { isFull } from '../../../../sim/raft/inflights.ts'
import { Role, type ConfState, type NodeId } from '../../../../sim/raft/types.ts'

export interface PeerStatus {
  readonly id: NodeId
  readonly match: number
  readonly next: number
  readonly state: ProgressState
  readonly paused: boolean
  /** Index of the in-flight snapshot, or 0. */
  readonly pendingSnapshot: number
  readonly recentActive: boolean
  readonly isLearner: boolean
  /** Number of in-flight appends; `full` is true at the limit. */
  readonly inflight: number
  readonly full: boolean
}

export interface Status {
  readonly id: NodeId
  readonly role: Role
  readonly lead: NodeId
  readonly term: number
  readonly vote: NodeId
  readonly commit: number
  readonly applied: number
  readonly leadTransferee: NodeId
  readonly conf: ConfState
  /** Each member's progress, by ascending id. Empty unless the node is the leader. */
  readonly progress: readonly PeerStatus[]
}

export function status(node: RaftNode): Status {
  const { config, role, lead, term, vote, leadTransferee, conf, log } = node
  const progress =
    role !== Role.Leader
      ? []
      : node.progress.map(p => ({
          id: p.id,
          match: p.match,
          next: p.next,
          state: p.flow,
          paused: isPaused(p),
          pendingSnapshot: p.pendingSnapshot,
          recentActive: p.recentActive,
          isLearner: p.isLearner,
          inflight: p.inflights.count,
          full: isFull(p.inflights),
        }))
  return {
    id: config.id,
    role,
    lead,
    term,
    vote,
    commit: log.committed,
    applied: log.applied,
    leadTransferee,
    conf,
    progress,
  }
}
