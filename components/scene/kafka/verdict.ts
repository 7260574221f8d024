/**
 * Builds the verdict displayed above a Kafka cluster: whether producers can write, why not, and whether records were
 * lost.
 */
import { sumBy } from 'es-toolkit/math'
import { plural } from '../../../sim/ui/numbers.ts'
import type {
  BrokerView,
  ClientView,
  ControllerView,
  KafkaAction,
  KafkaView,
  PartitionView,
} from '../../../sim/ui/kafka.ts'
import type { LastResort, Loss, Verdict } from '../renderer.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { DESPITE_FAILURE, NORMAL_WAIT_MICROS, servingVerdict } from '../serving-verdict.ts'
import { lastAnswer } from './footer.ts'
import { lagText, machinesOf, producersOf, siteHeading } from './labels.ts'
import { hasNoReplicaToElect, resultOf, stoppedResultOf } from './result.ts'
import { areLinked } from '../topology/labels.ts'

const STALLED = 'Kafka ne confirme plus'

export function lossOf(view: KafkaView): Loss {
  const count = hasNoReplicaToElect(view) ? 0 : sumBy(view.partitions, ({ lost }) => lost)
  const text = count > 0 ? plural(count, 'message confirmé perdu', 'messages confirmés perdus') : ''
  return { count, erasedCount: sumBy(view.partitions, ({ erased }) => erased), text }
}

/** Messages are numbered in the order in which they are produced. */
export function losesFutureWrites({ clients }: KafkaView, later: KafkaView): boolean {
  const lastProduced = Math.max(0, ...clients.flatMap(({ sent }) => sent.map(({ number }) => number)))
  return later.partitions.some(({ lastLost }) => lastLost.some(number => number > lastProduced))
}

export function isRuledOut(view: KafkaView, action: KafkaAction): boolean {
  // The controller is about to fence that broker, which changes what an operator can and must do.
  const isAdministration = action.type === 'elect-unclean' || action.type === 'configure'
  if (isAdministration) return view.brokers.some(broker => broker.hasStaleRegistration)
  // A dark site comes back whole, not machine by machine.
  const machines = machinesOf(view)
  return action.type === 'restart' && machines.some(m => m.name === action.machine && siteHeading(view, m.site).lost)
}

/** No menu brings back what has burnt. */
export function lastResortOf({ quorums, controllers, brokers, clients }: KafkaView): LastResort | undefined {
  const remaining = controllers.filter(({ status }) => status !== 'destroyed')
  if (quorums.some(({ cluster, needed }) => remaining.filter(each => each.cluster === cluster).length < needed))
    return {
      text: 'Un opérateur basculerait sur un autre cluster.',
      link: { scenario: 'kafka-mirror', text: 'Basculer avec MirrorMaker' },
    }
  if (clients.some(({ kind, isStopped }) => kind === 'producer' && isStopped))
    return {
      text: 'Un opérateur relancerait l’application sur un autre site.',
      link: { scenario: 'site-loss-raft', text: 'Relancer des pods' },
    }
  if (brokers.every(({ status }) => status !== 'destroyed')) return undefined
  return {
    text: 'Un opérateur ajouterait des brokers sur un autre site.',
    link: { scenario: 'kafka-three-sites', text: 'Essayer trois sites' },
  }
}

export function verdictOf(view: KafkaView, at: number): Verdict {
  const { partitions, quorums } = view
  const lostCount = lossOf(view).count
  const lossText = lostCount > 1 ? `${lostCount} messages acquittés sont perdus` : 'un message acquitté est perdu'
  const leaderless = partitions.find(p => p.leader === '' || !p.led)
  const inactiveQuorum = quorums
    .map(q => ({ ...q, up: countReachableControllers(view, q.cluster) }))
    .find(q => q.active === '')
  const producers = producersOf(view)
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
        omen: 'faute de contrôleurs, les écritures vont se bloquer',
        detail:
          inactiveQuorum.voters === 1
            ? 'le seul contrôleur ne répond plus'
            : `${plural(inactiveQuorum.up, 'contrôleur', 'contrôleurs')} sur ${inactiveQuorum.voters}, il en faut ${inactiveQuorum.needed}`,
      }
    // An eligible replica is elected automatically. If none is left, an operator must step in.
    return leaderless.leader === '' && !inactiveQuorum
      ? { tone: 'bad', headline: outageText, detail: 'aucune copie à jour n’est là' }
      : { tone: 'waiting', headline: `${outageText} pour l’instant`, detail: 'pas de leader' }
  }
  const belowMinIsr = partitions.find(isBelowMinIsr)
  // With acks=1 the leader's copy is enough, whatever the minimum.
  if (belowMinIsr && (producers.length === 0 || producers.some(({ acks }) => acks === 'all')))
    return {
      tone: 'bad',
      headline: `« ${belowMinIsr.topic} » refuse les écritures`,
      omen: 'faute de copies, il va refuser les écritures',
      detail: `${copiesText(belowMinIsr.isr.length)} à jour, il en faut ${belowMinIsr.minInsync}`,
    }
  if (producers.length > 0 && running.length === 0) {
    const { headline, detail } = stoppedResultOf(view, producers[0])
    return { tone: 'bad', headline: `${headline}, qui est perdu`, detail }
  }
  for (const partition of partitions) {
    const detail = obstacleOf(view, partition)
    if (detail)
      return {
        tone: 'bad',
        headline: `Personne n’écrit dans « ${partition.topic} »`,
        detail,
        omen: `les écritures vont se bloquer, car ${detail}`,
      }
  }
  if (lostCount > 0 && isStalled) return { tone: 'bad', headline: `${STALLED}, et ${lossText}` }
  if (lostCount > 0) return { tone: 'bad', headline: `On écrit, mais ${lossText}`, over: 'loss' }
  if (inactiveQuorum && !isStalled)
    return {
      tone: 'waiting',
      headline: 'On écrit, mais aucun contrôleur ne décide',
      omen: 'bientôt, aucun contrôleur ne décidera plus',
      detail: 'au prochain broker perdu, plus de leader',
      isPartialOutage: true,
    }
  const underReplicated = partitions.find(p => p.isr.length < p.replicas)
  const verdict = servingVerdict({
    headline: 'On écrit',
    outcomes: outcomesOf(view, at),
    failure: underReplicated
      ? `${copiesText(underReplicated.isr.length)} à jour sur ${underReplicated.replicas}, c’est assez`
      : machinesOf(view).some(({ status }) => status !== 'up') && DESPITE_FAILURE,
    // The scene does not show the state of a link to a lost site.
    links: view.links.filter(
      ({ from, to }) => ![from, to].some(site => site !== 'Clients' && siteHeading(view, site).lost),
    ),
    healthyDetail: 'toutes les copies sont à jour',
  })
  const confirmed = producers.flatMap(({ sent }) => sent).filter(({ fate }) => fate === 'acknowledged')
  if (verdict.tone === 'good') return { ...verdict, lastSuccessAt: Math.max(-1, ...confirmed.map(m => m.sentAt)) }
  const isOnOneSite = partitions.some(({ onLeaderSiteOnly }) => onLeaderSiteOnly > 0)
  const omen = isOnOneSite ? 'les messages ne seront bientôt que sur un site' : 'une copie va prendre du retard'
  if (!isStalled) return { ...verdict, omen }
  return {
    tone: 'waiting',
    omen: 'Kafka va cesser de confirmer',
    headline: STALLED,
    detail: verdict.detail,
    spoken: `${STALLED}.`,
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
function obstacleOf(view: KafkaView, { leader, awaitedIsr, cluster }: PartitionView) {
  const { brokers, controllers, links } = view
  const { site } = brokers.find(({ name }) => name === leader)!
  const producers = producersOf(view)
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

/** The producers' results, but for a normal wait, then the lag of the running replicas. */
function outcomesOf(view: KafkaView, at: number): OutcomeLine[] {
  const results = producersOf(view).flatMap(client => {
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

const isBelowMinIsr = ({ isr, minInsync }: PartitionView) => isr.length < minInsync
const copiesText = (n: number) => plural(n, 'copie', 'copies')
