/**
 * The events that the Elasticsearch simulation records, and how playback presents them: `narrate` gives the French log
 * sentence, `importance` its priority (0 to 3), `screenTime` a pause (ms) or slow motion, and `landmark` a timeline
 * marker. Fields are [name, type] pairs; node fields are one-based, with 0 for no node.
 */
import { millisText } from '../../kernel/durations.ts'
import {
  codesOf,
  linkEvents,
  fault,
  repair,
  termStarted,
  defineEvents,
  createEventMethods,
  SITE_PAIR_FIELDS,
  type NamedFields,
  NODE_PAIR_FIELDS,
} from '../../kernel/event-table.ts'
import { plural } from '../../kernel/plural.ts'
import { recordEvent, type EventGroup, type Kernel, type Landmark } from '../../kernel/world.ts'
import { LEAVE_REASONS, narrateModeChange, namesOf, narrateMessage, type Names } from './french.ts'
import { MESSAGE_ANIMATION_MS, SHARD_EVENTS, NODE_FIELD } from './shard-events.ts'
import { Mode, type NodeState, type Shard } from './state.ts'
import { Msg, ENUM_NAMES, StopReason } from './enums.ts'

export const EVENT_GROUPS: readonly EventGroup[] = [
  { id: 'votes', title: 'Votes' },
  { id: 'state', title: 'État du cluster' },
  { id: 'shards', title: 'Shards' },
  { id: 'clients', title: 'Clients' },
  { id: 'failures', title: 'Pannes' },
]

/** How long each message that a slide draws stays on screen. */
const FLIGHT_MS: Readonly<Record<number, number>> = {
  [Msg.StartJoin]: 1_200,
  [Msg.Join]: 1_500,
  [Msg.PrimaryOp]: MESSAGE_ANIMATION_MS,
  [Msg.Replicate]: MESSAGE_ANIMATION_MS,
  [Msg.RecoveryData]: MESSAGE_ANIMATION_MS,
}

/** Keeps the deciding vote in view, even when a short click leaves out the other messages. */
const ELECTION_WON = { virtualDuration: 0, playbackMs: 1_000, leadIn: { virtualDuration: 5_200, playbackMs: 1_500 } }
/** Shows the wait between two attempts. */
const RETRY_WAIT = { virtualDuration: 0, playbackMs: 0, leadIn: { virtualDuration: 500_000, playbackMs: 1_800 } }

const PROMINENT_MESSAGES: readonly number[] = [
  Msg.PreVoteRequest,
  Msg.PreVoteResponse,
  Msg.StartJoin,
  Msg.Join,
  Msg.PrimaryOp,
  Msg.Replicate,
]

function termLandmark(event: NamedFields<'node', 'from' | 'to' | 'term'>): Landmark | null {
  if (event.to === Mode.Leader) return termStarted(event.ids.node, event.node, event.term, 'master')
  return event.from === Mode.Leader ? { kind: 'leadership-ended', owner: event.ids.node } : null
}

const COORDINATION_EVENTS = defineEvents<Names>()({
  // `life` counts the node's starts, from 1.
  'started': {
    fields: [...NODE_FIELD, ['life', 'int'], ['term', 'int'], ['version', 'int']],
    group: 'failures',
    screenTime: 400,
    importance: 2,
    narrate: event =>
      event.life === 1
        ? `${event.node} démarre.`
        : `${event.node} redémarre avec son disque : mandat ${event.term}, état ${event.version}.`,
    landmark: event => (event.life === 1 ? null : repair(`${event.node} redémarré`)),
  },
  'stopped': {
    fields: [...NODE_FIELD, ['why', 'stop']],
    group: 'failures',
    screenTime: 400,
    importance: 3,
    narrate: event => `${event.node} s’arrête net${event.why === StopReason.SiteLost ? ', sans courant' : ''}.`,
    landmark: event => ({ kind: 'fault', owner: event.ids.node, text: `${event.node} arrêté` }),
  },
  'paused': {
    fields: NODE_FIELD,
    group: 'failures',
    screenTime: 400,
    importance: 3,
    narrate: event => `${event.node} est figé.`,
    landmark: event => fault(`${event.node} figé`),
  },
  'resumed': {
    fields: NODE_FIELD,
    group: 'failures',
    importance: 2,
    narrate: event => `${event.node} reprend et trouve ce qui l’attendait.`,
    landmark: event => repair(`${event.node} repris`),
  },
  ...linkEvents(NODE_PAIR_FIELDS, 400),
  'link-set': {
    fields: [...SITE_PAIR_FIELDS, ['latency', 'int'], ['jitter', 'int']],
    group: 'failures',
    importance: 2,
    narrate: event =>
      `Entre les sites ${event.from} et ${event.to}, un message met désormais ${millisText(event.latency)}.`,
  },
  'message-sent': {
    fields: [...NODE_PAIR_FIELDS, ['message', 'message'], ['term', 'int'], ['version', 'int'], ['delay', 'int']],
    group: event => (event.message <= Msg.Join ? 'votes' : event.message <= Msg.CommitAck ? 'state' : 'shards'),
    screenTime: event =>
      event.message in FLIGHT_MS ? { virtualDuration: event.delay, playbackMs: FLIGHT_MS[event.message] } : null,
    importance: event => (PROMINENT_MESSAGES.includes(event.message) ? 1 : 0),
    narrate: narrateMessage,
  },
  'message-lost': {
    fields: [...NODE_PAIR_FIELDS, ['message', 'message'], ['why', 'loss']],
    group: 'failures',
    importance: 1,
    narrate: event =>
      event.message === Msg.PeersRequest || event.message === Msg.PeersResponse
        ? null
        : `${ENUM_NAMES.message[event.message]} de ${event.from} n’atteint pas ${event.to} : ${['le lien est coupé', 'le réseau le perd', 'il est arrêté'][event.why]}.`,
  },
  'mode-changed': {
    fields: [...NODE_FIELD, ['from', 'mode'], ['to', 'mode'], ['term', 'int'], ['why', 'why'], ['leader', 'node']],
    group: 'votes',
    screenTime: event => (event.to === Mode.Leader ? ELECTION_WON : null),
    importance: event => (event.to === Mode.Leader || event.from === Mode.Leader ? 3 : 2),
    narrate: narrateModeChange,
    landmark: termLandmark,
  },
  'election-scheduled': {
    fields: [...NODE_FIELD, ['attempt', 'int'], ['delay', 'int'], ['window', 'int']],
    group: 'votes',
    screenTime: event => (event.attempt === 1 ? { virtualDuration: event.delay, playbackMs: 3_000 } : null),
    importance: 1,
    narrate: event =>
      event.attempt > 1
        ? null
        : `${event.node} se présentera dans ${millisText(event.delay)}, tiré au hasard jusqu’à ${millisText(event.window)}.`,
  },
  'pre-vote-began': {
    fields: [...NODE_FIELD, ['term', 'int'], ['round', 'int']],
    group: 'votes',
    screenTime: event => (event.round > 1 ? RETRY_WAIT : null),
    importance: 1,
    narrate: event => `${event.node} sonde les autres avant de se présenter, essai ${event.round}.`,
  },
  'pre-vote-refused': {
    fields: [...NODE_FIELD, ['candidate', 'node'], ['leader', 'node']],
    group: 'votes',
    importance: 1,
    narrate: event => `${event.node} ne voterait pas pour ${event.candidate} : il suit déjà ${event.leader}.`,
  },
  'election-began': {
    fields: [...NODE_FIELD, ['term', 'int']],
    group: 'votes',
    importance: 2,
    narrate: event => `${event.node} gagnerait : il se présente au mandat ${event.term}.`,
    landmark: event => ({ kind: 'contest', no: event.term, text: event.node }),
  },
  'joined': {
    fields: [...NODE_FIELD, ['candidate', 'node'], ['term', 'int']],
    group: 'votes',
    importance: 2,
    narrate: event =>
      `${event.node} donne sa voix à ${event.ids.node === event.ids.candidate ? 'lui-même' : event.candidate} pour le mandat ${event.term}.`,
  },
  // `own` is the term that the node is already in.
  'join-refused': {
    fields: [...NODE_FIELD, ['candidate', 'node'], ['term', 'int'], ['own', 'int']],
    group: 'votes',
    screenTime: 200,
    importance: 2,
    narrate: event =>
      `${event.node} refuse sa voix à ${event.candidate} pour le mandat ${event.term} : il en est déjà au mandat ${event.own}.`,
  },
  'votes-counted': {
    fields: [...NODE_FIELD, ['term', 'int'], ['votes', 'int'], ['voters', 'int']],
    group: 'votes',
    importance: 1,
    narrate: event =>
      `${event.node} compte ${plural(event.votes, 'voix', 'voix')}, la configuration de vote en compte ${event.voters}.`,
  },
  'vote-discarded': {
    fields: [...NODE_FIELD, ['voter', 'node'], ['term', 'int'], ['why', 'why']],
    group: 'votes',
    importance: 1,
    narrate: event => `${event.node} ne compte pas la voix de ${event.voter}, dont l’état est plus récent que le sien.`,
  },
  'published': {
    fields: [...NODE_FIELD, ['term', 'int'], ['version', 'int'], ['nodes', 'int'], ['voters', 'int']],
    group: 'state',
    importance: 1,
    narrate: event => `${event.node} publie l’état ${event.version} à ${plural(event.nodes, 'nœud', 'nœuds')}.`,
  },
  'publish-refused': {
    fields: [...NODE_FIELD, ['leader', 'node'], ['term', 'int'], ['version', 'int']],
    group: 'state',
    importance: 1,
    narrate: event => `${event.node} refuse l’état ${event.version} de ${event.leader}.`,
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
    narrate: event => `L’état ${event.version} de ${event.node} n’est pas commité.`,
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
    narrate: event => `${event.who} entre dans le cluster, ${plural(event.nodes, 'nœud', 'nœuds')}.`,
  },
  'node-left': {
    fields: [...NODE_FIELD, ['who', 'node'], ['why', 'left'], ['nodes', 'int']],
    group: 'state',
    importance: 2,
    narrate: event => `${event.node} retire ${event.who} du cluster : ${LEAVE_REASONS[event.why]}.`,
  },
  'check-failed': {
    fields: [...NODE_FIELD, ['of', 'node'], ['failures', 'int'], ['needed', 'int']],
    group: 'failures',
    importance: 1,
    narrate: event => `${event.of} ne répond pas à ${event.node}, ${event.failures} fois sur ${event.needed}.`,
  },
})

const EVENTS = { ...COORDINATION_EVENTS, ...SHARD_EVENTS }
export const EventCode = codesOf(EVENTS)
export const eventMethods = createEventMethods(EVENTS, namesOf)

/** Records a master's decision about a shard. `details` are the fields that follow the master and the shard. */
export function recordRouting(
  kernel: Kernel,
  code: number,
  leader: NodeState,
  shard: Shard,
  ...details: number[]
): void {
  recordEvent(kernel, code, leader.index + 1, shard.indexId, shard.shardId, ...details)
}
