/**
 * French text of the Kafka simulation: the longer event captions, Kafka's errors, and why an action is refused.
 *
 * No-break spaces: U+00A0 before a colon and inside guillemets, U+202F before ; ! ?
 */
import type { NamedFields } from '../../kernel/event-table.ts'
import { createExplainer } from '../../kernel/refusals.ts'
import { spanText } from '../../kernel/durations.ts'
import { Role } from '../../raft/index.ts'
import { ERROR_NAMES, Outcome, type KafkaState } from './state.ts'
import { RPC_CODES } from './enums.ts'

export interface Names {
  readonly endpoint: (endpoint: number) => string
  readonly site: (index: number) => string
  readonly partition: (number: number) => string
  readonly topic: (number: number) => string
  /** Sentence prefix that names the partition. Empty if there is only one. */
  readonly partitionPrefix: (partition: number) => string
  readonly maxReplicaLag: string
  readonly sessionTimeout: string
}

export function namesOf({ network, partitions, topics, settings }: KafkaState): Names {
  return {
    endpoint: endpoint => network.endpoints[endpoint].name,
    site: index => network.sites[index],
    partition: number => partitions[number].name,
    topic: number => topics[number].name,
    partitionPrefix: partition => (partitions.length > 1 ? `${partitions[partition].name} : ` : ''),
    get maxReplicaLag() {
      return spanText(settings.replicaLagTimeMax)
    },
    get sessionTimeout() {
      return spanText(settings.sessionTimeout)
    },
  }
}

type Sentence<Named extends string, Numeric extends string> = (event: NamedFields<Named, Numeric>) => string | null

export const messageText = (id: number) => `le message ${id + 1}`
export const capitalizedMessageText = (id: number) => `Le message ${id + 1}`

const ERROR_EXPLANATIONS: Partial<Record<(typeof ERROR_NAMES)[number], string>> = {
  NOT_ENOUGH_REPLICAS: 'moins de répliques à jour que min.insync.replicas, rien n’est écrit',
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 'écrit, mais l’ISR a rétréci sous min.insync.replicas',
  NOT_LEADER_OR_FOLLOWER: 'ce broker ne dirige pas, ou plus, la partition',
  REQUEST_TIMED_OUT: 'pas de réponse à temps',
  NETWORK_EXCEPTION: 'la connexion est rompue',
  LEADER_NOT_AVAILABLE: 'la partition n’a pas de leader',
  TIMEOUT_EXCEPTION: 'le temps accordé au message est passé',
}
export const errorText = (code: number) => {
  const name = ERROR_NAMES[code]
  const meaning = ERROR_EXPLANATIONS[name]
  return meaning === undefined ? name : `${name}, ${meaning}`
}

const SENTENCE_BY_RPC: Partial<Record<number, Sentence<'from' | 'to' | 'partition', 'number' | 'delay'>>> = {
  [RPC_CODES.produce]: event =>
    `${event.from} envoie ${messageText(event.number)} à ${event.to}, leader de ${event.partition}.`,
  [RPC_CODES.fetched]: event =>
    `${event.to} va chercher chez ${event.from} la suite de ${event.partition}, à partir du message ${event.number + 1}${event.delay > 1_000_000 ? ` : ${spanText(event.delay)} de transfert` : ''}.`,
  [RPC_CODES['alter-partition']]: event =>
    `${event.from} demande au contrôleur ${event.to} de changer l’ISR de ${event.partition}.`,
}

export const narrateMessage: Sentence<'from' | 'to' | 'partition', 'message' | 'number' | 'delay'> = event =>
  SENTENCE_BY_RPC[event.message]?.(event) ?? null

const SENTENCE_BY_ROLE: Partial<Record<number, Sentence<'controller', 'term'>>> = {
  [Role.Candidate]: event =>
    `${event.controller} n’entend plus de contrôleur actif : il se présente pour l’époque ${event.term}.`,
  [Role.Leader]: event => `${event.controller} a la majorité des contrôleurs : il est élu pour l’époque ${event.term}.`,
}

export const narrateRoleChange: Sentence<'controller', 'from' | 'to' | 'term'> = event =>
  event.from === Role.Leader
    ? `${event.controller} n’est plus le contrôleur actif.`
    : (SENTENCE_BY_ROLE[event.to]?.(event) ?? null)

export const ELECTION_EXPLANATIONS = [
  'dans l’ISR, il a tout',
  'parmi les ELR, il a tout',
  'dernier leader connu',
  'élection « unclean » : ce qu’il n’a pas est perdu',
]

export const narrateOutcome: Sentence<'client', 'number' | 'outcome' | 'error'> = event => {
  if (event.outcome === Outcome.Acknowledged) return `${event.client} : ${messageText(event.number)} est acquitté.`
  if (event.outcome === Outcome.Refused)
    return `${event.client} : ${messageText(event.number)} est refusé (${errorText(event.error)}).`
  return `${event.client} ne sait pas si ${messageText(event.number)} est écrit (${errorText(event.error)}).`
}

/** Shown next to every run: what is simulated and what is left out. */
export const modelLimits =
  'Comme un vrai Kafka : fetch des followers, ISR, high watermark, époques, acks, min.insync.replicas, sessions des brokers, élections, ELR, contrôleurs qui votent. ' +
  'Laissé de côté : transactions, compaction, numéros de séquence. Le Raft des contrôleurs pousse son journal, celui de Kafka le tire : mêmes votes.'

export const explainRefusal = createExplainer({
  'unknown-machine': s => `Il n’y a ni broker ni contrôleur « ${s} ».`,
  'unknown-producer': s => `Il n’y a pas de producteur « ${s} ».`,
  'producer-stopped': s =>
    `Le producteur « ${s} » s’est arrêté avec son site. Pour qu’il continue, ajoutez « Clients » à « sites » et donnez-lui « site: Clients ».`,
  'unknown-topic': s => `Il n’y a pas de topic « ${s} ».`,
  'destroyed': s => `${s} est détruit : il ne reviendra pas.`,
  'too-many-messages': s => `${s} a déjà trop écrit dans cette simulation.`,
  'no-controller': s => `Aucun contrôleur actif : rien ne peut changer pour ${s}.`,
  'election-not-needed': s => `${s} : personne à élire. La partition a un leader, ou aucune réplique n’est là.`,
})
