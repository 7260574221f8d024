/** French labels and screen reader descriptions for the drawing of a Kafka cluster. */
import { plural } from '../../../sim/ui/numbers.ts'
import type {
  BrokerView,
  ClientView,
  ControllerView,
  KafkaView,
  MessageView,
  PartitionView,
  ReplicaView,
} from '../../../sim/ui/kafka.ts'
import { areLinked } from '../topology/labels.ts'

const STATUS_LABELS = { destroyed: 'détruit', down: 'arrêté', paused: 'figé' } as const

type DeliveryStatus = keyof ClientView['counts']

/** The worst first. */
export const DELIVERY_LABELS: Readonly<Record<DeliveryStatus, { mark: string; one: string; many: string }>> = {
  'lost': { mark: '✕', one: 'perdu', many: 'perdus' },
  'out-of-reach': { mark: '–', one: 'hors d’atteinte', many: 'hors d’atteinte' },
  'refused': { mark: '✕', one: 'refusé', many: 'refusés' },
  'unknown': { mark: '?', one: 'sans réponse', many: 'sans réponse' },
  'copied': { mark: '⇢', one: 'sauvé par la copie', many: 'sauvés par la copie' },
  'waiting': { mark: '…', one: 'en attente', many: 'en attente' },
  'acknowledged': { mark: '✓', one: 'acquitté', many: 'acquittés' },
}

/** Counts each outcome: "5 perdus, 6 acquittés". */
export function countsText({ counts }: ClientView): string {
  return (Object.keys(DELIVERY_LABELS) as DeliveryStatus[])
    .filter(status => counts[status] > 0)
    .map(status => plural(counts[status], DELIVERY_LABELS[status].one, DELIVERY_LABELS[status].many))
    .join(', ')
}

export function readText({ readCount, error }: ClientView): string {
  if (error !== '') return error === 'LEADER_NOT_AVAILABLE' ? 'rien à lire' : 'attend'
  return plural(readCount, 'lu', 'lus')
}

export function brokerStateText({ status, fenced, replicas }: BrokerView): string {
  if (status !== 'up') return STATUS_LABELS[status]
  if (fenced) return 'écarté'
  return replicas.some(r => r.role === 'leader') ? 'leader' : ''
}

export const ISR_STATUS_LABELS = { isr: 'dans l’ISR', elr: 'éligible (ELR)', out: 'hors de l’ISR' } as const

/** Formats replica lag ("retard 12 s"). Empty below one second. */
export function lagText({ lag }: ReplicaView): string {
  return lag >= 1_000_000 ? `retard ${Math.floor(lag / 1_000_000)} s` : ''
}

export function partitionText({ name, leader, led, isr, replicas, minInsync }: PartitionView): string {
  return `${name} : ${leader === '' ? 'pas de leader' : `leader ${leader}${led ? '' : ' absent'}`}, ISR ${isr.length} sur ${replicas}, minimum ${minInsync}`
}

export function describeBroker(broker: BrokerView): string {
  const replicas = broker.replicas.map(
    r =>
      `${r.partition}, ${r.role === 'leader' ? 'leader' : 'follower'}, ${ISR_STATUS_LABELS[r.standing]}, ${plural(r.end, 'message', 'messages')}`,
  )
  return [`${broker.name} ${brokerStateText(broker)}`.trim(), `broker, site ${broker.site}`, ...replicas].join(' ; ')
}

const CONTROLLER_ROLE_LABELS = { active: 'contrôleur actif', candidate: 'candidat', follower: 'contrôleur' } as const
export function describeController({ name, site, status, role }: ControllerView): string {
  const state = status === 'up' ? CONTROLLER_ROLE_LABELS[role] : `contrôleur ${STATUS_LABELS[status]}`
  return `${name}, ${state}, site ${site}`
}

const CLIENT_KIND_LABELS = { producer: 'producteur', consumer: 'consommateur', mirror: 'MirrorMaker 2' } as const
/** 'Clients' is the name of the extra site that holds the clients outside the data centres. */
export function describeClient(client: ClientView): string {
  const { name, kind, site, acks } = client
  const activity = kind === 'consumer' ? readText(client) : countsText(client) || 'rien envoyé'
  return `${name}, ${CLIENT_KIND_LABELS[kind]}${client.isStopped ? ' arrêté' : ''}, ${site === 'Clients' ? 'hors des sites' : `site ${site}`}${kind === 'consumer' ? '' : `, acks=${acks}`} : ${activity}`
}

export function clientHistory(client: ClientView): string {
  const records =
    client.kind === 'consumer' ? client.read : client.sent.map(m => m.number + DELIVERY_LABELS[m.fate].mark)
  return [describeClient(client), ...records.slice(-8)].join(' · ')
}

export const isDown = ({ status }: BrokerView | ControllerView) => status === 'down' || status === 'destroyed'

export const machinesOf = ({ brokers, controllers }: KafkaView) => [...brokers, ...controllers]
export const producersOf = ({ clients }: KafkaView) => clients.filter(({ kind }) => kind === 'producer')

/** In the view's order, which gives their colours. A site that only has clients is not drawn. */
export const drawnSitesOf = (view: KafkaView) => view.sites.filter(site => machinesOf(view).some(m => m.site === site))

/** From left to right: the first site, any others, then the second. */
export function siteOrderOf(view: KafkaView): string[] {
  const [left, right, ...middle] = drawnSitesOf(view)
  return [left, ...middle, right].filter(site => site !== undefined)
}

export function siteHeading({ brokers, controllers, links }: KafkaView, name: string, showsRack = false) {
  const machines = [...brokers, ...controllers].filter(machine => machine.site === name)
  const destroyed = machines.every(({ status }) => status === 'destroyed')
  const isLost = machines.every(isDown) && machines.some(({ isPoweredOff }) => isPoweredOff)
  if (isLost) return { name, lost: true, destroyed, status: destroyed ? 'détruit' : 'éteint' }
  // The clients' own site is not drawn, nor are its links.
  if (!areLinked(links, name, 'Clients')) return { name, lost: false, status: 'coupé des clients' }
  const [rack, ...otherRacks] = new Set(brokers.filter(b => b.site === name).map(b => b.rack))
  return { name, lost: false, status: showsRack && rack && otherRacks.length === 0 ? `broker.rack=${rack}` : '' }
}

const MESSAGE_KIND_LABELS = {
  produce: 'message à écrire',
  ack: 'accusé',
  error: 'refus',
  copy: 'copie',
  read: 'lecture',
  control: 'demande de changer l’ISR',
} as const
export function describeMessage(message: MessageView): string {
  const { kind, from, to, label, doomed } = message
  return `${MESSAGE_KIND_LABELS[kind]}${label === '' ? '' : ` ${label}`}, de ${from} à ${to}${doomed ? ', n’arrivera pas' : ''}`
}
