/**
 * The events that the Elasticsearch simulation records, and how playback presents them: `narrate` gives the French log
 * sentence, `importance` its priority (0 to 3), `screenTime` a pause (ms) or slow motion, and `landmark` a timeline
 * marker. Fields are [name, type] pairs; node fields are one-based, with 0 for no node.
 */
import {
  codesOf,
  linkEvents,
  fault,
  repair,
  defineEvents,
  createEventMethods,
  type EventFields,
} from '../../kernel/event-table.ts'
import { plural } from '../../kernel/plural.ts'
import type { EventGroup, Landmark } from '../../kernel/world.ts'
import { LEAVE_REASONS, formatMillis, narrateModeChange, namesOf, narrateMessage, type Names } from './french.ts'
import { MESSAGE_ANIMATION_MS, SHARD_EVENTS } from './shard-events.ts'
import { Mode } from './state.ts'
import { Msg, ENUM_NAMES, StopReason } from './enums.ts'

export const EVENT_GROUPS: readonly EventGroup[] = [
  { id: 'votes', title: 'Votes' },
  { id: 'state', title: 'État du cluster' },
  { id: 'shards', title: 'Shards' },
  { id: 'clients', title: 'Clients' },
  { id: 'failures', title: 'Pannes' },
]

const NODE_FIELD = [['node', 'node']] as const
const NODE_PAIR_FIELDS = [
  ['from', 'node'],
  ['to', 'node'],
] as const
const SITE_PAIR_FIELDS = [
  ['from', 'site'],
  ['to', 'site'],
] as const

/**
 * Real time (`playbackMs`) over which playback stretches the network delay (`virtualDuration`) of a secondary message.
 */
const SECONDARY_MESSAGE_ANIMATION_MS = 400

const PROMINENT_MESSAGES: readonly number[] = [
  Msg.PreVoteRequest,
  Msg.PreVoteResponse,
  Msg.StartJoin,
  Msg.Join,
  Msg.PrimaryOp,
  Msg.Replicate,
]
const SECONDARY_MESSAGES: readonly number[] = [
  Msg.Publish,
  Msg.PublishResponse,
  Msg.ApplyCommit,
  Msg.ReplicateAck,
  Msg.StartRecovery,
  Msg.RecoveryData,
]

function termLandmark(event: EventFields<'node' | 'from' | 'to' | 'term'>, names: Names): Landmark | null {
  if (event.to === Mode.Leader) {
    const [term, master] = [event.term, names.node(event.node)]
    return {
      kind: 'leadership-started',
      owner: event.node,
      no: term,
      text: master,
      labels: [`mandat ${term} · ${master}`, `${term} · ${master}`, String(term)],
      screenReaderText: `mandat ${term}, master ${master}`,
    }
  }
  return event.from === Mode.Leader ? { kind: 'leadership-ended', owner: event.node } : null
}

const COORDINATION_EVENTS = defineEvents<Names>()({
  // `life` counts the node's starts, from 1.
  'started': {
    fields: [...NODE_FIELD, ['life', 'int'], ['term', 'int'], ['version', 'int']],
    group: 'failures',
    screenTime: 400,
    importance: 2,
    narrate: (event, names) =>
      event.life === 1
        ? `${names.node(event.node)} démarre.`
        : `${names.node(event.node)} redémarre avec son disque : mandat ${event.term}, état ${event.version}.`,
    landmark: (event, names) => (event.life === 1 ? null : repair(`${names.node(event.node)} redémarré`)),
  },
  'stopped': {
    fields: [...NODE_FIELD, ['why', 'stop']],
    group: 'failures',
    screenTime: 400,
    importance: 3,
    narrate: (event, names) =>
      `${names.node(event.node)} s’arrête net${event.why === StopReason.SiteLost ? ', sans courant' : ''}.`,
    landmark: (event, names) => ({ kind: 'fault', owner: event.node, text: `${names.node(event.node)} arrêté` }),
  },
  'paused': {
    fields: NODE_FIELD,
    group: 'failures',
    screenTime: 400,
    importance: 3,
    narrate: (event, names) => `${names.node(event.node)} est figé.`,
    landmark: (event, names) => fault(`${names.node(event.node)} figé`),
  },
  'resumed': {
    fields: NODE_FIELD,
    group: 'failures',
    importance: 2,
    narrate: (event, names) => `${names.node(event.node)} reprend et trouve ce qui l’attendait.`,
    landmark: (event, names) => repair(`${names.node(event.node)} repris`),
  },
  ...linkEvents<Names>(NODE_PAIR_FIELDS, (names, i) => names.node(i), 400),
  'link-set': {
    fields: [...SITE_PAIR_FIELDS, ['latency', 'int'], ['jitter', 'int']],
    group: 'failures',
    importance: 2,
    narrate: (event, names) =>
      `Entre les sites ${names.site(event.from)} et ${names.site(event.to)}, un message met désormais ${formatMillis(event.latency)}.`,
  },
  'message-sent': {
    fields: [...NODE_PAIR_FIELDS, ['message', 'message'], ['term', 'int'], ['version', 'int'], ['delay', 'int']],
    group: event => (event.message <= Msg.Join ? 'votes' : event.message <= Msg.CommitAck ? 'state' : 'shards'),
    screenTime: event =>
      PROMINENT_MESSAGES.includes(event.message)
        ? { virtualDuration: event.delay, playbackMs: MESSAGE_ANIMATION_MS }
        : SECONDARY_MESSAGES.includes(event.message)
          ? { virtualDuration: event.delay, playbackMs: SECONDARY_MESSAGE_ANIMATION_MS }
          : null,
    importance: event => (PROMINENT_MESSAGES.includes(event.message) ? 1 : 0),
    narrate: narrateMessage,
  },
  'message-lost': {
    fields: [...NODE_PAIR_FIELDS, ['message', 'message'], ['why', 'loss']],
    group: 'failures',
    importance: 1,
    narrate: (event, names) =>
      event.message === Msg.PeersRequest || event.message === Msg.PeersResponse
        ? null
        : `${ENUM_NAMES.message[event.message]} de ${names.node(event.from)} n’atteint pas ${names.node(event.to)} : ${['le lien est coupé', 'le réseau le perd', 'il est arrêté'][event.why]}.`,
  },
  'mode-changed': {
    fields: [...NODE_FIELD, ['from', 'mode'], ['to', 'mode'], ['term', 'int'], ['why', 'why'], ['leader', 'node']],
    group: 'votes',
    screenTime: event => (event.to === Mode.Leader ? 600 : 300),
    importance: event => (event.to === Mode.Leader || event.from === Mode.Leader ? 3 : 2),
    narrate: narrateModeChange,
    landmark: termLandmark,
  },
  'election-scheduled': {
    fields: [...NODE_FIELD, ['attempt', 'int'], ['delay', 'int'], ['window', 'int']],
    group: 'votes',
    importance: 1,
    narrate: (event, names) =>
      event.attempt > 1
        ? null
        : `${names.node(event.node)} se présentera dans ${formatMillis(event.delay)}, tiré au hasard jusqu’à ${formatMillis(event.window)}.`,
  },
  'pre-vote-began': {
    fields: [...NODE_FIELD, ['term', 'int'], ['round', 'int']],
    group: 'votes',
    importance: 1,
    narrate: (event, names) =>
      `${names.node(event.node)} sonde les autres avant de se présenter, essai ${event.round}.`,
  },
  'pre-vote-refused': {
    fields: [...NODE_FIELD, ['candidate', 'node'], ['leader', 'node']],
    group: 'votes',
    importance: 1,
    narrate: (event, names) =>
      `${names.node(event.node)} ne voterait pas pour ${names.node(event.candidate)} : il suit déjà ${names.node(event.leader)}.`,
  },
  'election-began': {
    fields: [...NODE_FIELD, ['term', 'int']],
    group: 'votes',
    importance: 2,
    narrate: (event, names) => `${names.node(event.node)} gagnerait : il se présente au mandat ${event.term}.`,
    landmark: (event, names) => ({ kind: 'contest', no: event.term, text: names.node(event.node) }),
  },
  'joined': {
    fields: [...NODE_FIELD, ['candidate', 'node'], ['term', 'int']],
    group: 'votes',
    importance: 2,
    narrate: (event, names) =>
      `${names.node(event.node)} donne sa voix à ${event.node === event.candidate ? 'lui-même' : names.node(event.candidate)} pour le mandat ${event.term}.`,
  },
  // `own` is the term that the node is already in.
  'join-refused': {
    fields: [...NODE_FIELD, ['candidate', 'node'], ['term', 'int'], ['own', 'int']],
    group: 'votes',
    screenTime: 200,
    importance: 2,
    narrate: (event, names) =>
      `${names.node(event.node)} refuse sa voix à ${names.node(event.candidate)} pour le mandat ${event.term} : il en est déjà au mandat ${event.own}.`,
  },
  'votes-counted': {
    fields: [...NODE_FIELD, ['term', 'int'], ['votes', 'int'], ['voters', 'int']],
    group: 'votes',
    importance: 1,
    narrate: (event, names) =>
      `${names.node(event.node)} compte ${plural(event.votes, 'voix', 'voix')}, la configuration de vote en compte ${event.voters}.`,
  },
  'vote-discarded': {
    fields: [...NODE_FIELD, ['voter', 'node'], ['term', 'int'], ['why', 'why']],
    group: 'votes',
    importance: 1,
    narrate: (event, names) =>
      `${names.node(event.node)} ne compte pas la voix de ${names.node(event.voter)}, dont l’état est plus récent que le sien.`,
  },
  'published': {
    fields: [...NODE_FIELD, ['term', 'int'], ['version', 'int'], ['nodes', 'int'], ['voters', 'int']],
    group: 'state',
    importance: 1,
    narrate: (event, names) =>
      `${names.node(event.node)} publie l’état ${event.version} à ${plural(event.nodes, 'nœud', 'nœuds')}.`,
  },
  'publish-refused': {
    fields: [...NODE_FIELD, ['leader', 'node'], ['term', 'int'], ['version', 'int']],
    group: 'state',
    importance: 1,
    narrate: (event, names) =>
      `${names.node(event.node)} refuse l’état ${event.version} de ${names.node(event.leader)}.`,
  },
  'committed': {
    fields: [...NODE_FIELD, ['term', 'int'], ['version', 'int'], ['votes', 'int'], ['voters', 'int']],
    group: 'state',
    importance: 2,
    narrate: event =>
      `L’état ${event.version} est commité : ${plural(event.votes, 'nœud éligible l’a', 'nœuds éligibles l’ont')} accepté, ${plural(event.voters, 'votant', 'votants')}.`,
  },
  'publication-failed': {
    fields: [...NODE_FIELD, ['term', 'int'], ['version', 'int'], ['why', 'why']],
    group: 'state',
    importance: 2,
    narrate: (event, names) => `L’état ${event.version} de ${names.node(event.node)} n’est pas commité.`,
  },
  'applied': { fields: [...NODE_FIELD, ['term', 'int'], ['version', 'int'], ['health', 'health']], group: 'state' },
  // `set` is the voting configuration, as a bitmask of node positions.
  'config-changed': {
    fields: [...NODE_FIELD, ['version', 'int'], ['voters', 'int'], ['eligible', 'int'], ['set', 'int']],
    group: 'state',
    screenTime: 400,
    importance: 3,
    narrate: event =>
      `Configuration de vote : ${plural(event.voters, 'votant', 'votants')} sur ${plural(event.eligible, 'éligible présent', 'éligibles présents')}${event.eligible > event.voters ? ', pour rester impaire' : ''}.`,
  },
  // In this event and the next, `node` is the master and `who` the node that joins or leaves.
  'node-joined': {
    fields: [...NODE_FIELD, ['who', 'node'], ['nodes', 'int']],
    group: 'state',
    importance: 2,
    narrate: (event, names) =>
      `${names.node(event.who)} entre dans le cluster, ${plural(event.nodes, 'nœud', 'nœuds')}.`,
  },
  'node-left': {
    fields: [...NODE_FIELD, ['who', 'node'], ['why', 'left'], ['nodes', 'int']],
    group: 'state',
    screenTime: 200,
    importance: 2,
    narrate: (event, names) =>
      `${names.node(event.node)} retire ${names.node(event.who)} du cluster : ${LEAVE_REASONS[event.why]}.`,
  },
  'check-failed': {
    fields: [...NODE_FIELD, ['of', 'node'], ['failures', 'int'], ['needed', 'int']],
    group: 'failures',
    importance: 1,
    narrate: (event, names) =>
      `${names.node(event.of)} ne répond pas à ${names.node(event.node)}, ${event.failures} fois sur ${event.needed}.`,
  },
})

export const EVENTS = { ...COORDINATION_EVENTS, ...SHARD_EVENTS }
export const EventCode = codesOf(EVENTS)
export const eventMethods = createEventMethods(EVENTS, namesOf)
