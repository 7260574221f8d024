/**
 * Builds the verdict displayed above a Kafka cluster: whether producers can write, why not, and whether records were
 * lost.
 */
import { plural } from '../../../sim/ui/numbers.ts'
import type { BrokerView, ClientView, ControllerView, KafkaView, PartitionView } from '../../../sim/ui/kafka.ts'
import type { Verdict } from '../renderer.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { DESPITE_FAILURE, NORMAL_WAIT_MICROS, servingVerdict } from '../serving-verdict.ts'
import { lastAnswer } from './footer.ts'
import { lagText, siteHeading } from './labels.ts'
import { resultOf, stoppedResultOf } from './result.ts'
import { areLinked } from '../topology/labels.ts'
import { repairRemedy, siteLossRemedy } from '../topology/site-loss-remedy.ts'

const STALLED = 'Kafka ne confirme plus'

export function verdictOf(view: KafkaView, at: number): Verdict {
  const verdict = describeHealth(view, at)
  return verdict.tone === 'good' || verdict.over ? verdict : { ...repairs(view), ...verdict }
}

function describeHealth(view: KafkaView, at: number): Verdict {
  const { partitions, quorums, clients } = view
  const lostCount = partitions.reduce((sum, p) => sum + p.lost, 0)
  const lossText = lostCount > 1 ? `${lostCount} messages acquittés sont perdus` : 'un message acquitté est perdu'
  const leaderless = partitions.find(p => p.leader === '' || !p.led)
  const inactiveQuorum = quorums
    .map(q => ({ ...q, up: countReachableControllers(view, q.cluster) }))
    .find(q => q.active === '')
  const producers = clients.filter(({ kind }) => kind === 'producer')
  const running = producers.filter(({ isStopped }) => !isStopped)
  const isStalled = running.length > 0 && running.every(client => isLeftWaiting(client, at))
  if (leaderless?.fencedLeader && !isStalled && running.some(client => lastAnswer(client)?.fate === 'out-of-reach'))
    return { tone: 'bad', headline: `On écrit, mais sur ${leaderless.fencedLeader}, un leader écarté` }
  if (leaderless) {
    const outageText = `Personne n’écrit dans « ${leaderless.topic} »`
    if (inactiveQuorum && inactiveQuorum.up < inactiveQuorum.needed)
      return {
        tone: 'bad',
        headline: outageText,
        detail: `${plural(inactiveQuorum.up, 'contrôleur', 'contrôleurs')} sur ${inactiveQuorum.voters}, il en faut ${inactiveQuorum.needed}`,
        ...remedyForLostSites(view, inactiveQuorum, leaderless),
      }
    // An eligible replica is elected automatically. If none is left, an operator must step in.
    return leaderless.leader === '' && !inactiveQuorum
      ? {
          tone: 'bad',
          headline: outageText,
          detail: 'aucune copie à jour n’est là',
          ...repairs(view, 'forcez l’élection, quitte à perdre des messages'),
        }
      : { tone: 'waiting', headline: `${outageText} pour l’instant`, detail: 'pas de leader' }
  }
  const belowMinIsr = partitions.find(isBelowMinIsr)
  // With acks=1 the leader's copy is enough, whatever the minimum.
  if (
    belowMinIsr &&
    (clients.some(c => c.kind === 'producer' && c.acks === 'all') || clients.every(c => c.kind !== 'producer'))
  )
    return {
      tone: 'bad',
      headline: `« ${belowMinIsr.topic} » refuse les écritures`,
      detail: `${copiesText(belowMinIsr.isr.length)} à jour, il en faut ${belowMinIsr.minInsync}`,
      ...repairs(view, inactiveQuorum ? '' : 'abaissez le minimum'),
    }
  if (producers.length > 0 && running.length === 0) {
    const { headline, detail } = stoppedResultOf(view, producers[0])
    return { tone: 'bad', headline, detail, ...repairs(view, 'écrivez depuis un autre site') }
  }
  for (const partition of partitions) {
    const detail = obstacleOf(view, partition)
    if (detail) return { tone: 'bad', headline: `Personne n’écrit dans « ${partition.topic} »`, detail }
  }
  if (lostCount > 0)
    return { tone: 'bad', headline: `${isStalled ? `${STALLED}, et` : 'On écrit, mais'} ${lossText}`, over: true }
  if (inactiveQuorum && !isStalled)
    return {
      tone: 'waiting',
      headline: 'On écrit, mais aucun contrôleur ne décide',
      detail: 'au prochain broker perdu, plus de leader',
      isPartialOutage: true,
    }
  const underReplicated = partitions.find(p => p.isr.length < p.replicas)
  const verdict = servingVerdict({
    headline: 'On écrit',
    outcomes: outcomesOf(view, at),
    failure: underReplicated
      ? `${copiesText(underReplicated.isr.length)} à jour sur ${underReplicated.replicas}, c’est assez`
      : [...view.brokers, ...view.controllers].some(({ status }) => status !== 'up') && DESPITE_FAILURE,
    // The scene does not show the state of a link to a lost site.
    links: view.links.filter(
      ({ from, to }) => ![from, to].some(site => site !== 'Clients' && siteHeading(view, site).lost),
    ),
    healthyDetail: 'toutes les copies sont à jour',
  })
  if (verdict.tone === 'good') return verdict
  const remainingSites = new Set(view.brokers.filter(({ status }) => status !== 'destroyed').map(({ site }) => site))
  return {
    ...verdict,
    ...(isStalled && { headline: STALLED, spoken: `${STALLED}.`, isPartialOutage: undefined }),
    ...(remainingSites.size > 1 ? repairs(view) : { remedy: 'Ajoutez des brokers sur un autre site.' }),
  }
}

/** A record is late, and none has been confirmed since it left. */
function isLeftWaiting({ sent }: ClientView, at: number): boolean {
  const confirmed = sent.filter(({ fate }) => !['waiting', 'refused', 'unknown'].includes(fate))
  const confirmedAt = Math.max(...confirmed.map(({ endedAt }) => endedAt))
  const sentSince = sent.filter(({ sentAt }) => sentAt > confirmedAt)
  return sentSince.some(({ fate, sentAt }) => fate === 'waiting' && at - sentAt >= NORMAL_WAIT_MICROS)
}

/** From the running controller that reaches the most. */
function countReachableControllers({ controllers, links }: KafkaView, cluster: string): number {
  const running = controllers.filter(each => each.cluster === cluster && each.status === 'up')
  return Math.max(0, ...running.map(({ site }) => running.filter(other => areLinked(links, site, other.site)).length))
}

/** Why a partition confirms nothing although it has a leader and enough replicas in its ISR. */
function obstacleOf(
  { brokers, controllers, clients, links }: KafkaView,
  { leader, awaitedIsr, cluster }: PartitionView,
) {
  const { site } = brokers.find(({ name }) => name === leader)!
  const producers = clients.filter(({ kind }) => kind === 'producer')
  if (producers.length > 0 && producers.every(producer => !areLinked(links, site, producer.site)))
    return `${leader}, le leader, est injoignable`
  const isReached = (machine: BrokerView | ControllerView) =>
    machine.status === 'up' && areLinked(links, site, machine.site)
  const silent = brokers.find(broker => awaitedIsr.includes(broker.name) && !isReached(broker))
  // Only the active controller can take a replica out of the ISR.
  const canShrink = controllers.some(each => each.cluster === cluster && each.role === 'active' && isReached(each))
  if (!silent || producers.some(({ acks }) => acks !== 'all')) return undefined
  return canShrink ? undefined : `${leader} attend ${silent.name}, qu’aucun contrôleur ne peut écarter`
}

/** A broker that restarts without a quorum exits after a minute, so a site that is up may have stopped machines. */
function repairs(view: KafkaView, lastResort?: string): Pick<Verdict, 'remedy'> {
  const stopped = [...view.brokers, ...view.controllers].filter(({ status }) => status === 'down')
  const names = stopped.map(({ name, site }) => (siteHeading(view, site).lost ? site : name))
  return repairRemedy([...new Set(names)], usefulLinks(view), lastResort)
}

/** The producers' results, but for a normal wait, then the lag of the running replicas. */
function outcomesOf(view: KafkaView, at: number): OutcomeLine[] {
  const results = view.clients
    .filter(({ kind }) => kind === 'producer')
    .flatMap(client => {
      const isLate = client.sent.some(({ fate, sentAt }) => fate === 'waiting' && at - sentAt >= NORMAL_WAIT_MICROS)
      const { tone, text } = resultOf(view, client, { warnsOfLastSite: true })
      return tone === 'bad' || isLate ? { tone, text } : []
    })
  const replicas = view.brokers.flatMap(broker => (broker.status === 'up' ? broker.replicas : []))
  const lags = replicas
    .toSorted((a, b) => b.lag - a.lag)
    .map(lagText)
    .filter(Boolean)
  return [...results, ...lags.map(lag => ({ text: `une copie suit mal, ${lag}`, tone: 'warning' as const }))]
}

function remedyForLostSites(
  view: KafkaView,
  { cluster, voters, needed, up }: KafkaView['quorums'][number],
  { isr, elr }: PartitionView,
): Pick<Verdict, 'remedy'> {
  const { controllers, brokers } = view
  const lastResort = 'basculez sur un autre cluster'
  const lostVoters = controllers
    .filter(controller => controller.cluster === cluster && siteHeading(view, controller.site).lost)
    .map(({ site, status }) => ({ site, hasData: status !== 'destroyed' }))
  // The site that brings the quorum back may only have stale copies.
  const hasCurrentCopy = brokers.some(({ name, status }) => status === 'up' && [...isr, ...elr].includes(name))
  const hasSeveralSites = new Set(lostVoters.filter(voter => voter.hasData).map(({ site }) => site)).size > 1
  const hasStoppedAlone = controllers.some(({ site, status }) => status === 'down' && !siteHeading(view, site).lost)
  if ((!hasCurrentCopy && hasSeveralSites) || hasStoppedAlone) return repairs(view, lastResort)
  return siteLossRemedy(
    { lostVoters, voterCount: voters, needed, missing: needed - up, links: usefulLinks(view) },
    lastResort,
  )
}

const usefulLinks = (view: KafkaView) =>
  view.links.filter(({ from, to }) =>
    [from, to].every(site => site === 'Clients' || siteHeading(view, site).status !== 'détruit'),
  )
const isBelowMinIsr = ({ isr, minInsync }: PartitionView) => isr.length < minInsync
const copiesText = (n: number) => plural(n, 'copie', 'copies')
