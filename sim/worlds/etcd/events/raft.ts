/**
 * Events reported by a member's Raft node: votes, terms and log changes. They mirror the node's `Note` enumeration, in
 * order, with the member as an extra first field.
 *
 * No-break spaces: U+00A0 before a colon and inside guillemets, U+202F before ; ! ?
 */
import { defineEvents, termStarted, type EventFields, type NamedFields } from '../../../kernel/event-table.ts'
import { plural } from '../../../kernel/plural.ts'
import type { Landmark, SlowMotion } from '../../../kernel/world.ts'
import { Role, Reason } from '../../../raft/index.ts'
import { memberField, type Names, type Narrator } from './phrases.ts'

const roleChangeNarrators: Record<number, Narrator<'member', 'from' | 'term' | 'why'>> = {
  [Role.Follower]: event => {
    if (event.why === Reason.QuorumSilent)
      return `${event.member} démissionne : la majorité ne lui répond plus depuis un délai d’élection.`
    if (event.why === Reason.VotesLost)
      return `${event.member} renonce : une majorité lui a refusé sa voix pour le mandat ${event.term}.`
    if (event.why === Reason.LeaderOfTerm)
      return `${event.member} retire sa candidature : le mandat ${event.term} a déjà un leader.`
    if (event.from === Role.Follower) return `${event.member} passe au mandat ${event.term}, plus récent que le sien.`
    return `${event.member} redevient follower : il a vu le mandat ${event.term}, plus récent que le sien.`
  },
  [Role.Candidate]: event =>
    `${event.member} ${event.why === Reason.Transfer ? 'reçoit la main du leader' : 'n’entend pas de leader'} : il ouvre le mandat ${event.term} et se porte candidat.`,
  [Role.PreCandidate]: event =>
    `${event.member} n’entend pas de leader : avant d’ouvrir un mandat, il demande s’il gagnerait.`,
  [Role.Leader]: event => `${event.member} a la majorité : il est leader du mandat ${event.term}.`,
}

/** A follower that only advances its term, which is of little interest. */
const staysFollower = (event: EventFields<'from' | 'to'>) => event.from === Role.Follower && event.to === Role.Follower

/** An election timeout of one to two seconds must look longer than a message's trip. */
const TIMER_RACE = { virtualDuration: 2_000_000, playbackMs: 3_000 }

function roleChangeScreenTime(event: EventFields<'from' | 'to' | 'why'>): SlowMotion | null {
  if (staysFollower(event)) return null
  const hasTimedOut = event.from === Role.Follower && event.why !== Reason.Transfer
  return { virtualDuration: 0, playbackMs: 500, ...(hasTimedOut && { leadIn: TIMER_RACE }) }
}

/** Timeline marker for the start or end of a leadership, or for a candidacy ('contest'). `no` is the term. */
function leadershipLandmark(event: NamedFields<'member', 'from' | 'to' | 'term'>): Landmark | null {
  const { member, from, to, term, ids } = event
  if (to === Role.Leader) return termStarted(ids.member, member, term, 'leader')
  if (from === Role.Leader) return { kind: 'leadership-ended', owner: ids.member }
  return to === Role.Candidate ? { kind: 'contest', no: term, text: member } : null
}

const narrateRefusedVote: Narrator<'member' | 'candidate', 'term' | 'why' | 'detail'> = (event, names) => {
  const prefix = `${event.member} refuse sa voix à ${event.candidate} pour le mandat ${event.term} : `
  if (event.why === Reason.LogBehind) return `${prefix}son journal est plus récent que celui du candidat.`
  if (event.why === Reason.LeaderExists) return `${prefix}ce mandat a déjà un leader, ${names.node(event.detail)}.`
  return `${prefix}il l’a déjà donnée à ${event.detail === event.ids.member ? 'lui-même' : names.node(event.detail)}.`
}

const DROP_REASON_TEXTS: Partial<Record<number, string>> = {
  [Reason.NoLeader]: 'il ne connaît pas de leader',
  [Reason.Transferring]: 'il est en train de passer la main',
  [Reason.NotMember]: 'il n’est plus membre du cluster',
}

export const raftEvents = defineEvents<Names>()({
  'role-changed': {
    fields: [...memberField, ['from', 'role'], ['to', 'role'], ['term', 'int'], ['why', 'why']],
    group: 'votes',
    screenTime: roleChangeScreenTime,
    importance: event => (staysFollower(event) ? 1 : event.to === Role.PreCandidate ? 2 : 3),
    narrate: (event, names) => roleChangeNarrators[event.to](event, names),
    landmark: leadershipLandmark,
  },
  'vote-granted': {
    fields: [...memberField, ['candidate', 'node'], ['term', 'int'], ['preVote', 'int']],
    group: 'votes',
    importance: 2,
    narrate: event =>
      `${event.member} ${event.preVote === 1 ? 'donnerait' : 'donne'} sa voix à ${event.candidate} pour le mandat ${event.term}.`,
  },
  // `detail` depends on `why`: the term's leader, or the member that already got the vote.
  'vote-refused': {
    fields: [...memberField, ['candidate', 'node'], ['term', 'int'], ['why', 'why'], ['detail', 'int']],
    group: 'votes',
    screenTime: 300,
    importance: 2,
    narrate: narrateRefusedVote,
  },
  'vote-counted': {
    fields: [...memberField, ['voter', 'node'], ['granted', 'int'], ['votes', 'int'], ['needed', 'int']],
    group: 'votes',
    importance: 1,
    narrate: event => `${event.member} compte ${plural(event.votes, 'voix', 'voix')} sur ${event.needed} nécessaires.`,
  },
  'campaign-ignored': {
    fields: [...memberField, ['message', 'message'], ['from', 'node'], ['term', 'int'], ['ticks', 'int']],
    group: 'votes',
    importance: 1,
    narrate: event => `${event.member} ignore la candidature de ${event.from} : il vient d’entendre son leader.`,
  },
  'committed': {
    fields: [...memberField, ['before', 'int'], ['index', 'int'], ['term', 'int']],
    group: 'log',
    screenTime: 150,
    importance: 2,
    narrate: event =>
      event.index - event.before > 1
        ? `${event.member} sait commitées les entrées ${event.before + 1} à ${event.index}.`
        : `${event.member} sait commitée l’entrée ${event.index}.`,
  },
  'conflict-removed': {
    fields: [...memberField, ['index', 'int'], ['oldTerm', 'int'], ['newTerm', 'int']],
    group: 'log',
    screenTime: 600,
    importance: 3,
    narrate: event =>
      `${event.member} retire de son journal l’entrée ${event.index} du mandat ${event.oldTerm} : celle du mandat ${event.newTerm} la remplace.`,
  },
  'append-refused': {
    fields: [...memberField, ['from', 'node'], ['previous', 'int'], ['hint', 'int']],
    group: 'log',
    importance: 1,
    narrate: event => `${event.member} refuse la suite : il n’a pas l’entrée ${event.previous} de ${event.from}.`,
  },
  'stale-term': { fields: [...memberField, ['from', 'node'], ['itsTerm', 'int'], ['term', 'int']], group: 'votes' },
  'appended': {
    fields: [...memberField, ['first', 'int'], ['last', 'int'], ['term', 'int']],
    group: 'log',
    importance: 1,
    narrate: event => `${event.member} ajoute l’entrée ${event.last} à son journal, mandat ${event.term}.`,
  },
  'leader-known': {
    fields: [...memberField, ['leader', 'node'], ['term', 'int']],
    group: 'votes',
    importance: 1,
    narrate: event =>
      event.ids.member === event.ids.leader
        ? null
        : `${event.member} suit ${event.leader}, leader du mandat ${event.term}.`,
  },
  'transfer-began': {
    fields: [...memberField, ['to', 'node'], ['term', 'int']],
    group: 'votes',
    importance: 2,
    narrate: event => `${event.member} passe la main à ${event.to} : d’ici là, il n’accepte plus d’écriture.`,
  },
  'transfer-aborted': {
    fields: [...memberField, ['to', 'node'], ['term', 'int']],
    group: 'votes',
    importance: 2,
    narrate: event => `${event.member} garde la main : ${event.to} ne l’a pas prise à temps.`,
  },
  'read-confirmed': {
    fields: [...memberField, ['asker', 'node'], ['index', 'int'], ['term', 'int']],
    group: 'log',
    importance: 1,
    narrate: event =>
      `${event.member} s’est assuré qu’il est toujours leader : ${event.asker} peut lire à partir de l’entrée ${event.index}.`,
  },
  'conf-changed': {
    fields: [...memberField, ['voters', 'int'], ['learners', 'int'], ['joint', 'int'], ['outgoing', 'int']],
    group: 'log',
  },
  'conf-change-refused': {
    fields: [...memberField, ['index', 'int'], ['why', 'why'], ['pending', 'int']],
    group: 'log',
    importance: 2,
    narrate: event => `${event.member} écarte un changement de membres : un autre n’est pas encore appliqué.`,
  },
  'snapshot-sent': {
    fields: [...memberField, ['to', 'node'], ['index', 'int'], ['term', 'int']],
    group: 'log',
    importance: 2,
    narrate: event => `${event.member} envoie un snapshot à ${event.to} : il n’a plus les entrées qui lui manquent.`,
  },
  'snapshot-restored': {
    fields: [...memberField, ['index', 'int'], ['term', 'int'], ['leader', 'node']],
    group: 'log',
  },
  'snapshot-ignored': {
    fields: [...memberField, ['index', 'int'], ['term', 'int'], ['commit', 'int'], ['why', 'why']],
    group: 'log',
  },
  'log-compacted': { fields: [...memberField, ['index', 'int'], ['term', 'int']], group: 'log' },
  'leader-forgotten': {
    fields: [...memberField, ['leader', 'node'], ['term', 'int']],
    group: 'votes',
    importance: 2,
    narrate: event => `${event.member} oublie son leader, ${event.leader}.`,
  },
  'proposal-dropped': {
    fields: [...memberField, ['payloads', 'int'], ['why', 'why']],
    group: 'log',
    importance: 2,
    narrate: event =>
      `${event.member} abandonne une écriture : ${DROP_REASON_TEXTS[event.why] ?? 'il ne peut pas la proposer'}.`,
  },
  'flow-paused': { fields: [...memberField, ['to', 'node'], ['appends', 'int']], group: 'log' },
})
