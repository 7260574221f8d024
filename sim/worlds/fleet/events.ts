/** The events that the fleet simulation records. */
import { codesOf, fault, repair, defineEvents, createEventMethods } from '../../kernel/event-table.ts'
import { spanText } from '../../kernel/durations.ts'
import type { EventGroup, SlowMotion } from '../../kernel/world.ts'
import { plural } from '../../kernel/plural.ts'
import { FAILOVERS } from './description.ts'
import { narrateRequestEnd, namesOf, narratePromotion, type Names } from './french.ts'
import { enumCode, ENUM_NAMES } from './enums.ts'

export const GROUPS: readonly EventGroup[] = [
  { id: 'faults', title: 'Pannes' },
  { id: 'clusters', title: 'Clusters et hub' },
  { id: 'data', title: 'Données et bascule' },
  { id: 'users', title: 'Utilisateurs' },
]

/** A slow motion stretches `virtualDuration` µs of simulated time over `playbackMs` ms on screen. */
const SHORT_SLOW_MOTION: SlowMotion = { virtualDuration: 5_000, playbackMs: 500 }
const LONG_SLOW_MOTION: SlowMotion = { virtualDuration: 10_000, playbackMs: 1_400 }

/** Message kinds (`parcel`) shown in slow motion: replication, fencing, vote request, vote and policy update. */
const ANIMATED_MESSAGES = ['copy', 'fence', 'ballot', 'voice', 'orders'].map(kind => enumCode('parcel', kind))

/** The timeline shows one leadership period per primary epoch, and only write requests. */
export const EVENTS = defineEvents<Names>()({
  'site-lost': {
    fields: [
      ['site', 'site'],
      ['how', 'loss'],
    ],
    group: 'faults',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) =>
      ENUM_NAMES.loss[event.how] === 'dark'
        ? `${names.site(event.site)} est perdu, machines et alimentation.`
        : `La machine ${names.site(event.site)} s’arrête ; sa carte de gestion répond encore.`,
    landmark: (event, names) => ({ kind: 'fault', text: `${names.site(event.site)} perdu`, owner: event.site }),
  },
  'site-restored': {
    fields: [['site', 'site']],
    group: 'faults',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) => `${names.site(event.site)} revient, avec les disques qu’il avait.`,
    landmark: (event, names) => repair(`${names.site(event.site)} revenu`),
  },
  'link-cut': {
    fields: [
      ['from', 'site'],
      ['to', 'site'],
    ],
    group: 'faults',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) =>
      `Le lien entre ${names.site(event.from)} et ${names.site(event.to)} est coupé : chacun ignore si l’autre vit.`,
    landmark: (event, names) => fault(`${names.site(event.from)}–${names.site(event.to)} coupé`),
  },
  'link-healed': {
    fields: [
      ['from', 'site'],
      ['to', 'site'],
    ],
    group: 'faults',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) => `Le lien entre ${names.site(event.from)} et ${names.site(event.to)} est rétabli.`,
    landmark: (event, names) => repair(`${names.site(event.from)}–${names.site(event.to)} rétabli`),
  },
  'hub-stopped': {
    fields: [],
    group: 'faults',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: () => 'Le méta-cluster tombe : plus d’administration, mais rien de ce qui tourne n’en dépend.',
    landmark: () => fault('hub perdu'),
  },
  'hub-started': {
    fields: [],
    group: 'faults',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: () => 'Le méta-cluster revient : les agents lui demanderont ce qui a changé.',
    landmark: () => repair('hub revenu'),
  },
  'registered': {
    fields: [['cluster', 'cluster']],
    group: 'clusters',
    screenTime: SHORT_SLOW_MOTION,
    importance: 2,
    narrate: (event, names) =>
      `Le cluster ${names.cluster(event.cluster)} est enregistré : son agent interroge désormais le méta-cluster.`,
  },
  'policy-set': {
    fields: [['policy', 'int']],
    group: 'clusters',
    screenTime: SHORT_SLOW_MOTION,
    importance: 1,
    narrate: event => `Une règle est demandée au méta-cluster : version ${event.policy}.`,
  },
  'policy-applied': {
    fields: [
      ['cluster', 'cluster'],
      ['policy', 'int'],
    ],
    group: 'clusters',
    screenTime: SHORT_SLOW_MOTION,
    importance: 2,
    narrate: (event, names) =>
      `L’agent du cluster ${names.cluster(event.cluster)} a lu la règle : version ${event.policy} appliquée.`,
  },
  'deployed': {
    fields: [
      ['cluster', 'cluster'],
      ['revision', 'int'],
    ],
    group: 'clusters',
    screenTime: SHORT_SLOW_MOTION,
    importance: 2,
    narrate: (event, names) => `Un déploiement sur le cluster ${names.cluster(event.cluster)} : sa propre API décide.`,
  },
  'quorum-changed': {
    fields: [
      ['cluster', 'cluster'],
      // Whether the cluster now has quorum.
      ['decides', 'yes'],
      // Available voters, out `of` the total.
      ['voices', 'int'],
      ['of', 'int'],
    ],
    group: 'clusters',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) =>
      event.voices === 0
        ? `Le cluster ${names.cluster(event.cluster)} ne répond plus : toutes ses voix sont perdues.`
        : event.decides === 1
          ? `Le cluster ${names.cluster(event.cluster)} décide : ${event.voices} voix sur ${event.of}.`
          : `Le cluster ${names.cluster(event.cluster)} ne décide plus : nulle part une majorité de ses ${event.of} voix. Ses pods tournent, figés.`,
  },
  'quorum-restored': {
    fields: [
      ['cluster', 'cluster'],
      ['site', 'site'],
    ],
    group: 'clusters',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) =>
      `Quelqu’un fait de ${names.site(event.site)} le cluster ${names.cluster(event.cluster)} à lui seul : son API répond de nouveau.`,
  },
  'request-sent': {
    fields: [
      ['users', 'users'],
      ['request', 'int'],
      ['site', 'site'],
      ['write', 'yes'],
    ],
    group: 'users',
    landmark: (event, names) =>
      event.write === 1
        ? { kind: 'asked', request: event.request, by: event.users, text: `écriture, ${names.users(event.users)}` }
        : null,
  },
  'request-ended': {
    fields: [
      ['users', 'users'],
      ['request', 'int'],
      ['outcome', 'outcome'],
      ['why', 'why'],
      ['write', 'yes'],
      // Failures in a row. Only the first is narrated.
      ['row', 'int'],
    ],
    group: 'users',
    importance: event => (event.row === 1 ? 1 : 0),
    narrate: (event, names) =>
      event.row === 1
        ? narrateRequestEnd(ENUM_NAMES.why[event.why], event.write === 1, names.users(event.users))
        : null,
    landmark: event =>
      event.write === 1
        ? { kind: 'ended', request: event.request, outcome: (['ok', 'failed', 'unknown'] as const)[event.outcome] }
        : null,
  },
  'message-sent': {
    fields: [
      ['from', 'site'],
      ['to', 'site'],
      ['parcel', 'parcel'],
      ['delay', 'int'],
    ],
    group: 'clusters',
    screenTime: event =>
      ANIMATED_MESSAGES.includes(event.parcel)
        ? { virtualDuration: Math.max(1_000, event.delay), playbackMs: 350 }
        : null,
  },
  'suspected': {
    fields: [
      ['site', 'site'],
      ['primary', 'site'],
    ],
    group: 'data',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) =>
      `${names.site(event.site)} n’entend plus ${names.site(event.primary)}. Mort, ou lien coupé ? D’ici, c’est le même silence.`,
    landmark: (event, names) => ({ kind: 'contest', no: names.epoch + 1, text: `${names.site(event.site)} doute` }),
  },
  'promoted': {
    fields: [
      ['site', 'site'],
      ['epoch', 'int'],
      ['lost', 'int'],
      ['rpo', 'int'],
      ['by', 'failover'],
      ['old', 'site'],
    ],
    group: 'data',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) => narratePromotion(names.site(event.site), event.lost, event.rpo, FAILOVERS[event.by]),
    landmark: (event, names) => ({
      kind: 'leadership-started',
      owner: event.site,
      no: event.epoch,
      text: names.site(event.site),
      labels: [`primaire ${names.site(event.site)}`, names.site(event.site)],
    }),
  },
  'two-primaries': {
    fields: [
      ['old', 'site'],
      ['new', 'site'],
    ],
    group: 'data',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) =>
      `${names.site(event.old)} vivait encore : deux primaires acceptent des écritures, ${names.site(event.old)} et ${names.site(event.new)}.`,
  },
  'demoted': {
    fields: [
      ['site', 'site'],
      ['lost', 'int'],
    ],
    group: 'data',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) =>
      event.lost > 0
        ? `${names.site(event.site)} apprend qu’un autre est primaire et redevient copie : ${plural(event.lost, 'écriture confirmée est perdue', 'écritures confirmées sont perdues')}.`
        : `${names.site(event.site)} apprend qu’un autre est primaire et redevient copie.`,
    landmark: event => ({ kind: 'leadership-ended', owner: event.site }),
  },
  'fenced': {
    fields: [
      ['site', 'site'],
      ['by', 'site'],
    ],
    group: 'data',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) =>
      `${names.site(event.by)} fait éteindre ${names.site(event.site)} par sa carte de gestion : il ne peut plus rien écrire.`,
    landmark: (event, names) => ({ kind: 'fault', text: `${names.site(event.site)} éteint`, owner: event.site }),
  },
  'fence-failed': {
    fields: [
      ['site', 'site'],
      ['by', 'site'],
    ],
    group: 'data',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) =>
      `La carte de gestion de ${names.site(event.site)} ne répond pas à ${names.site(event.by)} : sans preuve de sa mort, pas de bascule.`,
  },
  'copy-dropped': {
    fields: [['site', 'site']],
    group: 'data',
    screenTime: SHORT_SLOW_MOTION,
    importance: 2,
    narrate: (event, names) => `Le primaire n’attend plus la copie de ${names.site(event.site)}, qui ne répond pas.`,
  },
  'copy-back': {
    fields: [['site', 'site']],
    group: 'data',
    screenTime: SHORT_SLOW_MOTION,
    importance: 1,
    narrate: (event, names) => `La copie de ${names.site(event.site)} est à jour : le primaire l’attend de nouveau.`,
  },
  'routed': {
    fields: [
      ['users', 'users'],
      ['site', 'site'],
    ],
    group: 'users',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: (event, names) => `Quelqu’un envoie ${names.users(event.users)} vers ${names.site(event.site)}.`,
  },
  'recovered': {
    fields: [['rto', 'int']],
    group: 'users',
    screenTime: LONG_SLOW_MOTION,
    importance: 3,
    narrate: event => `Une écriture est de nouveau confirmée, ${spanText(event.rto)} après la panne du primaire.`,
  },
})

export const Code = codesOf(EVENTS)
export const eventMethods = createEventMethods(EVENTS, namesOf)
