/** What decides the fate of Kafka's records: the topic's settings, an election, or what a producer is waiting for. */
import type { BrokerView, ClientView, ControllerView, KafkaView, PartitionView } from '../../../sim/ui/kafka.ts'
import type { TerminalLine } from '../../../core/drawing/terminal-line.ts'
import { areLinked } from '../topology/labels.ts'

/** Marks the minimum if `focus` names the partition, or names nothing while the ISR has shrunk to that minimum. */
export function settingLines(view: KafkaView, focus: readonly string[]): TerminalLine[] {
  const { partitions, clients } = view
  // With several partitions, show the status of each instead.
  if (partitions.length !== 1)
    return partitions.map(p => ({
      text: `${p.name}\u00A0: ${leaderText(p)}, ISR ${p.isr.length}/${p.replicas}, min ${p.minInsync}`,
      kind: p.led && p.isr.length >= p.minInsync ? 'output' : 'error',
    }))
  const [{ name, leader, minInsync, isMinInsyncChanged, led, awaitedIsr: isr, replicas }] = partitions
  const minimum = `min.insync.replicas=${minInsync}`
  const producers = clients.filter(client => client.kind === 'producer')
  const refusal = producers.map(producer => currentRefusal(partitions, producer)).find(Boolean)
  if (refusal && led) return [{ text: minimum }, { kind: 'error', text: refusal.error }]
  if (isMinInsyncChanged && led)
    return [
      { kind: 'command', text: 'kafka-configs.sh --alter' },
      { kind: 'changed', text: `… ${minimum}` },
    ]
  const producerSettings = new Set(producers.flatMap(p => [`acks=${p.acks}`, ...(p.canRetry ? [] : ['retries=0'])]))
  const isAtMinimum = led && isr.length === minInsync && isr.length < replicas
  const isServed = (client: ClientView) =>
    !client.isStopped &&
    !isCutFromLeader(view, client) &&
    client.sent.every(({ sentTo }) => !sentTo || sentTo === leader)
  const isDeciding = isAtMinimum && producers.some(client => client.acks === 'all' && isServed(client))
  const lines: TerminalLine[] = [
    { text: [...producerSettings].join('  ') },
    { text: minimum, kind: focus.includes(name) || (focus.length === 0 && isDeciding) ? 'changed' : 'output' },
  ]
  return lines.filter(({ text }) => text !== '')
}

/** An operator has forced an unclean election of the only partition's leader. */
export const isForced = ({ partitions: [first, other] }: KafkaView) => !other && first.forced && first.led

/** Whether some of these machines run, but reach too few of their cluster's controllers. */
export function lacksQuorum(view: KafkaView, group: readonly (BrokerView | ControllerView)[]): boolean {
  const { quorums, controllers, links } = view
  const own = group.find(({ status }) => status === 'up')
  if (!own) return false
  const reached = controllers.filter(
    ({ cluster, status, site }) => cluster === own.cluster && status === 'up' && areLinked(links, own.site, site),
  )
  return reached.length < quorums.find(({ cluster }) => cluster === own.cluster)!.needed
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

/** Those that a producer has written to lately. */
export const partitionsOf = ({ partitions }: KafkaView, { sent }: ClientView) =>
  partitions.filter(({ name }) => sent.some(({ partition }) => partition === name))

/** The members of an ISR that cannot fetch from its leader. acks=all waits for them. */
export function silentMembersOf({ brokers, links }: KafkaView, { awaitedIsr, leader }: PartitionView) {
  const members = brokers.filter(({ name }) => awaitedIsr.includes(name))
  const leaderSite = members.find(({ name }) => name === leader)?.site
  return members.filter(({ status, site }) => status !== 'up' || !areLinked(links, site, leaderSite ?? site))
}

/** Its leader reaches enough replicas, and a quorum of controllers to remove the others from the ISR. */
export function wouldConfirm(view: KafkaView, partition: PartitionView): boolean {
  const leaders = view.brokers.filter(({ name }) => name === partition.leader)
  const copyCount = partition.awaitedIsr.length - silentMembersOf(view, partition).length
  return partition.led && copyCount >= partition.minInsync && !lacksQuorum(view, leaders)
}

export const isCutFromLeader = ({ partitions, brokers, links }: KafkaView, { site }: ClientView) =>
  partitions.every(({ leader }) => !areLinked(links, site, brokers.find(({ name }) => name === leader)?.site ?? site))

export const lastAnswer = ({ sent }: ClientView) => sent.findLast(({ fate }) => fate !== 'waiting')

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

function leaderText({ leader, led }: PartitionView): string {
  if (leader === '') return 'sans leader'
  return led ? `leader ${leader}` : `${leader} absent`
}
