/** What becomes of a Kafka producer's records: one sentence, and a face per record. */
import { lowerFirst } from 'es-toolkit/string'
import type { Tone } from '../../../core/drawing/tones.ts'
import type { ClientView, KafkaView } from '../../../sim/ui/kafka.ts'
import { plural } from '../../../sim/ui/numbers.ts'
import { currentRefusal, isCutFromLeader, lastAnswer, partitionsOf, silentMembersOf, wouldConfirm } from './footer.ts'
import { isDown } from './labels.ts'

export interface Result {
  readonly headline: string
  readonly detail: string
  /** Both parts, as one sentence. */
  readonly text: string
  readonly tone: Tone
}

const MAX_FACES = 8
const FACES = {
  served: { name: 'smiley', tone: 'good' },
  waiting: { name: 'smiley-meh', tone: 'warning' },
  failed: { name: 'smiley-sad', tone: 'bad' },
} as const

/**
 * The worst of what has happened to the producer's records. Once the other sites are destroyed, records on one site
 * are no news, unless `warnsOfLastSite`.
 */
export function resultOf(view: KafkaView, client: ClientView, { warnsOfLastSite = false } = {}): Result {
  const { acknowledged, copied, lost, refused, unknown, waiting } = client.counts
  const noun = recordNounOf(view, client)
  function count(number: number, tone: Tone, detail: string): Result {
    const headline = plural(number, noun, `${noun}s`)
    return { headline, detail, tone, text: `${headline} ${detail}` }
  }
  const agree = (number: number, word: string) => (number > 1 ? `${word}s` : word)
  // Every record that was once acknowledged, even if it is now only on a mirror, leaderless or lost.
  const confirmed = acknowledged + copied + client.counts['out-of-reach'] + lost
  const noLoss = view.brokers.some(isDown) ? ', 0 perdue' : ''
  const partitions = partitionsOf(view, client)
  const isFenced = partitions.some(({ fencedLeader }) => fencedLeader)
  if (client.isStopped && lost === 0) return stoppedResultOf(view, client)
  const [{ leader, onLeaderSiteOnly }, other] = view.partitions
  if (hasNoReplicaToElect(view)) return outage('Kafka s’arrête', 'ISR vide, pas de leader')
  if (lost > 0)
    return count(lost, 'bad', `${agree(lost, 'perdue')}, sur ${plural(confirmed, 'confirmée', 'confirmées')}`)
  const pending = `${waiting > 0 ? `${waiting} en attente, ` : ''}0 perdue`
  if (isCutFromLeader(view, client)) return outage('Leader injoignable', pending)
  const isUp = (name: string) => view.brokers.some(broker => broker.name === name && broker.status === 'up')
  if (!isFenced && partitions.some(({ led, leader }) => !led && !isUp(leader))) return outage('Plus de leader', pending)
  const lastFate = lastAnswer(client)?.fate
  if (lastFate === 'refused') return count(refused, 'bad', `${agree(refused, 'refusée')}${noLoss}`)
  if (currentRefusal(view.partitions, client)) return count(waiting, 'bad', `en attente${noLoss}`)
  if (lastFate === 'unknown') return count(unknown, 'bad', 'sans réponse')
  const site = view.brokers.find(({ name }) => name === leader)?.site
  const isNews = warnsOfLastSite || view.brokers.some(broker => broker.site !== site && broker.status !== 'destroyed')
  const exposed = isNews && !other ? onLeaderSiteOnly : 0
  if (exposed > 0) return count(exposed, 'bad', `${agree(exposed, 'confirmée')} sur ${site} seul`)
  // One record on its way must not hide that a fenced leader goes on confirming.
  if (waiting > (isFenced ? 1 : 0)) return count(waiting, 'warning', `en attente${noLoss}`)
  if (isFenced) return count(confirmed, 'bad', `${agree(confirmed, 'confirmée')}, leader écarté`)
  if (isBlocked(view, client)) return count(confirmed, 'ink', `${agree(confirmed, 'confirmée')} avant la panne`)
  return count(confirmed, 'good', `${agree(confirmed, 'confirmée')}${noLoss}`)
}

/** What is lost is then unknown: it depends on the replica that an operator elects. */
export const hasNoReplicaToElect = ({ partitions: [{ isr, leader, fencedLeader }, other] }: KafkaView) =>
  !other && isr.length === 0 && !leader && !fencedLeader

/** A producer that is lost with its site says nothing of Kafka, which may be well. */
export function stoppedResultOf(view: KafkaView, client: ClientView): Result {
  const subject = producerLabel(view, client.site) === 'boutique' ? 'La boutique' : `«\u00A0${client.name}\u00A0»`
  const isWritable = view.partitions.every(partition => wouldConfirm(view, partition))
  const detail = isWritable ? 'Kafka, lui, fonctionne' : 'plus rien ne part'
  return outage(`${subject} était sur ${client.site}`, detail)
}

/**
 * One per recent record, in the order of the logs. A loss is counted among the answered records only. An answer is left
 * out once it would mislead: a success from before the outage, or a failure from before the recovery.
 */
export function facesOf(view: KafkaView, client: ClientView) {
  const hasLoss = client.counts.lost > 0
  const hasRecovered = lastAnswer(client)?.fate === 'acknowledged'
  const isUntried = isBlocked(view, client) && client.counts.waiting === 0
  const showsSuccess = hasLoss || (view.partitions[0].led && !isUntried)
  const faces = client.sent.flatMap(({ fate }): (keyof typeof FACES)[] => {
    if (fate === 'waiting') return hasLoss ? [] : ['waiting']
    if (fate === 'refused' || fate === 'unknown') return hasRecovered ? [] : ['failed']
    return fate === 'lost' ? ['failed'] : showsSuccess ? ['served'] : []
  })
  return faces.slice(-MAX_FACES).map(face => FACES[face])
}

/** What the pod of a site's producers is called. In the talk, the orders come from the shop. */
export function producerLabel(view: KafkaView, site: string): string {
  const [first, other] = view.clients.filter(client => client.kind === 'producer' && client.site === site)
  if (other) return 'producteurs'
  return first.name === 'producteur' && recordNounOf(view, first) === 'commande' ? 'boutique' : first.name
}

const recordNounOf = (view: KafkaView, client: ClientView) =>
  (partitionsOf(view, client).at(0) ?? view.partitions[0]).topic === 'commandes' ? 'commande' : 'écriture'

/** Its next record would not be confirmed. */
const isBlocked = (view: KafkaView, client: ClientView) =>
  client.isStopped ||
  isCutFromLeader(view, client) ||
  (client.acks === 'all' &&
    partitionsOf(view, client).some(p => p.isr.length < p.minInsync || silentMembersOf(view, p).length > 0))

function outage(headline: string, detail: string): Result {
  return { headline, detail, tone: 'bad', text: `${lowerFirst(headline)}, ${detail}` }
}
