/**
 * Configuration changes (etcd's confchange/confchange.go and restore.go), as pure functions that return the next
 * configuration and progress, or an error message.
 *
 * A simple change adds or removes at most one voter, so any old majority and any new majority share a member. Larger
 * changes go through a joint configuration (paper §6), in which decisions need a majority of both the old (outgoing)
 * and the new (incoming) voters. A demoted voter stays an outgoing voter meanwhile and waits in `learnersNext`.
 */
import { createProgress, type Progress, type InflightLimits } from './progress.ts'
import { EMPTY_CONF, isJoint } from './tracker.ts'
import {
  ConfChangeType,
  type ConfChange,
  type ConfChangeSingle,
  type ConfChangeV2,
  type ConfState,
  type NodeId,
} from './types.ts'

export interface Membership {
  readonly conf: ConfState
  readonly progress: readonly Progress[]
}

export interface ChangeContext {
  /** Last index of the log, where probing of a new member starts. */
  readonly lastIndex: number
  readonly inflightLimits: InflightLimits
}

/** The next configuration, or the reason the change is invalid. */
export type ChangeResult = (Membership & { readonly error?: undefined }) | { readonly error: string }

export const EMPTY_MEMBERSHIP: Membership = { conf: EMPTY_CONF, progress: [] }

/** Converts a change to the V2 form (raftpb/confchange.go AsV2). Null means "leave the joint configuration". */
export function asV2(change: ConfChange | ConfChangeV2 | null): ConfChangeV2 {
  if (change === null) return { transition: 'auto', changes: [] }
  if ('changes' in change) return change
  return { transition: 'auto', changes: [{ type: change.type, nodeId: change.nodeId }], context: change.context }
}

/** Applies a change, through joint consensus if it requires that (raftpb/confchange.go EnterJoint). */
export function applyChange(
  from: Membership,
  { transition, changes }: ConfChangeV2,
  context: ChangeContext,
): ChangeResult {
  if (transition === 'auto' && changes.length === 0) return leaveJoint(from)
  if (transition !== 'auto' || changes.length > 1)
    return enterJoint(from, transition !== 'joint-explicit', changes, context)
  return applySimpleChange(from, changes, context)
}

interface Draft {
  readonly voters: Set<NodeId>
  readonly votersOutgoing: Set<NodeId>
  readonly learners: Set<NodeId>
  readonly learnersNext: Set<NodeId>
  autoLeave: boolean
  readonly progress: Map<NodeId, Progress>
}

/** Applies changes that add or remove at most one voter in total. Invalid in a joint configuration. */
export function applySimpleChange(
  from: Membership,
  changes: readonly ConfChangeSingle[],
  context: ChangeContext,
): ChangeResult {
  if (isJoint(from.conf)) return { error: "can't apply simple config change in joint config" }
  const draft = draftOf(from)
  const error = apply(draft, changes, context)
  if (error !== null) return { error }
  const changedVoterCount =
    [...draft.voters].filter(id => !from.conf.voters.includes(id)).length +
    from.conf.voters.filter(id => !draft.voters.has(id)).length
  if (changedVoterCount > 1) return { error: 'more than one voter changed without entering joint config' }
  return finishDraft(draft)
}

/** Turns (1 2 3) into (1 2 3)&&(1 2 3), then changes the incoming half: C_new,old in Ongaro's thesis, §4.3. */
export function enterJoint(
  from: Membership,
  autoLeave: boolean,
  changes: readonly ConfChangeSingle[],
  context: ChangeContext,
): ChangeResult {
  if (isJoint(from.conf)) return { error: 'config is already joint' }
  if (from.conf.voters.length === 0) return { error: "can't make a zero-voter config joint" }
  const draft = draftOf(from)
  for (const id of from.conf.voters) draft.votersOutgoing.add(id)
  const error = apply(draft, changes, context)
  if (error !== null) return { error }
  draft.autoLeave = autoLeave
  return finishDraft(draft)
}

/** Drops the outgoing voters and turns `learnersNext` into learners. */
export function leaveJoint(from: Membership): ChangeResult {
  if (!isJoint(from.conf)) return { error: "can't leave a non-joint config" }
  const draft = draftOf(from)
  for (const id of draft.learnersNext) {
    draft.learners.add(id)
    const progress = draft.progress.get(id)
    if (progress) progress.isLearner = true
  }
  draft.learnersNext.clear()
  for (const id of draft.votersOutgoing) {
    if (!draft.voters.has(id) && !draft.learners.has(id)) draft.progress.delete(id)
  }
  draft.votersOutgoing.clear()
  draft.autoLeave = false
  return finishDraft(draft)
}

/** Builds a configuration from scratch. For a joint one, adds the outgoing voters and then enters joint consensus. */
export function restore(conf: ConfState, context: ChangeContext): ChangeResult {
  const changeOfType = (type: ConfChangeType) => (nodeId: NodeId) => ({ type, nodeId })
  const incomingChanges = [
    ...conf.votersOutgoing.map(changeOfType(ConfChangeType.RemoveNode)),
    ...conf.voters.map(changeOfType(ConfChangeType.AddNode)),
    ...conf.learners.map(changeOfType(ConfChangeType.AddLearnerNode)),
    ...conf.learnersNext.map(changeOfType(ConfChangeType.AddLearnerNode)),
  ]
  const joint = isJoint(conf)
  let result: ChangeResult = EMPTY_MEMBERSHIP
  for (const single of joint ? conf.votersOutgoing.map(changeOfType(ConfChangeType.AddNode)) : incomingChanges) {
    result = applySimpleChange(result, [single], context)
    if (result.error !== undefined) return result
  }
  return joint ? enterJoint(result, conf.autoLeave, incomingChanges, context) : result
}

function apply(draft: Draft, changes: readonly ConfChangeSingle[], context: ChangeContext): string | null {
  for (const { type, nodeId } of changes) {
    // The code that embeds the node cancels a committed change by setting its node id to 0.
    if (nodeId === 0) continue
    if (type === ConfChangeType.AddNode) makeVoter(draft, nodeId, context)
    else if (type === ConfChangeType.AddLearnerNode) makeLearner(draft, nodeId, context)
    else if (type === ConfChangeType.RemoveNode) remove(draft, nodeId)
    else if (type !== ConfChangeType.UpdateNode) return `unexpected conf type ${String(type)}`
  }
  return draft.voters.size === 0 ? 'removed all voters' : null
}

function makeVoter(draft: Draft, id: NodeId, context: ChangeContext): void {
  const progress = draft.progress.get(id)
  if (progress === undefined) {
    addMember(draft, id, false, context)
    return
  }
  progress.isLearner = false
  draft.learners.delete(id)
  draft.learnersNext.delete(id)
  draft.voters.add(id)
}

function makeLearner(draft: Draft, id: NodeId, context: ChangeContext): void {
  const progress = draft.progress.get(id)
  if (progress === undefined) {
    addMember(draft, id, true, context)
    return
  }
  if (progress.isLearner) return
  remove(draft, id)
  draft.progress.set(id, progress)
  if (draft.votersOutgoing.has(id)) {
    draft.learnersNext.add(id)
  } else {
    progress.isLearner = true
    draft.learners.add(id)
  }
}

/** A voter of the outgoing half keeps its progress. */
function remove(draft: Draft, id: NodeId): void {
  if (!draft.progress.has(id)) return
  draft.voters.delete(id)
  draft.learners.delete(id)
  draft.learnersNext.delete(id)
  if (!draft.votersOutgoing.has(id)) draft.progress.delete(id)
}

function addMember(draft: Draft, id: NodeId, isLearner: boolean, { lastIndex, inflightLimits }: ChangeContext): void {
  if (isLearner) draft.learners.add(id)
  else draft.voters.add(id)
  const progress = createProgress(id, Math.max(lastIndex, 1), isLearner, inflightLimits)
  // A new member has had no time to respond, so check-quorum must not count it as inactive.
  progress.recentActive = true
  draft.progress.set(id, progress)
}

function draftOf({ conf, progress }: Membership): Draft {
  return {
    voters: new Set(conf.voters),
    votersOutgoing: new Set(conf.votersOutgoing),
    learners: new Set(conf.learners),
    learnersNext: new Set(conf.learnersNext),
    autoLeave: conf.autoLeave,
    progress: new Map(progress.map(p => [p.id, { ...p }])),
  }
}

const ascending = (ids: Set<NodeId>) => [...ids].sort((a, b) => a - b)

function finishDraft(draft: Draft): Membership {
  const conf: ConfState = {
    voters: ascending(draft.voters),
    votersOutgoing: ascending(draft.votersOutgoing),
    learners: ascending(draft.learners),
    learnersNext: ascending(draft.learnersNext),
    autoLeave: draft.autoLeave,
  }
  const progress = [...draft.progress.values()].sort((a, b) => a.id - b.id)
  assertConsistent(conf, progress)
  return { conf, progress }
}

/** confchange.go checkInvariants: no member is both voter and learner, and every member has a progress. */
function assertConsistent(conf: ConfState, progress: readonly Progress[]): void {
  const fail = (reason: string) => {
    throw new Error(`invariant confchange/consistent: ${reason}`)
  }
  const requireProgress = (id: NodeId) => progress.find(p => p.id === id) ?? fail(`no progress for ${id}`)
  for (const id of [...conf.voters, ...conf.votersOutgoing]) requireProgress(id)
  for (const id of conf.learnersNext) {
    if (!conf.votersOutgoing.includes(id)) fail(`${id} is in LearnersNext, but not Voters[1]`)
    if (requireProgress(id)?.isLearner) fail(`${id} is in LearnersNext, but is already marked as learner`)
  }
  for (const id of conf.learners) {
    if (conf.votersOutgoing.includes(id)) fail(`${id} is in Learners and Voters[1]`)
    if (conf.voters.includes(id)) fail(`${id} is in Learners and Voters[0]`)
    if (!requireProgress(id)?.isLearner) fail(`${id} is in Learners, but is not marked as learner`)
  }
}
