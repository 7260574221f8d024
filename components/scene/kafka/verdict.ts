/**
 * Builds the verdict displayed above a Kafka cluster: whether producers can write, why not, and whether records were
 * lost.
 */
import { plural } from '../../../composables/plural.ts'
import type { KafkaView, PartitionView } from '../../../sim/worlds/kafka/view.ts'
import type { Verdict } from '../../stage/renderer.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { DESPITE_FAILURE, NORMAL_WAIT_MICROS, servingVerdict } from '../serving-verdict.ts'
import { outcomeLines } from './footer.ts'
import { lagText, siteHeading } from './labels.ts'
import { isSiteLost, siteLossRemedy } from '../topology/site-loss-remedy.ts'

export function verdictOf(view: KafkaView, at: number): Verdict {
  const { partitions, quorums, clients } = view
  const lostCount = partitions.reduce((sum, p) => sum + p.lost, 0)
  const lossText = lostCount > 1 ? `${lostCount} messages acquittés sont perdus` : 'un message acquitté est perdu'
  const leaderless = partitions.find(p => p.leader === '' || !p.led)
  const inactiveQuorum = quorums.find(q => q.active === '')
  if (leaderless) {
    const outageText = `Personne n’écrit dans « ${leaderless.topic} »`
    if (inactiveQuorum && inactiveQuorum.up < inactiveQuorum.needed)
      return {
        tone: 'bad',
        headline: outageText,
        detail: `${plural(inactiveQuorum.up, 'contrôleur', 'contrôleurs')} sur ${inactiveQuorum.voters}, il en faut ${inactiveQuorum.needed}`,
        ...remedyForLostSites(view, inactiveQuorum),
      }
    // An eligible replica is elected automatically. If none is left, an operator must step in.
    return leaderless.leader === '' && !inactiveQuorum
      ? {
          tone: 'bad',
          headline: outageText,
          detail: 'aucune copie à jour n’est là',
          remedy: 'Relancez-en une, sinon forcez l’élection, quitte à perdre des messages.',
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
      remedy: 'Rétablissez les copies, sinon abaissez le minimum.',
    }
  if (lostCount > 0) return { tone: 'bad', headline: `On écrit, mais ${lossText}`, over: true }
  if (inactiveQuorum)
    return {
      tone: 'waiting',
      headline: 'On écrit, mais aucun contrôleur ne décide',
      detail: 'au prochain broker perdu, plus de leader',
    }
  const underReplicated = partitions.find(p => p.isr.length < p.replicas)
  return servingVerdict({
    headline: 'On écrit',
    outcomes: outcomesOf(view, at),
    failure: underReplicated
      ? `${copiesText(underReplicated.isr.length)} à jour sur ${underReplicated.replicas}, c’est assez`
      : [...view.brokers, ...view.controllers].some(({ status }) => status !== 'up') && DESPITE_FAILURE,
    // The scene does not show the state of a link to a lost site.
    links: view.links.filter(({ from, to }) => ![from, to].some(site => siteHeading(view, site).lost)),
    healthyDetail: 'toutes les copies sont à jour',
  })
}

/** The producers' results, but for a normal wait, then the lag of the running replicas. */
function outcomesOf(view: KafkaView, at: number): OutcomeLine[] {
  const results = view.clients
    .filter(({ kind }) => kind === 'producer')
    .flatMap(client => {
      const isLate = client.sent.some(({ fate, sentAt }) => fate === 'waiting' && at - sentAt >= NORMAL_WAIT_MICROS)
      const lines = outcomeLines(view, client)
      const { tone } = lines.at(-1)!
      return tone === 'bad' || isLate ? { tone, text: lines.map(({ text }) => text).join(', ') } : []
    })
  const replicas = view.brokers.flatMap(broker => (broker.status === 'up' ? broker.replicas : []))
  const lags = replicas
    .toSorted((a, b) => b.lag - a.lag)
    .map(lagText)
    .filter(Boolean)
  return [...results, ...lags.map(lag => ({ text: `une copie suit mal, ${lag}`, tone: 'warning' as const }))]
}

function remedyForLostSites(
  { controllers, brokers }: KafkaView,
  { cluster, voters, needed, up }: KafkaView['quorums'][number],
): Pick<Verdict, 'remedy'> {
  const lostVoters = controllers
    .filter(controller => controller.cluster === cluster && isSiteLost([...controllers, ...brokers], controller.site))
    .map(({ site, status }) => ({ site, hasData: status !== 'destroyed' }))
  return siteLossRemedy(
    { lostVoters, voterCount: voters, needed, missing: needed - up },
    'basculez sur un autre cluster',
  )
}

const isBelowMinIsr = ({ isr, minInsync }: PartitionView) => isr.length < minInsync
const copiesText = (n: number) => plural(n, 'copie', 'copies')
