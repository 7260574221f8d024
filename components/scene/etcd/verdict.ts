/** Builds the verdict of an etcd cluster: whether it can commit writes, and how to fix it if not. */
import { briefText } from '../../../sim/ui/numbers.ts'
import type { EtcdView, MemberView } from '../../../sim/ui/etcd.ts'
import { quorumOf, type Quorum } from './panels/quorum.ts'
import type { Verdict } from '../renderer.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { DESPITE_FAILURE, servingVerdict } from '../serving-verdict.ts'
import { areLinked } from '../topology/labels.ts'
import { isSiteLost } from './labels.ts'
import { etcdRecovery, repairRemedy, siteLossRemedy } from '../topology/site-loss-remedy.ts'
import { clientConsequences, isSplitBrain } from './responses.ts'

/** A shorter outage is reported without its duration. */
const MIN_TIMED_OUTAGE_MICROS = 100_000

/** @param at the instant of the view, µs */
export function verdictOf(view: EtcdView, at: number): Verdict {
  if (isSplitBrain(view))
    return { tone: 'bad', headline: 'Deux clusters acceptent des écritures', remedy: 'Éteignez l’un des deux.' }
  const quorum = quorumOf(view)
  // Votes are counted from the leader if it reaches a majority, otherwise from the best-connected voter.
  const { hasWorkingLeader, countedFrom, present, voterCount, needed, missing } = quorum
  // After a restore there may be two clusters. Report the one that accepts writes.
  const writableLeader = view.served.can && view.members.find(m => m.status === 'up' && m.role === 'leader')?.name
  const leader = hasWorkingLeader ? countedFrom : writableLeader
  if (leader) {
    const isListed = (name: string) => [...view.voters, ...view.learners].includes(name)
    const hasStopped = view.members.some(m => m.status !== 'up' && (isListed(m.name) || m.exit === 'site-lost'))
    const votes = present < voterCount ? `${present} voix sur ${voterCount} suffisent` : hasStopped && DESPITE_FAILURE
    const { remedy } = remedyForClients(view, leader)
    const verdict = servingVerdict({
      headline: `${leader} est leader`,
      outcomes: [...clientConsequences(view, at), ...forgottenWriteWarnings(view, leader)],
      areOutcomesFinal: view.served.can && !remedy,
      failure: hasWorkingLeader ? votes : 'on écrit',
      links: view.links,
    })
    // It would panic if it were restarted.
    const rolledBack = view.members.find(
      m => view.drawLogs && m.status === 'down' && m.diskChange?.kind === 'rolled-back',
    )
    if (remedy) return { ...verdict, remedy }
    return rolledBack && verdict.tone === 'waiting' ? { ...verdict, remedy: `Remplacez ${rolledBack.name}.` } : verdict
  }
  if (missing > 0)
    return {
      tone: 'bad',
      headline: 'Personne ne peut écrire',
      detail: `${present} voix sur ${voterCount}, il en faut ${needed}`,
      ...remedyOf(view, quorum),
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
function forgottenWriteWarnings({ members, drawLogs }: EtcdView, leader: string): OutcomeLine[] {
  const { commit } = members.find(m => m.name === leader)!
  return members
    .filter(m => (m.status === 'up' || drawLogs) && m.diskChange?.kind === 'rolled-back' && m.lastIndex < commit)
    .map(m => ({ text: `${m.name} est en retard, sur un ancien disque`, tone: 'warning' }))
}

/** For a client that got no answer from a working cluster, and would get none again. */
function remedyForClients(view: EtcdView, leader: string): Pick<Verdict, 'remedy'> {
  const { clients, members, served } = view
  const leaderSite = members.find(m => m.name === leader)!.site
  for (const { name, site, endpoints, requests } of clients) {
    const last = requests.at(-1)
    if (!last || last.outcome === 'ok' || last.answeredAt < served.since) continue
    const lostSites = members.some(m => m.site === site && isInLostSite(view, m)) ? [site] : []
    const calledMembers = members.filter(m => endpoints.includes(m.name))
    const hasLostEndpoints = calledMembers.every(m => m.status === 'down') && calledMembers.some(m => m.exit)
    const steps = [
      !areLinked(view.links, site, leaderSite) &&
        repairRemedy(lostSites, linksBetween(view, [site, leaderSite])).remedy,
      last.member === '' && hasLostEndpoints && `Dirigez ${name} vers ${leader}.`,
    ].filter(Boolean)
    if (steps.length > 0) return { remedy: steps.join(' ') }
  }
  return {}
}

const linksBetween = ({ links }: EtcdView, sites: readonly string[]) =>
  links.filter(({ kind, from, to }) => kind === 'site' && sites.includes(from) && sites.includes(to))

/** The link to a site without voters may have been cut on purpose, to fence a former cluster. */
const voterLinks = (view: EtcdView) =>
  linksBetween(
    view,
    view.members.filter(m => view.voters.includes(m.name)).map(m => m.site),
  )

/** A member that was already stopped when its site was lost keeps its own exit cause. */
const isInLostSite = ({ members }: EtcdView, { site }: MemberView) => isSiteLost(members, site)

/** Suggests how to regain quorum: restart members that have data, resume paused ones, restore the link or a site. */
function remedyOf(view: EtcdView, quorum: Quorum): Pick<Verdict, 'remedy'> {
  const { members } = view
  const { sites, missing } = quorum
  const allVoters = sites.flatMap(s => s.voters)
  const namesWith = (presence: string) => allVoters.filter(v => v.presence === presence).map(v => v.name)
  const restartableNames = namesWith('down').filter(name =>
    members.some(m => m.name === name && m.hasData && m.exit !== 'site-lost' && !isInLostSite(view, m)),
  )
  const formatChoice = (names: readonly string[]) =>
    names.length > missing
      ? `${missing > 1 ? `${missing} membres parmi ` : ''}${names.slice(0, -1).join(', ')} ${missing > 1 ? 'et' : 'ou'} ${names.at(-1)}`
      : names.join(' et ')
  if (restartableNames.length >= missing) return { remedy: `Redémarrez ${formatChoice(restartableNames)}.` }
  if (namesWith('paused').length >= missing) return { remedy: `Reprenez ${formatChoice(namesWith('paused'))}.` }
  if (namesWith('unreached').length >= missing)
    return { remedy: 'Rétablissez le lien.', ...repairRemedy([], voterLinks(view)) }
  return remedyForLostSites(view, quorum)
}

function remedyForLostSites(view: EtcdView, { countedFrom, missing, needed }: Quorum): Pick<Verdict, 'remedy'> {
  const { members, voters } = view
  const lostVoters = members.filter(m => voters.includes(m.name) && (m.exit === 'site-lost' || isInLostSite(view, m)))
  const survivor =
    countedFrom || members.find(m => voters.includes(m.name) && m.hasData && !lostVoters.includes(m))?.name
  return siteLossRemedy(
    { lostVoters, voterCount: voters.length, needed, missing, links: voterLinks(view) },
    etcdRecovery(lostVoters, survivor),
  )
}
