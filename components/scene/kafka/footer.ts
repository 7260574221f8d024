/** Builds the texts under the Kafka drawing: the current topic settings, and each producer's results. */
import { plural } from '../../../sim/ui/numbers.ts'
import type { ClientView, ControllerView, KafkaView, PartitionView } from '../../../sim/ui/kafka.ts'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import type { TerminalLine } from '../../../core/drawing/terminal-line.ts'
import type { Tone } from '../../../core/drawing/tones.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { areLinked } from '../topology/labels.ts'
import { isDown } from './labels.ts'
import { recordColumns } from './records.ts'

interface Face {
  readonly name: IconName
  readonly tone: Tone
}

const MAX_FACES = 8

/** @param canHighlight marks the minimum while the ISR has shrunk to it */
export function settingLines(view: KafkaView, { canHighlight }: { canHighlight: boolean }): TerminalLine[] {
  const { partitions, clients } = view
  // With several partitions, show the status of each instead.
  if (partitions.length !== 1)
    return partitions.map(p => ({
      text: `${p.name}\u00A0: ${leaderText(p)}, ISR ${p.isr.length}/${p.replicas}, min ${p.minInsync}`,
      kind: p.led && p.isr.length >= p.minInsync ? 'output' : 'error',
    }))
  const [{ minInsync, isMinInsyncChanged, forced, led, isr, replicas }] = partitions
  const minimum = `min.insync.replicas=${minInsync}`
  const producers = clients.filter(client => client.kind === 'producer')
  const refusal = producers.map(producer => currentRefusal(partitions, producer)).find(Boolean)
  if (refusal && led) return [{ text: minimum }, { kind: 'error', text: refusal.error }]
  // An operator has forced an unclean election.
  if (forced) return [{ kind: 'changed', text: 'élection «\u00A0unclean\u00A0», hors de l’ISR' }]
  // Without a leader, no setting applies.
  if (!led) return []
  if (isMinInsyncChanged)
    return [
      { kind: 'command', text: 'kafka-configs.sh --alter … \\' },
      { kind: 'changed', text: `    --add-config ${minimum}` },
    ]
  const producerSettings = new Set(producers.flatMap(p => [`acks=${p.acks}`, ...(p.canRetry ? [] : ['retries=0'])]))
  const isAtMinimum = isr.length === minInsync && isr.length < replicas
  const isDeciding =
    isAtMinimum &&
    producers.some(each => each.acks === 'all' && !awaitedDeadBroker(view, each) && !isCutFromLeader(view, each))
  const lines: TerminalLine[] = [
    { text: [...producerSettings].join('  ') },
    { text: minimum, kind: canHighlight && isDeciding ? 'changed' : 'output' },
  ]
  return lines.filter(({ text }) => text !== '')
}

/** Why the only partition has no leader. Undefined if it has one. */
export function replicationVerdict({ partitions, brokers }: KafkaView) {
  if (partitions.length !== 1) return undefined
  const [{ leader, led, isr }] = partitions
  const isTakingOver = brokers.some(({ name, status }) => name === leader && status === 'up')
  if (isr.length === 0) return { text: 'ISR vide, pas de leader', tone: 'bad' } as const
  return led || isTakingOver ? undefined : ({ text: 'plus de leader', tone: 'bad' } as const)
}

/** The votes of a group of controllers, or that they lack a quorum. Undefined if none of them runs. */
export function activityOf({ quorums }: KafkaView, group: readonly ControllerView[]): OutcomeLine | undefined {
  const running = group.filter(({ status }) => status === 'up')
  const quorum = quorums.find(({ cluster }) => running.some(each => each.cluster === cluster))
  if (!quorum) return undefined
  if (quorum.up < quorum.needed) return { text: 'sans quorum', tone: 'bad' }
  return { text: `${running.length} voix`, tone: 'vote' }
}

/** A producer's `outcomeLines` as one sentence, in the props of `MapResult`. Undefined if they need three lines. */
export function mapResultOf(view: KafkaView, [total, worst, third]: readonly OutcomeLine[], { counts }: ClientView) {
  if (third && worst.tone !== 'good') return undefined
  const sentence = (count: number, ending: string) => ({
    headline: plural(count, recordNounOf(view), `${recordNounOf(view)}s`),
    detail: `confirmée${count > 1 ? 's' : ''}${ending}`,
    tone: worst.tone,
  })
  if (worst.text === singleSiteRecordsText(view))
    return sentence(view.partitions[0].onLeaderSiteOnly, worst.text.replace(/^\d+/, ''))
  const kept = counts.acknowledged + counts.copied + counts['out-of-reach']
  if (worst.tone === 'good') return sentence(kept, `, ${worst.text}`)
  const loss = counts.lost > 0 && {
    headline: plural(counts.lost, 'perdue', 'perdues'),
    detail: `sur ${plural(kept + counts.lost, 'confirmée', 'confirmées')}`,
  }
  return { headline: worst.text.split(',')[0], detail: total.text, tone: worst.tone, ...loss }
}

/**
 * One per recent record, in the order of the logs. A loss is counted among the answered records only. An answer is left
 * out once it would mislead: a success from before the outage, or a failure from before the recovery.
 */
export function facesOf({ partitions }: KafkaView, client: ClientView) {
  const hasRecovered = lastAnswer(client)?.fate === 'acknowledged'
  return client.sent
    .filter(({ fate }) => fate !== 'waiting' || client.counts.lost === 0)
    .flatMap(({ fate, partition }): Face | [] => {
      if (fate === 'waiting') return { name: 'smiley-meh', tone: 'warning' }
      if (['lost', 'refused', 'unknown'].includes(fate))
        return hasRecovered && fate !== 'lost' ? [] : { name: 'smiley-sad', tone: 'bad' }
      return partitions.some(({ name, led }) => name === partition && led) ? { name: 'smiley', tone: 'good' } : []
    })
    .slice(-MAX_FACES)
}

/** The tally of the best-placed controller, while its cluster has no active one. */
export function electionOf({ controllers, quorums }: KafkaView) {
  const [candidate] = controllers.filter(({ votes }) => votes > 0).sort((a, b) => b.votes - a.votes)
  const quorum = quorums.find(({ cluster, active }) => cluster === candidate?.cluster && active === '')
  if (!quorum) return undefined
  const { name, votes } = candidate
  return {
    tally: { votes, total: quorum.voters, subject: `contrôleur ${name}` },
    winner: votes >= quorum.needed ? name : '',
  }
}

export function outcomeLines(view: KafkaView, client: ClientView): OutcomeLine[] {
  const { counts } = client
  // Every record that was once acknowledged, even if it is now only on a mirror, leaderless or lost.
  const confirmedCount = counts.acknowledged + counts.copied + counts['out-of-reach'] + counts.lost
  const isOnlyProducer = view.clients.filter(({ kind }) => kind === 'producer').length === 1
  const noun = recordNounOf(view)
  const total = isOnlyProducer
    ? plural(confirmedCount, `${noun} confirmée`, `${noun}s confirmées`)
    : `${client.name} : ${plural(confirmedCount, 'confirmée', 'confirmées')}`
  // Refused records are in no log, so the hourglasses in the logs need their own count.
  const uncommittedCount = Object.values(recordColumns(view))
    .flat()
    .filter(column => !column.isCommitted).length
  if (isOnlyProducer && uncommittedCount > 0 && counts.lost === 0 && lastAnswer(client)?.fate === 'refused')
    return [
      { text: total, tone: 'good', size: 28 },
      { text: plural(uncommittedCount, 'écrite, non confirmée', 'écrites, non confirmées'), tone: 'warning', size: 26 },
      { ...worstOutcome(view, client), size: 34 },
    ]
  // Once the other sites are destroyed, records on one site are the expected result: the news is that none is lost.
  const survivingSites = new Set(view.brokers.filter(({ status }) => status !== 'destroyed').map(({ site }) => site))
  const worst = worstOutcome(view, client)
  if (isOnlyProducer && survivingSites.size === 1 && worst.text === singleSiteRecordsText(view))
    return [
      { text: total, tone: 'good', size: 28 },
      { text: '0 perdue', tone: 'good', size: 42 },
      { ...worst, size: 24 },
    ]
  return [
    { text: total, tone: 'good', size: isOnlyProducer ? 32 : 24 },
    { ...worst, size: isOnlyProducer ? 42 : 24 },
  ]
}

function worstOutcome(view: KafkaView, client: ClientView): OutcomeLine {
  const { lost, refused, unknown, waiting } = client.counts
  if (lost > 0) return { text: `dont ${plural(lost, 'perdue', 'perdues')}`, tone: 'bad' }
  if (isCutFromLeader(view, client)) return { text: 'leader injoignable', tone: 'bad' }
  const lastStatus = lastAnswer(client)?.fate
  if (lastStatus === 'refused') return { text: `${plural(refused, 'refusée', 'refusées')}, 0 perdue`, tone: 'bad' }
  if (currentRefusal(view.partitions, client)) return { text: `${waiting} en attente, 0 perdue`, tone: 'bad' }
  if (lastStatus === 'unknown') return { text: `${unknown} sans réponse`, tone: 'bad' }
  if (lastStatus === 'out-of-reach') return { text: 'pas de leader', tone: 'warning' }
  const singleSiteText = singleSiteRecordsText(view)
  if (singleSiteText) return { text: singleSiteText, tone: 'bad' }
  return waiting > 0 ? { text: `${waiting} en attente`, tone: 'warning' } : { text: '0 perdue', tone: 'good' }
}

/** What the pod of a site's producers is called. In the talk, the orders come from the shop. */
export function producerLabel(view: KafkaView, producers: readonly ClientView[]): string {
  if (producers.length > 1) return 'producteurs'
  const [{ name }] = producers
  return name === 'producteur' && recordNounOf(view) === 'commande' ? 'boutique' : name
}

const recordNounOf = ({ partitions }: KafkaView) => (partitions[0].topic === 'commandes' ? 'commande' : 'écriture')

const isCutFromLeader = ({ partitions, brokers, links }: KafkaView, { site }: ClientView) =>
  partitions.every(({ leader }) => !areLinked(links, site, brokers.find(({ name }) => name === leader)?.site ?? site))

export const awaitedDeadBroker = ({ brokers }: KafkaView, { sent }: ClientView) =>
  brokers.find(
    broker => isDown(broker) && sent.some(({ fate, sentTo }) => fate === 'waiting' && sentTo === broker.name),
  )

const lastAnswer = ({ sent }: ClientView) => sent.findLast(({ fate }) => fate !== 'waiting')

/**
 * The record that was last refused, or one that the producer keeps sending to a leader that refuses it. A refusal is
 * out of date once its partition has a leader and enough replicas again.
 */
export function currentRefusal(partitions: readonly PartitionView[], client: ClientView) {
  const answer = lastAnswer(client)
  const refusal =
    answer?.fate === 'refused'
      ? answer
      : client.sent.find(({ fate, error }) => fate === 'waiting' && error === 'NOT_ENOUGH_REPLICAS')
  const isCured = partitions.some(p => p.name === refusal?.partition && p.led && p.isr.length >= p.minInsync)
  return isCured && refusal?.error.startsWith('NOT_ENOUGH_REPLICAS') ? undefined : refusal
}

/** Describes the confirmed records that have not left the leader's site. Empty if there are none. */
function singleSiteRecordsText({ partitions, brokers }: KafkaView): string {
  const [{ leader: leaderName, onLeaderSiteOnly: count }] = partitions
  const leader = brokers.find(({ name }) => name === leaderName)
  if (!leader || partitions.length > 1) return ''
  return count > 0 ? `${count} sur ${leader.site} seul` : ''
}

function leaderText({ leader, led }: PartitionView): string {
  if (leader === '') return 'sans leader'
  return led ? `leader ${leader}` : `${leader} absent`
}
