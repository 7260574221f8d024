/**
 * Decides what is written around an etcd member's circle: its role or why it is stopped, what happened to its disk, and
 * its latest value.
 */
import type { EtcdView, MemberView } from '../../../sim/ui/etcd.ts'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import { siteTone, type Tone } from '../../../core/drawing/tones.ts'
import { isCommitted } from './log-lines.ts'
import { hasTwoTruths } from './responses.ts'
import { isCandidate, isLeader } from './roles.ts'
import { hasQuorum, findLeaderOrFallback, votersOf } from './tally.ts'
import { describeMember, isSiteLost, isStoppedWithoutData, briefRoleLabel, formatKeyValue } from './labels.ts'

interface StatusLabel {
  readonly text: string
  readonly tone: Tone
  readonly icon?: IconName
}

export type ValueState = 'committed' | 'uncommitted' | 'diverged' | 'behind' | 'offline'

export interface MemberStatus {
  readonly name: string
  /** Also its CSS class. 'unborn': stopped and without data, because it never ran or its disk was wiped. */
  readonly kind: MemberView['role'] | 'down' | 'paused' | 'unborn'
  readonly accessibleName: string
  readonly label: StatusLabel
  readonly isLearner: boolean
  readonly isRemoved: boolean
  /** It was stopped only to be given an older disk, so it is not drawn as dead. */
  readonly awaitsRestart: boolean
  /** It believes that it leads, but cannot reach a quorum. */
  readonly isIsolatedLeader: boolean
  /** It was frozen while it led, and will believe that it still does when it wakes. */
  readonly isFrozenLeader: boolean
  /** It is stopped and its data directory was erased. */
  readonly isWiped: boolean
  /** For a candidate that needs others' votes: elections since the last leader that it knew. Otherwise 0. */
  readonly electionCount: number
  /** One of several leaders, of which one is frozen. Only their terms tell the former from the current. */
  readonly isRivalLeader: boolean
  readonly value?: { readonly text: string; readonly state: ValueState; readonly tone?: Tone }
}

const RECENT_RESTART_MICROS = 3_000_000
const BROKEN_DISK_LABEL: StatusLabel = { text: 'disque illisible', tone: 'bad', icon: 'x-circle' }
const REMOVED_LABEL: StatusLabel = { text: 'retiré', tone: 'quiet' }
const DISK_LABELS = {
  'intact': { text: 'disque intact', tone: 'good', icon: 'hard-drive' },
  'wiped': { text: 'disque vidé', tone: 'bad', icon: 'eraser' },
  'rolled-back': { text: 'vieux snapshot', tone: 'warning', icon: 'camera' },
  'restored': { text: 'restauré', tone: 'good' },
  'forced': { text: 'forcé', tone: 'warning' },
} as const satisfies Record<string, StatusLabel>

/**
 * `focus` lists what the current step of the scenario highlights. The simulator does not model disk corruption, so a
 * scenario depicts it by listing `broken-disk` and a stopped member there.
 */
export function memberStatuses(view: EtcdView, at: number, focus?: readonly string[] | null): MemberStatus[] {
  // Members can disagree on the member list and the log, so each is compared with the leader. Without a leader, another
  // running member is used. Undefined if all are stopped.
  const leaderOrFallback = findLeaderOrFallback(view)
  const leaders = view.members.filter(member => isLeader(member) || isFrozenLeader(member))
  const rivals = leaders.length > 1 && leaders.some(isFrozenLeader) ? leaders : []
  return view.members.map((member): MemberStatus => {
    const { name, status, role, term, log } = member
    const hasBrokenDisk = status === 'down' && focus?.includes('broken-disk') && focus.includes(name)
    const label = hasBrokenDisk ? BROKEN_DISK_LABEL : statusLabelOf(view, member, leaderOrFallback, at)
    // A lost site keeps its data, with which it could form a quorum of its own.
    const isDiscarded = label === REMOVED_LABEL && member.exit !== 'site-lost'
    const isSoleVoter = member.votes.needed === 1
    return {
      name,
      kind: status === 'up' ? role : isStoppedWithoutData(member) ? 'unborn' : status,
      accessibleName: describeMember(member, label.text),
      label,
      isLearner: isLearner(view, member),
      isRemoved: label === REMOVED_LABEL,
      awaitsRestart: status === 'down' && !member.exit && member.diskChange?.kind === 'rolled-back',
      isIsolatedLeader: isLeader(member) && !hasQuorum(view, member),
      isFrozenLeader: isFrozenLeader(member),
      isRivalLeader: rivals.includes(member),
      isWiped: !member.hasData && member.diskChange?.kind === 'wiped',
      electionCount: status === 'up' && role === 'candidate' && !isSoleVoter ? term - (log.at(-1)?.term ?? 0) : 0,
      value: hasBrokenDisk || isDiscarded ? undefined : latestValue(view, member, leaderOrFallback),
    }
  })
}

/** A new member is the last to know its own standing, so the cluster's list comes first. */
const isLearner = ({ learners, voters }: EtcdView, { name, standing }: MemberView) =>
  learners.includes(name) || (standing === 'learner' && !voters.includes(name))

const isFrozenLeader = ({ status, role }: MemberView) => status === 'paused' && role === 'leader'

function statusLabelOf(
  view: EtcdView,
  member: MemberView,
  leaderOrFallback: MemberView | undefined,
  at: number,
): StatusLabel {
  const { status, diskChange, restartedAt } = member
  const text = briefRoleLabel(member)
  if (status === 'paused')
    return { text: member.role === 'leader' ? 'leader figé' : text, tone: 'warning', icon: 'pause' }
  if (status === 'down') {
    const isInMemberList = [...votersOf(view, leaderOrFallback), ...view.learners].includes(member.name)
    // As after `member add`. If the whole cluster is stopped, what happened to the disk is shown instead.
    const awaitsFirstStart = isStoppedWithoutData(member) && isInMemberList && (leaderOrFallback || !diskChange)
    if (awaitsFirstStart) return { text: 'déclaré', tone: 'warning' }
    if (diskChange?.kind === 'restored' && isSiteLost(view.members, member.site))
      return { ...DISK_LABELS.restored, tone: 'quiet' }
    if (diskChange) return DISK_LABELS[diskChange.kind]
    // Nobody has removed a restored member, which is alone in its cluster, nor the learner whose data it was given.
    const isFormerLearner = member.isFormer && member.standing === 'learner'
    if (!isInMemberList && !isFormerLearner && String(member.voters) !== member.name)
      return member.hasData ? REMOVED_LABEL : { text: 'en réserve', tone: 'quiet' }
    return member.panic ? { text, tone: 'bad', icon: 'warning' } : { text, tone: 'quiet' }
  }
  if (isCandidate(member)) return { text, tone: 'vote' }
  if (isLeader(member) && !hasQuorum(view, member)) return { text: 'sans quorum', tone: 'bad' }
  // A wiped member that has received a log is an ordinary member again.
  const hasRefilledLog = diskChange?.kind === 'wiped' && member.lastIndex > 0
  if (!hasRefilledLog && restartedAt !== undefined && at - restartedAt < RECENT_RESTART_MICROS) {
    const diskLabel: StatusLabel = DISK_LABELS[diskChange?.kind ?? 'intact']
    if (isLeader(member)) return diskLabel.icon ? { ...diskLabel, text } : { text, tone: 'ink' }
    return diskChange?.kind === 'wiped' ? { ...diskLabel, text: 'reparti à vide', tone: 'quiet' } : diskLabel
  }
  return { text: isLearner(view, member) ? 'learner' : text, tone: 'ink' }
}

function latestValue(view: EtcdView, member: MemberView, leaderOrFallback?: MemberView): MemberStatus['value'] {
  // This scene also draws a store without a quorum, which demonstrates split brain. Only its view has a `note` banner.
  const isQuorumlessStore = 'note' in view
  // In that store, an uncommitted entry has been overwritten and will never commit.
  const latestWrite = member.log.findLast(e => e.write && (e.committed || !isQuorumlessStore))
  // The view has only the end of the log. If that holds no write, the key-value store is used.
  const keyValue = latestWrite?.label ?? member.store.at(-1)?.join('=')
  if (keyValue === undefined) return undefined
  const text = formatKeyValue(keyValue)
  if (member.status === 'down') return { text, state: member.diskChange?.kind === 'rolled-back' ? 'behind' : 'offline' }
  if (latestWrite && !isCommitted(view, latestWrite)) return { text, state: 'uncommitted' }
  if (latestWrite && hasTwoTruths(view)) {
    // Neither side is right, so each value takes the colour of a site that holds it.
    const { site } = view.members.find(m => m.log.findLast(e => e.write && e.committed)?.label === keyValue) ?? member
    return { text, state: 'diverged', tone: siteTone(view.sites.indexOf(site)) }
  }
  // A value stays late once its cluster has lost its leader.
  const peers = view.members.filter(m => m === leaderOrFallback || String(m.voters) === String(member.voters))
  const isBehind =
    !isLeader(member) && peers.some(({ log }) => log.some(e => e.write && e.committed && e.index > member.lastIndex))
  return { text, state: isBehind ? 'behind' : 'committed' }
}
