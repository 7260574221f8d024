/** The events that the fleet simulation records. */
import { codesOf, fault, repair, defineEvents, createEventMethods, SITE_PAIR_FIELDS } from '../../kernel/event-table.ts'
import { spanText } from '../../kernel/durations.ts'
import type { EventGroup, SlowMotion } from '../../kernel/world.ts'
import { plural } from '../../kernel/plural.ts'
import { FAILOVERS } from './description.ts'
import { narrateRequestEnd, namesOf, PART_TEXTS, narratePromotion, type Names } from './french.ts'
import { enumCode, ENUM_NAMES } from './enums.ts'

export const GROUPS: readonly EventGroup[] = [
  { id: 'faults', title: 'Pannes' },
  { id: 'clusters', title: 'Clusters et hub' },
  { id: 'data', title: 'Données et bascule' },
  { id: 'users', title: 'Utilisateurs' },
]

/** A slow motion stretches `virtualDuration` µs of simulated time over `playbackMs` ms on screen. */
const SHORT_SLOW_MOTION: SlowMotion = { virtualDuration: 5_000, playbackMs: 500 }
/** The scene shows a running clock until someone promotes a replica. */
const WAIT_FOR_PERSON = { virtualDuration: 1_800_000_000, playbackMs: 6_000 }
const MAJOR_EVENT = { screenTime: { virtualDuration: 10_000, playbackMs: 700 }, importance: 3 } as const

/** Message kinds (`parcel`) shown in slow motion: replication, fencing, vote request, vote and policy update. */
const ANIMATED_MESSAGES = ['fence', 'ballot', 'voice'].map(kind => enumCode('parcel', kind))

const SITE_BY_SITE_FIELDS = [
  ['site', 'site'],
  ['by', 'site'],
] as const
const USERS_ON_SITE_FIELDS = [
  ['users', 'users'],
  ['site', 'site'],
] as const
const PART_ON_SITE_FIELDS = [
  ['part', 'part'],
  ['site', 'site'],
] as const

/** The timeline shows one leadership period per primary epoch, and only write requests. */
export const EVENTS = defineEvents<Names>()({
  'site-lost': {
    fields: [
      ['site', 'site'],
      ['how', 'loss'],
    ],
    group: 'faults',
    ...MAJOR_EVENT,
    narrate: event =>
      ENUM_NAMES.loss[event.how] === 'dark'
        ? `${event.site} est perdu, machines et alimentation.`
        : `La machine ${event.site} s’arrête ; sa carte de gestion répond encore.`,
    landmark: event => ({ kind: 'fault', text: `${event.site} perdu`, owner: event.ids.site }),
  },
  'site-restored': {
    fields: [['site', 'site']],
    group: 'faults',
    ...MAJOR_EVENT,
    narrate: event => `${event.site} revient, avec les disques qu’il avait.`,
    landmark: event => repair(`${event.site} revenu`),
  },
  'link-cut': {
    fields: SITE_PAIR_FIELDS,
    group: 'faults',
    ...MAJOR_EVENT,
    narrate: event => `Le lien entre ${event.from} et ${event.to} est coupé : chacun ignore si l’autre vit.`,
    landmark: event => fault(`${event.from}–${event.to} coupé`),
  },
  'link-healed': {
    fields: SITE_PAIR_FIELDS,
    group: 'faults',
    ...MAJOR_EVENT,
    narrate: event => `Le lien entre ${event.from} et ${event.to} est rétabli.`,
    landmark: event => repair(`${event.from}–${event.to} rétabli`),
  },
  'hub-stopped': {
    fields: [],
    group: 'faults',
    ...MAJOR_EVENT,
    narrate: () => 'Le méta-cluster tombe : plus d’administration, mais rien de ce qui tourne n’en dépend.',
    landmark: () => fault('hub perdu'),
  },
  'hub-started': {
    fields: [],
    group: 'faults',
    ...MAJOR_EVENT,
    narrate: () => 'Le méta-cluster revient : les agents lui demanderont ce qui a changé.',
    landmark: () => repair('hub revenu'),
  },
  'registered': {
    fields: [['cluster', 'cluster']],
    group: 'clusters',
    screenTime: SHORT_SLOW_MOTION,
    importance: 2,
    narrate: event => `Le cluster ${event.cluster} est enregistré : son agent interroge désormais le méta-cluster.`,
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
    // The hub answers every poll, but only the answer that brings a new policy is drawn.
    screenTime: { ...SHORT_SLOW_MOTION, leadIn: { virtualDuration: 2_500, playbackMs: 1_500 } },
    importance: 2,
    narrate: event => `L’agent du cluster ${event.cluster} a lu la règle : version ${event.policy} appliquée.`,
  },
  'deployed': {
    fields: [
      ['cluster', 'cluster'],
      ['revision', 'int'],
    ],
    group: 'clusters',
    screenTime: SHORT_SLOW_MOTION,
    importance: 2,
    narrate: event => `Un déploiement sur le cluster ${event.cluster} : sa propre API décide.`,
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
    ...MAJOR_EVENT,
    narrate: event =>
      event.voices === 0
        ? `Le cluster ${event.cluster} ne répond plus : toutes ses voix sont perdues.`
        : event.decides === 1
          ? `Le cluster ${event.cluster} décide : ${event.voices} voix sur ${event.of}.`
          : `Le cluster ${event.cluster} ne décide plus : nulle part une majorité de ses ${event.of} voix. Ses pods tournent, figés.`,
  },
  'quorum-restored': {
    fields: [
      ['cluster', 'cluster'],
      ['site', 'site'],
    ],
    group: 'clusters',
    ...MAJOR_EVENT,
    narrate: event =>
      `Quelqu’un fait de ${event.site} le cluster ${event.cluster} à lui seul : son API répond de nouveau.`,
  },
  'request-sent': {
    fields: [
      ['users', 'users'],
      ['request', 'int'],
      ['site', 'site'],
      ['write', 'yes'],
    ],
    group: 'users',
    landmark: event =>
      event.write === 1
        ? { kind: 'asked', request: event.request, by: event.ids.users, text: `écriture, ${event.users}` }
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
    narrate: event =>
      event.row === 1 ? narrateRequestEnd(ENUM_NAMES.why[event.why], event.write === 1, event.users) : null,
    landmark: event =>
      event.write === 1
        ? { kind: 'ended', request: event.request, outcome: (['ok', 'failed', 'unknown'] as const)[event.outcome] }
        : null,
  },
  'message-sent': {
    fields: [...SITE_PAIR_FIELDS, ['parcel', 'parcel'], ['delay', 'int']],
    group: 'clusters',
    screenTime: event =>
      ANIMATED_MESSAGES.includes(event.parcel)
        ? {
            virtualDuration: Math.max(1_000, event.delay),
            playbackMs: event.parcel === enumCode('parcel', 'voice') ? 1_400 : 700,
          }
        : null,
  },
  'suspected': {
    fields: [
      ['site', 'site'],
      ['primary', 'site'],
    ],
    group: 'data',
    screenTime: { virtualDuration: 0, playbackMs: 300, leadIn: { virtualDuration: 1_000_000, playbackMs: 2_000 } },
    importance: 3,
    narrate: event =>
      `${event.site} n’entend plus ${event.primary}. Mort, ou lien coupé ? D’ici, c’est le même silence.`,
    landmark: (event, names) => ({ kind: 'contest', no: names.epoch + 1, text: `${event.site} doute` }),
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
    ...MAJOR_EVENT,
    screenTime: event => ({
      ...MAJOR_EVENT.screenTime,
      ...(FAILOVERS[event.by] === 'person' && { leadIn: WAIT_FOR_PERSON }),
    }),
    narrate: event => narratePromotion(event.site, event.lost, event.rpo, FAILOVERS[event.by]),
    landmark: event => ({
      kind: 'leadership-started',
      owner: event.ids.site,
      no: event.epoch,
      text: event.site,
      labels: [`primaire ${event.site}`, event.site],
    }),
  },
  'two-primaries': {
    fields: [
      ['old', 'site'],
      ['new', 'site'],
    ],
    group: 'data',
    ...MAJOR_EVENT,
    narrate: event =>
      `${event.old} vivait encore : deux primaires acceptent des écritures, ${event.old} et ${event.new}.`,
  },
  'demoted': {
    fields: [
      ['site', 'site'],
      ['lost', 'int'],
    ],
    group: 'data',
    ...MAJOR_EVENT,
    narrate: event =>
      event.lost > 0
        ? `${event.site} apprend qu’un autre est primaire et redevient copie : ${plural(event.lost, 'écriture confirmée est perdue', 'écritures confirmées sont perdues')}.`
        : `${event.site} apprend qu’un autre est primaire et redevient copie.`,
    landmark: event => ({ kind: 'leadership-ended', owner: event.ids.site }),
  },
  'fenced': {
    fields: SITE_BY_SITE_FIELDS,
    group: 'data',
    ...MAJOR_EVENT,
    narrate: event => `${event.by} fait éteindre ${event.site} par sa carte de gestion : il ne peut plus rien écrire.`,
    landmark: event => ({ kind: 'fault', text: `${event.site} éteint`, owner: event.ids.site }),
  },
  'fence-failed': {
    fields: SITE_BY_SITE_FIELDS,
    group: 'data',
    ...MAJOR_EVENT,
    narrate: event =>
      `La carte de gestion de ${event.site} ne répond pas à ${event.by} : sans preuve de sa mort, pas de bascule.`,
  },
  'copy-dropped': {
    fields: [['site', 'site']],
    group: 'data',
    screenTime: SHORT_SLOW_MOTION,
    importance: 2,
    narrate: event => `Le primaire n’attend plus la copie de ${event.site}, qui ne répond pas.`,
  },
  'copy-back': {
    fields: [['site', 'site']],
    group: 'data',
    screenTime: SHORT_SLOW_MOTION,
    importance: 1,
    narrate: event => `La copie de ${event.site} est à jour : le primaire l’attend de nouveau.`,
  },
  'routed': {
    fields: USERS_ON_SITE_FIELDS,
    group: 'users',
    ...MAJOR_EVENT,
    narrate: event => `Quelqu’un envoie ${event.users} vers ${event.site}.`,
  },
  'recovered': {
    fields: [['rto', 'int']],
    group: 'users',
    ...MAJOR_EVENT,
    narrate: event => `Une écriture est de nouveau confirmée, ${spanText(event.rto)} après la panne du primaire.`,
  },
  'part-stopped': {
    fields: PART_ON_SITE_FIELDS,
    group: 'faults',
    ...MAJOR_EVENT,
    narrate: event => `Quelqu’un arrête ${PART_TEXTS[event.part]} de ${event.site}.`,
  },
  'part-started': {
    fields: PART_ON_SITE_FIELDS,
    group: 'faults',
    ...MAJOR_EVENT,
    narrate: event => `Quelqu’un relance ${PART_TEXTS[event.part]} de ${event.site}.`,
  },
  'entry-moved': {
    fields: USERS_ON_SITE_FIELDS,
    group: 'users',
    ...MAJOR_EVENT,
    narrate: event => `Le point d’entrée envoie ${event.users} vers ${event.site}.`,
  },
})

export const Code = codesOf(EVENTS)
export const eventMethods = createEventMethods(EVENTS, namesOf)
