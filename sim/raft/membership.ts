/**
 * Applies configuration changes to a node (raft.go applyConfChange, switchToConfig, promotable, appliedTo). A change
 * takes effect on each member when that member applies its entry. etcd's server makes only simple changes; joint
 * consensus is a feature of the library.
 *
 * The host is the code that embeds the node. `emitNote` records a trace event (see `Note` in types.ts).
 */
import { asV2, applyChange, type Membership } from './confchange.ts'
import { maybeCommit } from './commit.ts'
import { lastIndex } from './log.ts'
import { becomeFollower, emitNote, type RaftNode } from './node.ts'
import { proposeConfChange } from './propose.ts'
import { broadcastAppend, sendAppend } from './replicate.ts'
import { isJoint, isVoter, positionOf, progressOf, setMembership } from './tracker.ts'
import { abortTransfer } from './transfer.ts'
import { EntryType, NONE, Note, Role, Reason, type ConfChange, type ConfChangeV2, type ConfState } from './types.ts'

/**
 * Called by the host with the `data` of a committed configuration entry; returns the new configuration. To cancel the
 * change, the host skips the call or sets the node id to 0.
 *
 * @throws when the change is invalid in the current configuration
 */
export function applyConfChange(node: RaftNode, change: ConfChange | ConfChangeV2 | null): ConfState {
  const result = applyChange(node, asV2(change), { lastIndex: lastIndex(node.log), inflightLimits: node.config })
  if (result.error !== undefined) throw new Error(`invariant confchange/possible: ${result.error}`)
  return switchToConfig(node, result)
}

/** Installs a configuration. A leader then rechecks its own role, the commit index and any leadership transfer. */
export function switchToConfig(node: RaftNode, { conf, progress }: Membership): ConfState {
  const votes = progress.map(({ id }) => node.votes[positionOf(node, id)] ?? 0)
  setMembership(node, conf, [...progress])
  node.votes = votes
  emitNote(
    node,
    Note.ConfChanged,
    conf.voters.length,
    conf.learners.length,
    isJoint(conf) ? 1 : 0,
    conf.votersOutgoing.length,
  )
  if (node.role !== Role.Leader) return conf
  const ownProgress = progressOf(node, node.config.id)
  if (ownProgress === undefined || ownProgress.isLearner) {
    // By default, a removed leader keeps leading until the others elect a new one.
    if (node.config.stepDownOnRemoval) becomeFollower(node, node.term, NONE, Reason.NotMember)
    return conf
  }
  if (maybeCommit(node)) {
    // The new set of voters has committed more entries.
    broadcastAppend(node)
  } else {
    // Probes new members now instead of after the next heartbeat.
    for (const other of node.progress) if (other.id !== node.config.id) sendAppend(node, other, false)
  }
  if (node.leadTransferee !== NONE && !isVoter(node, node.leadTransferee)) abortTransfer(node)
  return conf
}

/** A node may campaign if it is a voter and has no snapshot waiting to be applied. */
export function promotable(node: RaftNode): boolean {
  const ownProgress = progressOf(node, node.config.id)
  return ownProgress !== undefined && !ownProgress.isLearner && node.log.pendingSnapshot === null
}

/** While a committed configuration change is unapplied, the node does not know who the voters are. */
export function hasUnappliedConfChange({ log }: RaftNode): boolean {
  for (let i = Math.max(log.applied, log.offset) + 1; i <= log.committed; i++) {
    if (log.entries[i - log.offset - 1].type !== EntryType.Normal) return true
  }
  return false
}

export function maybeLeaveJoint(node: RaftNode): void {
  if (!node.conf.autoLeave || node.role !== Role.Leader || node.log.applied < node.pendingConfIndex) return
  proposeConfChange(node, null)
}
