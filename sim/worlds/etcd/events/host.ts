/**
 * Simulated etcd events outside the Raft node: processes, links, disks, client requests and operator commands.
 *
 * No-break spaces: U+00A0 before a colon and inside guillemets, U+202F before ; ! ?
 */
import { millisText } from '../../../kernel/durations.ts'
import {
  linkEvents,
  fault,
  repair,
  defineEvents,
  requestLandmark,
  type EventFields,
  type NamedFields,
  NODE_PAIR_FIELDS,
} from '../../../kernel/event-table.ts'
import { plural } from '../../../kernel/plural.ts'
import type { Landmark, SlowMotion } from '../../../kernel/world.ts'
import { MsgType } from '../../../raft/index.ts'
import { END_REASONS } from '../end-reasons.ts'
import { FATAL_MESSAGES } from '../errors.ts'
import { Outcome } from '../state.ts'
import { clientField, memberField, type Names } from './phrases.ts'
import { Loss } from './enums.ts'
import {
  isHeartbeat,
  messageNarrators,
  narrateLostMessage,
  describeLoss,
  narrateOutcome,
  narrateMembershipChange,
  narrateDataDirChange,
  narrateStartFailure,
  truncateCommand,
  narrateCommandEnd,
} from './host-narration.ts'

/**
 * Real time (`playbackMs`, ms) over which playback stretches a message's simulated delay (`virtualDuration`), to make
 * it visible.
 */
const MESSAGE_ANIMATION_MS = 800
const SHORT_MESSAGE_ANIMATION_MS = 500
const DISK_SYNC_ANIMATION_MS = 300

const ELECTION_MESSAGE_TYPES: readonly number[] = [
  MsgType.Vote,
  MsgType.VoteResp,
  MsgType.PreVote,
  MsgType.PreVoteResp,
  MsgType.TimeoutNow,
]

const animate = ({ delay }: EventFields<'delay'>, playbackMs = MESSAGE_ANIMATION_MS): SlowMotion => ({
  virtualDuration: delay,
  playbackMs,
})

/** Playback slows down for votes, appends and their responses, but not for heartbeats. */
function slowMotionOf(event: EventFields<'message' | 'entries' | 'delay'>): SlowMotion | null {
  switch (event.message) {
    case MsgType.Vote:
    case MsgType.VoteResp:
    case MsgType.PreVote:
    case MsgType.PreVoteResp:
    case MsgType.Prop:
      return animate(event)
    case MsgType.App:
      return animate(event, event.entries > 0 ? MESSAGE_ANIMATION_MS : SHORT_MESSAGE_ANIMATION_MS)
    case MsgType.AppResp:
      return animate(event, SHORT_MESSAGE_ANIMATION_MS)
    default:
      return null
  }
}

const pauseIfInjected = ({ why }: EventFields<'why'>) => (why === Loss.Injected ? 400 : null)

const exitLandmark =
  (verb: string) =>
  ({ member, ids }: NamedFields<'member'>): Landmark => ({
    kind: 'fault',
    owner: ids.member,
    text: `${member} ${verb}`,
  })

/**
 * Fields are [name, type] pairs. Values are integers: 'node' is a member id, and other types except 'int' and 'client'
 * name an enumeration of `enums.ts`. `group` is the event log filter. A null sentence or marker is not shown.
 */
export const hostEvents = defineEvents<Names>()({
  // `life` counts the process's starts, from 1.
  'started': {
    fields: [...memberField, ['life', 'int'], ['lastIndex', 'int'], ['term', 'int']],
    group: 'failures',
    screenTime: 400,
    importance: 2,
    narrate: event =>
      event.life === 1
        ? `${event.member} démarre.`
        : `${event.member} redémarre avec son disque : ${plural(event.lastIndex, 'entrée', 'entrées')}, mandat ${event.term}.`,
    landmark: event => (event.life === 1 ? null : repair(`${event.member} redémarré`)),
  },
  'stopped': {
    fields: memberField,
    group: 'failures',
    screenTime: 400,
    importance: 3,
    narrate: event => `${event.member} s’arrête net.`,
    landmark: exitLandmark('arrêté'),
  },
  'paused': {
    fields: memberField,
    group: 'failures',
    screenTime: 400,
    importance: 3,
    narrate: event => `${event.member} est figé : il ne voit plus passer le temps.`,
    landmark: event => fault(`${event.member} figé`),
  },
  'resumed': {
    fields: memberField,
    group: 'failures',
    importance: 2,
    narrate: event => `${event.member} reprend et trouve ce qui l’attendait.`,
    landmark: event => repair(`${event.member} repris`),
  },
  ...linkEvents(NODE_PAIR_FIELDS, 400),
  'message-sent': {
    fields: [
      ...NODE_PAIR_FIELDS,
      ['message', 'message'],
      ['term', 'int'],
      ['logTerm', 'int'],
      ['index', 'int'],
      ['entries', 'int'],
      ['commit', 'int'],
      ['rejectHint', 'int'],
      ['delay', 'int'],
    ],
    // A message is grouped by its topic.
    group: event =>
      ELECTION_MESSAGE_TYPES.includes(event.message) ? 'votes' : event.message === MsgType.Prop ? 'clients' : 'log',
    screenTime: slowMotionOf,
    importance: event => (slowMotionOf(event) === null ? 0 : 1),
    narrate: (event, names) => messageNarrators[event.message]?.(event, names) ?? null,
  },
  'message-lost': {
    fields: [...NODE_PAIR_FIELDS, ['message', 'message'], ['term', 'int'], ['why', 'loss']],
    group: 'failures',
    screenTime: pauseIfInjected,
    importance: event => (event.why === Loss.Injected ? 2 : isHeartbeat(event.message) ? 0 : 1),
    narrate: narrateLostMessage,
    landmark: event => (event.why === Loss.Injected ? fault(`message ${event.from}–${event.to} perdu`) : null),
  },
  'sync-began': {
    fields: [...memberField, ['entries', 'int'], ['duration', 'int']],
    group: 'log',
    screenTime: event => ({ virtualDuration: event.duration, playbackMs: DISK_SYNC_ANIMATION_MS }),
  },
  'sync-ended': { fields: [...memberField, ['lastIndex', 'int']], group: 'log' },
  // `request` is -1 for an entry that no client asked for.
  'applied': {
    fields: [...memberField, ['index', 'int'], ['term', 'int'], ['request', 'int'], ['revision', 'int']],
    group: 'log',
    importance: 1,
    narrate: (event, names) =>
      event.request < 0
        ? null
        : `${event.member} applique ${names.request(event.request)}, révision ${event.revision}.`,
  },
  'request-sent': {
    fields: [...clientField, ['request', 'int'], ['member', 'node'], ['delay', 'int']],
    group: 'clients',
    screenTime: animate,
    importance: 2,
    narrate: (event, names) => `${event.client} envoie ${names.request(event.request)} à ${event.member}.`,
    landmark: (event, names) => requestLandmark(event, names.requestLabel(event.request)),
  },
  'request-blocked': {
    fields: [...memberField, ['request', 'int']],
    group: 'clients',
    importance: 2,
    narrate: (event, names) =>
      `${names.request(event.request)} attend chez ${event.member} : il ne connaît pas de leader.`,
  },
  'request-proposed': { fields: [...memberField, ['request', 'int'], ['leader', 'node']], group: 'clients' },
  'answer-sent': {
    fields: [...memberField, ['request', 'int'], ['outcome', 'outcome'], ['delay', 'int']],
    group: 'clients',
    screenTime: animate,
  },
  'request-ended': {
    fields: [...clientField, ['request', 'int'], ['outcome', 'outcome'], ['why', 'ended']],
    group: 'clients',
    screenTime: 300,
    importance: event => (event.outcome === Outcome.Ok ? 2 : 3),
    narrate: narrateOutcome,
    landmark: event => ({
      kind: 'ended',
      request: event.request,
      outcome: event.outcome === Outcome.Ok ? 'ok' : event.outcome === Outcome.Failed ? 'failed' : 'unknown',
    }),
  },
  'nobody-reachable': {
    fields: [...clientField, ['request', 'int']],
    group: 'clients',
    importance: 3,
    narrate: (event, names) => `${event.client} ne joint aucun membre pour ${names.request(event.request)}.`,
    landmark: (event, names) => requestLandmark(event, names.requestLabel(event.request)),
  },
  'ticks-advanced': { fields: [...memberField, ['ticks', 'int']], group: 'votes' },
  'request-lost': {
    fields: [...clientField, ['request', 'int'], ['member', 'node'], ['why', 'loss']],
    group: 'clients',
    screenTime: pauseIfInjected,
    importance: 2,
    narrate: (event, names) =>
      `${names.request(event.request)} n’atteint pas ${event.member} : ${describeLoss(event.why)}.`,
    landmark: event => (event.why === Loss.Injected ? fault('demande perdue') : null),
  },
  'answer-lost': {
    fields: [...memberField, ['request', 'int'], ['why', 'loss']],
    group: 'clients',
    screenTime: pauseIfInjected,
    importance: 2,
    narrate: (event, names) =>
      `La réponse de ${event.member} pour ${names.request(event.request)} est perdue : ${describeLoss(event.why)}.`,
    landmark: event => (event.why === Loss.Injected ? fault('réponse perdue') : null),
  },
  'request-retried': {
    fields: [...clientField, ['request', 'int'], ['why', 'ended']],
    group: 'clients',
    importance: 2,
    narrate: (event, names) =>
      `${names.request(event.request)} : « ${END_REASONS[event.why].text} ». ${event.client} réessaie ailleurs.`,
  },
  'members-changed': {
    fields: [
      ...memberField,
      ['index', 'int'],
      ['term', 'int'],
      ['change', 'change'],
      ['who', 'node'],
      ['refused', 'ended'],
    ],
    group: 'log',
    importance: 2,
    narrate: narrateMembershipChange,
  },
  'snapshot-installed': {
    fields: [...memberField, ['index', 'int'], ['term', 'int'], ['revision', 'int']],
    group: 'log',
    importance: 2,
    narrate: event => `${event.member} repart du snapshot reçu : entrée ${event.index}, révision ${event.revision}.`,
  },
  'snapshot-saved': {
    fields: [...memberField, ['index', 'int'], ['term', 'int']],
    group: 'log',
    importance: 1,
    narrate: event => `${event.member} enregistre un snapshot jusqu’à l’entrée ${event.index}.`,
  },
  'panicked': {
    fields: [...memberField, ['commit', 'int'], ['lastIndex', 'int']],
    group: 'failures',
    importance: 3,
    narrate: event =>
      `${event.member} s’arrête en panique : « ${FATAL_MESSAGES.outOfRange(event.commit, event.lastIndex)} ».`,
    landmark: exitLandmark('s’arrête'),
  },
  // The member exits because it was removed from the cluster.
  'gone': {
    fields: memberField,
    group: 'failures',
    importance: 3,
    narrate: event => `${event.member} s’arrête : « ${FATAL_MESSAGES.removed} ».`,
    landmark: exitLandmark('s’arrête'),
  },
  'leases-extended': {
    fields: [...memberField, ['leases', 'int']],
    group: 'clients',
    importance: 1,
    narrate: event => `${event.member}, nouveau leader, rend toute leur durée aux baux (${event.leases}).`,
  },
  'lease-expired': {
    fields: [...memberField, ['lease', 'int']],
    group: 'clients',
    importance: 2,
    narrate: event => `Le bail ${event.lease} a expiré : ${event.member} propose de le révoquer.`,
  },
  'watched': {
    fields: [...clientField, ['watcher', 'int'], ['revision', 'int'], ['events', 'int'], ['member', 'node']],
    group: 'clients',
    importance: 1,
    narrate: (event, names) =>
      `${event.client}, qui observe ${names.watchedKey(event.watcher)}, reçoit la révision ${event.revision} de ${event.member}.`,
  },
  'watch-cancelled': {
    fields: [...clientField, ['watcher', 'int'], ['why', 'ended'], ['compacted', 'int']],
    group: 'clients',
    importance: 2,
    narrate: (event, names) =>
      `${event.client} n’observe plus ${names.watchedKey(event.watcher)} : « ${END_REASONS[event.why].text} ».`,
  },
  'backup-saved': {
    fields: [...memberField, ['backup', 'int'], ['revision', 'int']],
    group: 'clients',
    importance: 2,
    narrate: event => `${event.member} livre une sauvegarde à la révision ${event.revision}.`,
  },
  'data-changed': {
    fields: [...memberField, ['how', 'data'], ['cluster', 'int'], ['index', 'int']],
    group: 'failures',
    importance: 3,
    narrate: narrateDataDirChange,
  },
  'disk-set': {
    fields: [...memberField, ['fsync', 'int'], ['jitter', 'int']],
    group: 'failures',
    importance: 2,
    narrate: event => `Le disque de ${event.member} met désormais ${millisText(event.fsync)} à écrire.`,
  },
  'link-set': {
    fields: [...NODE_PAIR_FIELDS, ['latency', 'int'], ['jitter', 'int']],
    group: 'failures',
    importance: 2,
    narrate: event => `De ${event.from} à ${event.to}, un message met désormais ${millisText(event.latency)}.`,
  },
  'start-refused': {
    fields: [...memberField, ['why', 'refused-start']],
    group: 'failures',
    importance: 3,
    narrate: narrateStartFailure,
  },
  'command-began': {
    fields: [...clientField, ['command', 'int']],
    group: 'clients',
    screenTime: 400,
    importance: 2,
    narrate: (event, names) => `${event.client} lance : ${truncateCommand(names.command(event.command).line)}`,
  },
  'command-ended': {
    fields: [...clientField, ['command', 'int'], ['exit', 'int']],
    group: 'clients',
    importance: 2,
    narrate: narrateCommandEnd,
  },
  // An election timer was set on purpose: a timeout of `ticks`, with ticks shifted by `later` µs.
  'nudged': {
    fields: [...memberField, ['ticks', 'int'], ['later', 'int']],
    group: 'votes',
    narrate: event =>
      `Mise en scène : ${event.member} attendra ${event.ticks} battements manqués${event.later > 0 ? `, son horloge décalée de ${millisText(event.later)}` : ''}.`,
  },
  'client-stopped': {
    fields: clientField,
    group: 'failures',
    screenTime: 400,
    importance: 3,
    narrate: event => `${event.client} est arrêté : ce qu’il demandait, il n’en saura rien.`,
    landmark: event => fault(`${event.client} arrêté`),
  },
  'client-started': {
    fields: clientField,
    group: 'failures',
    screenTime: 400,
    importance: 2,
    narrate: event => `${event.client} redémarre, caches vides : il relit ce qu’il observait.`,
    landmark: event => repair(`${event.client} redémarré`),
  },
})
