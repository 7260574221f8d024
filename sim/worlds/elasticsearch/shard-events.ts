/** Shard and client request events of the Elasticsearch simulation. Node fields are one-based. */
import { defineEvents, requestLandmark } from '../../kernel/event-table.ts'
import { spanText } from '../../kernel/durations.ts'
import {
  BLOCK_REASONS,
  RELOCATION_REASONS,
  narrateRequestEnd,
  UNASSIGNED_REASONS,
  nameOfShard,
  type Names,
} from './french.ts'
import { Outcome } from './state.ts'
import { ENUM_NAMES } from './enums.ts'

export const NODE_FIELD = [['node', 'node']] as const
const REQUEST_FIELDS = [
  ['client', 'client'],
  ['request', 'int'],
] as const
const SHARD_FIELDS = [
  ['index', 'index'],
  ['shard', 'int'],
] as const

/** Real time (`playbackMs`, ms) over which playback stretches a message's simulated delay (`virtualDuration`). */
export const MESSAGE_ANIMATION_MS = 700

export const SHARD_EVENTS = defineEvents<Names>()({
  'health-changed': {
    fields: [...NODE_FIELD, ['from', 'health'], ['to', 'health']],
    group: 'shards',
    screenTime: 400,
    importance: 3,
    narrate: event => `Santé du cluster : ${ENUM_NAMES.health[event.to]}.`,
  },
  'index-created': {
    fields: [...NODE_FIELD, ['index', 'index']],
    group: 'shards',
    importance: 2,
    narrate: event => `L’index ${event.index} est créé.`,
  },
  'shard-assigned': {
    fields: [...NODE_FIELD, ...SHARD_FIELDS, ['to', 'node'], ['primary', 'int']],
    group: 'shards',
    importance: 1,
    narrate: event =>
      `${nameOfShard(event)} : ${event.primary === 1 ? 'le primaire' : 'une réplique'} va sur ${event.to}.`,
  },
  'shard-started': {
    fields: [...NODE_FIELD, ...SHARD_FIELDS, ['on', 'node'], ['primary', 'int']],
    group: 'shards',
    importance: 1,
    narrate: event =>
      `${nameOfShard(event)} : ${event.primary === 1 ? 'le primaire' : 'la réplique'} de ${event.on} est en service.`,
  },
  'shard-promoted': {
    fields: [...NODE_FIELD, ...SHARD_FIELDS, ['on', 'node']],
    group: 'shards',
    // The time that the master's order takes within a site.
    screenTime: { virtualDuration: 300, playbackMs: 2_500, isEssential: true },
    importance: 2,
    narrate: event => `${nameOfShard(event)} : la réplique de ${event.on} devient primaire.`,
  },
  'shard-unassigned': {
    fields: [...NODE_FIELD, ...SHARD_FIELDS, ['was', 'node'], ['primary', 'int'], ['delay', 'int']],
    group: 'shards',
    importance: 2,
    narrate: event =>
      `${nameOfShard(event)} : la copie de ${event.was} manque${event.delay > 0 ? `, on l’attend ${spanText(event.delay)}` : ''}.`,
  },
  'shard-kept-unassigned': {
    fields: [...NODE_FIELD, ...SHARD_FIELDS, ['why', 'kept']],
    group: 'shards',
    importance: 2,
    narrate: event => `${nameOfShard(event)} : une réplique reste sans nœud, ${UNASSIGNED_REASONS[event.why]}.`,
  },
  'wrote': {
    fields: [...NODE_FIELD, ...SHARD_FIELDS, ['request', 'int'], ['primary', 'int']],
    group: 'shards',
    importance: 1,
    narrate: event => `${event.node} écrit le document ${event.request} dans ${nameOfShard(event)}.`,
  },
  'request-sent': {
    fields: [...REQUEST_FIELDS, ['node', 'node'], ['delay', 'int']],
    group: 'clients',
    importance: 2,
    screenTime: event => ({ virtualDuration: event.delay, playbackMs: MESSAGE_ANIMATION_MS }),
    narrate: (event, names) => `${event.client} demande à ${event.node} : ${names.request(event.request)}.`,
    landmark: (event, names) => requestLandmark(event, names.request(event.request)),
  },
  'request-blocked': {
    fields: [...NODE_FIELD, ['request', 'int'], ['why', 'ended']],
    group: 'clients',
    screenTime: 200,
    importance: 2,
    narrate: (event, names) =>
      `${names.request(event.request)} attend chez ${event.node} : ${BLOCK_REASONS[event.why]}.`,
  },
  'answer-sent': {
    fields: [...NODE_FIELD, ['request', 'int'], ['outcome', 'outcome'], ['delay', 'int']],
    group: 'clients',
    screenTime: event => ({ virtualDuration: event.delay, playbackMs: MESSAGE_ANIMATION_MS }),
  },
  'request-ended': {
    fields: [...REQUEST_FIELDS, ['outcome', 'outcome'], ['why', 'ended'], ['docs', 'int']],
    group: 'clients',
    screenTime: 400,
    importance: event => (event.outcome === Outcome.Ok ? 2 : 3),
    narrate: narrateRequestEnd,
    landmark: event => ({
      kind: 'ended',
      request: event.request,
      outcome: event.outcome === Outcome.Ok ? 'ok' : event.outcome === Outcome.Failed ? 'failed' : 'unknown',
    }),
  },
  'nobody-reachable': {
    fields: REQUEST_FIELDS,
    group: 'clients',
    importance: 3,
    narrate: (event, names) => `${event.client} ne joint aucun nœud pour ${names.request(event.request)}.`,
    landmark: (event, names) => requestLandmark(event, names.request(event.request)),
  },
  'shard-relocating': {
    fields: [...NODE_FIELD, ...SHARD_FIELDS, ['from', 'node'], ['to', 'node'], ['why', 'relocation']],
    group: 'shards',
    screenTime: 400,
    importance: 2,
    narrate: event =>
      `${nameOfShard(event)} : la copie de ${event.from} part vers ${event.to}, ${RELOCATION_REASONS[event.why]}.`,
  },
  'shard-relocated': {
    fields: [...NODE_FIELD, ...SHARD_FIELDS, ['from', 'node'], ['to', 'node']],
    group: 'shards',
    screenTime: 400,
    importance: 2,
    narrate: event => `${nameOfShard(event)} : la copie de ${event.to} remplace celle de ${event.from}.`,
  },
  'shard-relocation-cancelled': {
    fields: [...NODE_FIELD, ...SHARD_FIELDS, ['to', 'node']],
    group: 'shards',
    importance: 2,
    narrate: event => `${nameOfShard(event)} : le déplacement vers ${event.to} est annulé.`,
  },
})
