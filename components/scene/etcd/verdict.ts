/** Builds the verdict of an etcd cluster: whether it can commit writes, and for which clients. */
import { briefText } from '../../../sim/ui/numbers.ts'
import type { EtcdAction, EtcdView, MemberView } from '../../../sim/ui/etcd.ts'
import { quorumOf } from './panels/quorum.ts'
import type { LastResort, Verdict } from '../renderer.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { DESPITE_FAILURE, missingVotesText, servingVerdict } from '../serving-verdict.ts'
import { isSiteLost } from './labels.ts'
import { hasQuorum } from './tally.ts'
import { FROM_BACKUP, FROM_SURVIVOR } from './last-resorts.ts'
import { blockedClientsText, clientConsequences, isSplitBrain } from './responses.ts'

/** A shorter outage is reported without its duration. */
const MIN_TIMED_OUTAGE_MICROS = 100_000

/** @param at the instant of the view, µs */
export function verdictOf(view: EtcdView, at: number): Verdict {
  if (isSplitBrain(view)) return { tone: 'bad', headline: 'Deux clusters acceptent des écritures', isSplit: true }
  const formerMembers = view.members.filter(m => m.isFormer && m.status === 'up' && hasQuorum(view, m))
  if (formerMembers.length > 0) {
    const formerLeader = formerMembers.find(m => m.role === 'leader')
    const detail = `${formerLeader ? `${formerLeader.name} est leader, et ` : ''}il y a deux histoires`
    return { tone: 'bad', headline: 'L’ancien cluster est reparti', detail, isSplit: true }
  }
  // Votes are counted from the leader if it reaches a majority, otherwise from the best-connected voter.
  const { hasWorkingLeader, countedFrom, present, voterCount, needed, missing } = quorumOf(view)
  // After a restore there may be two clusters. Report the one that accepts writes.
  const writableLeader = view.served.can && view.members.find(m => m.status === 'up' && m.role === 'leader')?.name
  const leader = hasWorkingLeader ? countedFrom : writableLeader
  if (leader) {
    const isListed = (name: string) => [...view.voters, ...view.learners].includes(name)
    const hasStopped = view.members.some(m => m.status !== 'up' && (isListed(m.name) || m.exit === 'site-lost'))
    const votes = present < voterCount ? `${present} voix sur ${voterCount} suffisent` : hasStopped && DESPITE_FAILURE
    const blockedText = blockedClientsText(view)
    if (blockedText)
      return {
        tone: 'bad',
        headline: `${leader} est leader, mais attention`,
        detail: blockedText,
        isPartialOutage: true,
      }
    return servingVerdict({
      headline: `${leader} est leader`,
      outcomes: [...clientConsequences(view, at), ...forgottenWriteWarnings(view)],
      areOutcomesFinal: view.served.can && !view.members.some(m => m.panic),
      failure: hasWorkingLeader ? votes : 'on écrit',
      links: view.links,
    })
  }
  if (missing > 0)
    return {
      tone: 'bad',
      headline: 'Personne ne peut écrire',
      detail: missingVotesText(present, voterCount, needed, 'le seul membre qui vote'),
    }
  if (view.served.of === 0) return { tone: 'waiting', headline: 'Pas encore de leader', detail: 'on vote' }
  const leaderlessMicros = at - view.served.since
  const spoken = 'Plus de leader : on vote.'
  if (leaderlessMicros < MIN_TIMED_OUTAGE_MICROS) return { tone: 'waiting', headline: 'Plus de leader', spoken }
  return {
    tone: 'waiting',
    headline: `Plus de leader depuis ${briefText(leaderlessMicros)}`,
    detail: 'on vote',
    spoken,
  }
}

/**
 * A member that runs on an older disk still counts as a voter, until it panics or catches up. Where logs are drawn, the
 * picture also reports a stopped one.
 */
function forgottenWriteWarnings({ members, drawLogs }: EtcdView): OutcomeLine[] {
  return members
    .filter(m => (m.status === 'up' || drawLogs) && m.hasForgottenWrites)
    .map(m => ({ text: `${m.name} est en retard, sur un ancien disque`, tone: 'warning' }))
}

/** A dark site comes back whole, unless one of its members must not. */
export function isRuledOut({ members }: EtcdView, action: EtcdAction): boolean {
  const site = members.find(m => 'member' in action && m.name === action.member)?.site
  return (
    site !== undefined &&
    isSiteLost(members, site) &&
    !members.some(m => m.site === site && (m.hasForgottenWrites || m.isFormer))
  )
}

/** Replacing a member needs a quorum, and starting again from one needs it to be on a site that is on. */
export function lastResortOf(view: EtcdView): LastResort | undefined {
  const { members, voters, served, backup } = view
  const isCurrent = (m: MemberView) => voters.includes(m.name) && !m.isFormer && !m.isFenced
  if (!served.can) {
    const isSurvivor = (m: MemberView) => isCurrent(m) && m.hasData && !isSiteLost(members, m.site)
    if (members.some(isSurvivor)) return FROM_SURVIVOR
    return backup ? FROM_BACKUP : { ...FROM_BACKUP, text: 'Sans survivant, il faudrait une sauvegarde.' }
  }
  const broken = members.find(m => isCurrent(m) && (m.hasForgottenWrites || m.panic || !m.hasData))
  if (broken) {
    const { name, site } = broken
    const steps = isSiteLost(members, site)
      ? `rallumerait ${site} sans ${name}, et le remplacerait`
      : `remplacerait ${name}`
    return { text: `Un opérateur ${steps}.`, link: { scenario: 'shop-member-replaced', text: 'Remplacer un membre' } }
  }
  return blockedClientsText(view)
    ? { text: 'Un opérateur dirigerait ses clients vers les membres restants.' }
    : undefined
}
