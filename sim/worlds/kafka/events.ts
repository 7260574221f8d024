/**
 * The events that the Kafka simulation records. A `machine` is a broker or a controller; an endpoint can also be a
 * client.
 */
import {
  linkLabel,
  codesOf,
  linkEvents,
  fault,
  repair,
  defineEvents,
  createEventMethods,
  SITE_PAIR_FIELDS,
  type NamedFields,
} from '../../kernel/event-table.ts'
import { plural } from '../../kernel/plural.ts'
import type { EventGroup, Landmark } from '../../kernel/world.ts'
import { Role } from '../../raft/index.ts'
import {
  ELECTION_EXPLANATIONS,
  errorText,
  messageText,
  namesOf,
  narrateRoleChange,
  narrateMessage,
  type Names,
} from './french.ts'
import { CLIENT_EVENTS } from './client-events.ts'
import { RPC_CODES } from './enums.ts'
import { ERROR_NAMES, LeaveReason } from './state.ts'

export const GROUPS: readonly EventGroup[] = [
  { id: 'copies', title: 'Copies' },
  { id: 'control', title: 'Contrôleurs' },
  { id: 'clients', title: 'Clients' },
  { id: 'failures', title: 'Pannes' },
]

const machineFields = [['machine', 'endpoint']] as const
const endpointPairFields = [
  ['from', 'endpoint'],
  ['to', 'endpoint'],
] as const
const replicaFields = [
  ['broker', 'endpoint'],
  ['partition', 'partition'],
] as const

/** How long a message in flight stays on screen. A fetch response that carries records takes longer. */
const FLIGHT_MS = 800
const REPLICATION_FLIGHT_MS = 700
/** A longer transfer is drawn as a queue, and its time passes like any other wait. */
const MAX_FLIGHT_MICROS = 1_000_000
/** Shows the round trip of the deciding vote between two sites, then its tally. */
const ELECTION_WON = { virtualDuration: 0, playbackMs: 1_300, leadIn: { virtualDuration: 5_500, playbackMs: 2_800 } }
const SATURATED_BELOW_KB_PER_SECOND = 1_000

function epochLandmark(event: NamedFields<'broker' | 'partition', 'epoch'>, names: Names): Landmark {
  const { broker: leader, epoch } = event
  const { partition } = event.ids
  const prefix = names.partitionPrefix(partition)
  return {
    kind: 'leadership-started',
    owner: partition,
    no: epoch,
    text: leader,
    labels: [`${prefix}époque ${epoch} · ${leader}`, `${epoch} · ${leader}`, leader],
    screenReaderText: `${prefix}époque ${epoch}, leader ${leader}`,
  }
}

/** `sentence` and `label` follow the machine's name, in the log and on the timeline. */
function machineEvent(kind: 'fault' | 'repair', sentence: string, label: string) {
  return {
    fields: machineFields,
    group: 'failures',
    screenTime: kind === 'fault' ? 400 : 300,
    importance: kind === 'fault' ? 3 : 2,
    narrate: (event: NamedFields<'machine'>) => `${event.machine} ${sentence}`,
    landmark: (event: NamedFields<'machine'>) => ({
      kind,
      text: `${event.machine} ${label}`,
    }),
  } as const
}

const CLUSTER_EVENTS = defineEvents<Names>()({
  // `life` counts the starts of the process: 1 is the initial boot, which is not shown.
  'started': {
    fields: [...machineFields, ['life', 'int']],
    group: 'failures',
    screenTime: event => (event.life === 1 ? null : 300),
    importance: event => (event.life === 1 ? 0 : 2),
    narrate: event => (event.life === 1 ? null : `${event.machine} redémarre.`),
    landmark: event => (event.life === 1 ? null : repair(`${event.machine} redémarré`)),
  },
  'stopped': machineEvent('fault', 's’arrête net.', 'arrêté'),
  'paused': machineEvent('fault', 'est figé.', 'figé'),
  'resumed': machineEvent('repair', 'reprend.', 'repris'),
  'destroyed': machineEvent('fault', 'est détruit, ses disques avec lui.', 'détruit'),
  ...linkEvents(endpointPairFields, 300),
  /** `rate` is in kB/s. The `latency` of the next event is in µs. */
  'bandwidth-set': {
    fields: [...SITE_PAIR_FIELDS, ['rate', 'int']],
    group: 'failures',
    screenTime: 400,
    importance: 3,
    narrate: event => `Du site ${event.from} au site ${event.to}, il passe désormais ${event.rate} ko par seconde.`,
    landmark: event =>
      event.rate < SATURATED_BELOW_KB_PER_SECOND
        ? fault(`${linkLabel(event.from, event.to)} saturé`)
        : repair(`${linkLabel(event.from, event.to)} fluide`),
  },
  'link-set': {
    fields: [...SITE_PAIR_FIELDS, ['latency', 'int']],
    group: 'failures',
    importance: 2,
    narrate: event =>
      `Du site ${event.from} au site ${event.to}, un message met désormais ${String(event.latency / 1_000).replace('.', ',')} ms.`,
  },
  'message-sent': {
    fields: [
      ...endpointPairFields,
      ['message', 'rpc'],
      ['partition', 'partition'],
      ['number', 'int'],
      ['delay', 'int'],
    ],
    group: event =>
      event.message === RPC_CODES.produce || event.message === RPC_CODES.produced ? 'clients' : 'copies',
    screenTime: event =>
      event.message === RPC_CODES['alter-partition'] || event.delay > MAX_FLIGHT_MICROS
        ? null
        : {
            virtualDuration: event.delay,
            playbackMs: event.message === RPC_CODES.fetched ? REPLICATION_FLIGHT_MS : FLIGHT_MS,
          },
    importance: event => (event.message === RPC_CODES.produced ? 0 : 1),
    narrate: narrateMessage,
  },
  'message-lost': {
    fields: [...endpointPairFields, ['message', 'rpc'], ['why', 'loss']],
    group: 'failures',
    importance: 1,
    narrate: event =>
      `Un message de ${event.from} à ${event.to} se perd : ${['le réseau le perd', 'le lien est coupé', 'personne n’écoute', 'l’envoi s’est interrompu'][event.why]}.`,
  },
  'role-changed': {
    fields: [
      ['controller', 'endpoint'],
      ['from', 'role'],
      ['to', 'role'],
      ['term', 'int'],
      ['why', 'why'],
    ],
    group: 'control',
    screenTime: event => (event.to === Role.Leader ? ELECTION_WON : null),
    importance: event =>
      event.from === Role.Leader || event.to === Role.Leader ? 3 : event.to === Role.Candidate ? 2 : 0,
    narrate: narrateRoleChange,
    landmark: event =>
      event.to === Role.Candidate ? { kind: 'contest', no: event.term, text: event.controller } : null,
  },
  'controller-active': {
    fields: [
      ['controller', 'endpoint'],
      ['term', 'int'],
    ],
    group: 'control',
    importance: 2,
    narrate: event => `${event.controller} est le contrôleur actif, époque ${event.term}.`,
  },
  'registration-refused': {
    fields: [
      ['controller', 'endpoint'],
      ['broker', 'endpoint'],
      ['error', 'error'],
    ],
    group: 'control',
    importance: 2,
    narrate: event =>
      `${event.controller} ne réenregistre pas encore ${event.broker} : ${ERROR_NAMES[event.error]}, sa session d’avant court toujours.`,
  },
  'registered': {
    fields: [
      ['broker', 'endpoint'],
      ['life', 'int'],
    ],
    group: 'control',
    importance: 2,
    narrate: event => `${event.broker} est réenregistré, et tenu à l’écart tant qu’il n’est pas à jour.`,
  },
  'fenced': {
    fields: [['broker', 'endpoint']],
    group: 'control',
    importance: 2,
    narrate: (event, names) =>
      `${event.broker} n’a pas donné signe de vie depuis ${names.sessionTimeout} : le contrôleur l’écarte.`,
  },
  'unfenced': {
    fields: [['broker', 'endpoint']],
    group: 'control',
    importance: 2,
    narrate: event => `${event.broker} est de nouveau admis.`,
  },
  'leader-elected': {
    fields: [...replicaFields, ['epoch', 'int'], ['how', 'how']],
    group: 'copies',
    screenTime: 600,
    importance: 3,
    narrate: event =>
      `${event.broker} devient leader de ${event.partition}, époque ${event.epoch} : ${ELECTION_EXPLANATIONS[event.how]}.`,
  },
  'offline': {
    fields: [
      ['partition', 'partition'],
      ['epoch', 'int'],
    ],
    group: 'copies',
    screenTime: 800,
    importance: 3,
    narrate: event => `${event.partition} n’a plus de leader : aucune réplique sûre n’est là.`,
    landmark: event => ({ kind: 'leadership-ended', owner: event.ids.partition }),
  },
  'isr-left': {
    fields: [...replicaFields, ['size', 'int'], ['why', 'leave']],
    group: 'copies',
    screenTime: 500,
    importance: 3,
    narrate: (event, names) =>
      `${event.broker} sort de l’ISR de ${event.partition} : ${event.why === LeaveReason.Lag ? `plus de ${names.maxReplicaLag} sans avoir tout reçu` : 'il est écarté'}. L’ISR compte ${plural(event.size, 'réplique', 'répliques')}.`,
  },
  'isr-joined': {
    fields: [...replicaFields, ['size', 'int']],
    group: 'copies',
    screenTime: 400,
    importance: 2,
    narrate: event =>
      `${event.broker} a tout rattrapé : il revient dans l’ISR de ${event.partition}, qui compte ${plural(event.size, 'réplique', 'répliques')}.`,
  },
  'elr-joined': {
    fields: [...replicaFields, ['size', 'int']],
    group: 'copies',
    importance: 2,
    narrate: event => `${event.broker} reste éligible (ELR) pour ${event.partition} : il a tout ce qui est acquitté.`,
  },
  'elr-left': {
    fields: [...replicaFields, ['size', 'int']],
    group: 'copies',
    importance: 2,
    narrate: event => `${event.broker} n’est plus dans les ELR de ${event.partition}.`,
  },
  'configured': {
    fields: [
      ['topic', 'topic'],
      ['minInsync', 'int'],
      ['unclean', 'int'],
    ],
    group: 'control',
    screenTime: 400,
    importance: 2,
    narrate: event =>
      `${event.topic} : min.insync.replicas ${event.minInsync}, élection « unclean » ${event.unclean === 1 ? 'permise' : 'interdite'}.`,
  },
  'alter-refused': {
    fields: [
      ['controller', 'endpoint'],
      ['partition', 'partition'],
      ['error', 'error'],
    ],
    group: 'control',
    importance: 2,
    narrate: event =>
      `${event.controller} refuse de changer l’ISR de ${event.partition} : ${ERROR_NAMES[event.error]}.`,
  },
  'leads': {
    fields: [...replicaFields, ['epoch', 'int'], ['end', 'int'], ['highWatermark', 'int']],
    group: 'copies',
    importance: 1,
    narrate: event =>
      event.epoch === 0
        ? null
        : `${event.broker} dirige ${event.partition} avec ${plural(event.end, 'message', 'messages')}.`,
    landmark: epochLandmark,
  },
  'appended': {
    fields: [...replicaFields, ['offset', 'int'], ['number', 'int'], ['epoch', 'int']],
    group: 'copies',
    importance: 1,
    narrate: event => `${event.broker} écrit ${messageText(event.number)} dans ${event.partition}.`,
  },
  'replicated': {
    fields: [...replicaFields, ['offset', 'int'], ['number', 'int'], ['count', 'int']],
    group: 'copies',
    importance: 1,
    narrate: event => `${event.broker} a ${event.partition} jusqu’au message ${event.number + 1}.`,
  },
  'high-watermark': {
    fields: [...replicaFields, ['before', 'int'], ['to', 'int']],
    group: 'copies',
    importance: 1,
    narrate: event =>
      `${event.partition} : toute l’ISR a ${event.to > 1 ? `les ${event.to} premiers messages, ils sont lisibles` : 'le premier message, il est lisible'}.`,
  },
  'truncated': {
    fields: [...replicaFields, ['to', 'int'], ['end', 'int']],
    group: 'copies',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      `${event.broker} efface ${plural(event.end - event.to, 'message', 'messages')} de ${event.partition} que son leader n’a jamais eus.`,
  },
  'produce-refused': {
    fields: [...replicaFields, ['number', 'int'], ['error', 'error']],
    group: 'clients',
    importance: 2,
    narrate: event => `${event.broker} refuse ${messageText(event.number)} : ${errorText(event.error)}.`,
  },
})

/** New events go at the end of this table, because an event's code is its position. */
const LATER_EVENTS = defineEvents<Names>()({
  'registration-timed-out': {
    fields: [['broker', 'endpoint']],
    group: 'control',
    importance: 3,
    narrate: event => `${event.broker} n’a pas pu s’enregistrer en une minute : il abandonne.`,
  },
  'page-cache-lost': {
    fields: [...replicaFields, ['count', 'int']],
    group: 'failures',
    importance: 3,
    narrate: event =>
      `${event.broker} perd son cache disque : ${plural(event.count, 'message', 'messages')} de ${event.partition}.`,
  },
})

export const EVENTS = { ...CLUSTER_EVENTS, ...CLIENT_EVENTS, ...LATER_EVENTS }

export const Code = codesOf(EVENTS)
export const eventMethods = createEventMethods(EVENTS, namesOf)
