/** The events of the simulated store without quorum, which demonstrates split brain. */
import { createExplainer } from '../../kernel/refusals.ts'
import {
  codesOf,
  fault,
  repair,
  defineEvents,
  requestLandmark,
  createEventMethods,
  SITE_PAIR_FIELDS,
  NODE_PAIR_FIELDS,
} from '../../kernel/event-table.ts'
import type { EventGroup } from '../../kernel/world.ts'
import type { State } from './state.ts'

export const MESSAGE_KINDS = ['beat', 'write', 'state'] as const

export const NOT_ETCD_WARNING = 'Contre-modèle\u00a0: ce système n’existe pas dans etcd'
export const SHORT_NOT_ETCD_WARNING = 'Contre-modèle\u00a0: n’existe pas dans etcd'
export const modelLimits = `${NOT_ETCD_WARNING}. Une réplication sans majorité\u00a0: un primaire confirme seul, un réplica qui n’en entend plus se nomme primaire, et quand deux se retrouvent la dernière écriture gagne. Sans panne ni disque.`

export const GROUPS: readonly EventGroup[] = [
  { id: 'primaries', title: 'Primaires' },
  { id: 'clients', title: 'Clients' },
  { id: 'failures', title: 'Pannes' },
]

const requestPhrase = (state: State, request: number) => {
  const { key, value } = state.requests[request]
  return value === null ? `lire ${key}` : `${key}\u00a0=\u00a0${value}`
}
/** Short request label: "x=7" for a write, "x ?" for a read. */
export function requestLabel({ requests }: State, request: number): string {
  const { key, value } = requests[request]
  return value === null ? `${key} ?` : `${key}=${value}`
}

/** Resolves the numeric ids in events to names. Member 0 means none. */
const namesOf = (state: State) => ({
  node: (memberId: number) => state.members[memberId - 1]?.name ?? 'personne',
  site: (index: number) => state.network.sites[index],
  client: (index: number) => state.clients[index].name,
  requestPhrase: (id: number) => requestPhrase(state, id),
  requestLabel: (request: number) => requestLabel(state, request),
})

const memberField = ['member', 'node'] as const

const EVENTS = defineEvents<ReturnType<typeof namesOf>>()({
  'began': {
    fields: [],
    group: 'primaries',
    importance: 3,
    narrate: () => `${NOT_ETCD_WARNING}. Chacun s’y compte pour une majorité.`,
  },
  'primary-became': {
    fields: [memberField, ['epoch', 'int']],
    group: 'primaries',
    screenTime: { virtualDuration: 0, playbackMs: 600, leadIn: { virtualDuration: 2_000_000, playbackMs: 3_000 } },
    importance: 3,
    narrate: event =>
      event.epoch === 1
        ? `${event.member} est primaire, les autres le suivent.`
        : `${event.member} n’entend plus de primaire\u00a0: il se nomme primaire, sans demander de voix.`,
    landmark: event => ({
      kind: 'leadership-started',
      owner: event.ids.member,
      no: event.epoch,
      text: event.member,
      labels: [`primaire ${event.member}`, event.member],
    }),
  },
  'primary-gone': {
    fields: [memberField, ['to', 'node'], ['epoch', 'int']],
    group: 'primaries',
    // The lead-in is the trip of the rival's heartbeat between two sites.
    screenTime: { virtualDuration: 0, playbackMs: 400, leadIn: { virtualDuration: 2_700, playbackMs: 900 } },
    importance: 3,
    narrate: event => `${event.member} rencontre ${event.to}, nommé après lui\u00a0: il redevient réplica.`,
    landmark: event => ({ kind: 'leadership-ended', owner: event.ids.member }),
  },
  // A cut or a repair is recorded once per direction. `from < to` keeps a single timeline mark for the pair.
  'sites-cut': {
    fields: SITE_PAIR_FIELDS,
    group: 'failures',
    screenTime: 600,
    importance: 3,
    narrate: event => `Plus rien ne passe du site ${event.from} au site ${event.to}.`,
    landmark: event => (event.ids.from < event.ids.to ? fault(`${event.from}–${event.to} coupé`) : null),
  },
  'sites-healed': {
    fields: SITE_PAIR_FIELDS,
    group: 'failures',
    importance: 3,
    narrate: event => `Le lien du site ${event.from} au site ${event.to} est rétabli.`,
    landmark: event => (event.ids.from < event.ids.to ? repair(`${event.from}–${event.to} rétabli`) : null),
  },
  'message-sent': {
    fields: [...NODE_PAIR_FIELDS, ['message', 'message'], ['epoch', 'int'], ['delay', 'int']],
    group: 'primaries',
    // Heartbeats do not slow playback.
    screenTime: event =>
      MESSAGE_KINDS[event.message] === 'beat' ? null : { virtualDuration: event.delay, playbackMs: 800 },
  },
  'written': {
    fields: [memberField, ['request', 'int'], ['epoch', 'int']],
    group: 'clients',
    importance: 2,
    narrate: (event, names) => `${event.member} accepte ${names.requestPhrase(event.request)} sans attendre personne.`,
  },
  // `request` is the write that a log merge discards, and `kept` the newer write that wins.
  'discarded': {
    fields: [memberField, ['request', 'int'], ['kept', 'int']],
    group: 'clients',
    screenTime: 600,
    importance: 3,
    narrate: (event, names) =>
      `${event.member} jette ${names.requestPhrase(event.request)}, pourtant confirmée\u00a0: ${names.requestPhrase(event.kept)} est plus récente.`,
  },
  'request-sent': {
    fields: [['client', 'client'], ['request', 'int'], memberField, ['delay', 'int']],
    group: 'clients',
    importance: 2,
    screenTime: event => ({ virtualDuration: event.delay, playbackMs: 800 }),
    narrate: (event, names) => `${event.client} envoie ${names.requestPhrase(event.request)} à ${event.member}.`,
    landmark: (event, names) => requestLandmark(event, names.requestLabel(event.request)),
  },
  'request-ended': {
    fields: [['client', 'client'], ['request', 'int'], memberField],
    group: 'clients',
    screenTime: 300,
    importance: 2,
    narrate: (event, names) => `${event.client} reçoit «\u00a0OK\u00a0» pour ${names.requestPhrase(event.request)}.`,
    landmark: event => ({ kind: 'ended', request: event.request, outcome: 'ok' }),
  },
})

export const Code = codesOf(EVENTS)
export const eventMethods = createEventMethods(EVENTS, namesOf)

export const explainRefusal = createExplainer({
  'out-of-reach': s => `${s} ne joint aucun membre.`,
  'too-many-requests': s => `${s} a déjà trop écrit dans cette simulation.`,
})
