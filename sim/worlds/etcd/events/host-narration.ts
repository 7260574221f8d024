/**
 * French event log sentences for etcd's message, request, membership and startup events (defined in `host.ts`). A null
 * sentence leaves the event out of the log.
 */
import { plural } from '../../../kernel/plural.ts'
import { ConfChangeType, MsgType } from '../../../raft/index.ts'
import { EndReason, END_REASONS } from '../end-reasons.ts'
import { FATAL_MESSAGES } from '../errors.ts'
import { Outcome } from '../state.ts'
import type { Narrator } from './phrases.ts'
import { Loss } from './enums.ts'

export const isHeartbeat = (type: number) => type === MsgType.Heartbeat || type === MsgType.HeartbeatResp

export const messageNarrators: Partial<Record<number, Narrator<'from' | 'to' | 'term' | 'index' | 'entries'>>> = {
  [MsgType.Vote]: (event, names) =>
    `${names.member(event.from)} demande sa voix à ${names.member(event.to)} pour le mandat ${event.term}.`,
  [MsgType.PreVote]: (event, names) =>
    `${names.member(event.from)} demande à ${names.member(event.to)} s’il lui donnerait sa voix pour le mandat ${event.term}.`,
  [MsgType.App]: (event, names) =>
    event.entries > 0
      ? `${names.member(event.from)} envoie ${plural(event.entries, 'entrée', 'entrées')} à ${names.member(event.to)}, à la suite de l’entrée ${event.index}.`
      : null,
  [MsgType.Prop]: (event, names) =>
    `${names.member(event.from)} transmet l’écriture à son leader, ${names.member(event.to)}.`,
}

export const narrateLostMessage: Narrator<'from' | 'to' | 'message' | 'why'> = (event, names) => {
  if (isHeartbeat(event.message) && event.why !== Loss.Injected) return null
  // Indexed by `Loss`.
  const reason = [
    'le réseau le perd',
    'le lien est coupé',
    `${names.member(event.to)} est arrêté`,
    'ils ne sont pas du même cluster',
    `${names.member(event.from)} a été retiré du cluster`,
    'il est perdu exprès',
  ][event.why]
  return `Un message de ${names.member(event.from)} n’atteint pas ${names.member(event.to)} : ${reason}.`
}

export const describeLoss = (loss: number) =>
  loss === Loss.Random ? 'le réseau la perd' : loss === Loss.Injected ? 'elle est perdue exprès' : 'le lien est coupé'

export const narrateOutcome: Narrator<'client' | 'request' | 'outcome' | 'why'> = (event, names) => {
  const prefix = `${names.request(event.request)} : `
  if (event.outcome === Outcome.Ok)
    return `${names.client(event.client)} reçoit « OK » pour ${names.request(event.request)}.`
  const errorText = event.why === EndReason.Refused ? names.storeError(event.request) : END_REASONS[event.why].text
  if (event.outcome === Outcome.Failed) return `${prefix}« ${errorText} ».`
  if (event.why === EndReason.ConnectionLost)
    return `${prefix}la connexion est rompue. ${names.client(event.client)} ne sait pas si l’écriture a eu lieu.`
  return `${prefix}« ${errorText} ». ${names.client(event.client)} ne sait pas si l’écriture a eu lieu.`
}

/** `member` applies a change about the machine `who` (0: an unknown host). `refused` is the error, if any. */
export const narrateMembershipChange: Narrator<'member' | 'change' | 'who' | 'refused'> = (event, names) => {
  const [memberName, targetName] = [
    names.member(event.member),
    event.who === 0 ? 'une machine introuvable' : names.member(event.who),
  ]
  if (event.refused !== EndReason.None)
    return `${memberName} n’applique pas le changement qui concerne ${targetName} : « ${END_REASONS[event.refused].text} ».`
  if (event.change === ConfChangeType.RemoveNode)
    return `${memberName} applique : ${targetName} ne fait plus partie du cluster.`
  if (event.change === ConfChangeType.UpdateNode) return `${memberName} applique : ${targetName} a une autre adresse.`
  if (event.change === ConfChangeType.AddLearnerNode)
    return `${memberName} applique : ${targetName} est learner, il apprend sans voter.`
  return `${memberName} applique : ${targetName} est membre, avec une voix.`
}

export const narrateDataDirChange: Narrator<'member' | 'how'> = (event, names) => {
  const memberName = names.member(event.member)
  // Indexed by `DataDirChange`.
  return [
    `Le disque de ${memberName} est effacé.`,
    `Le disque de ${memberName} est remplacé par une copie plus ancienne.`,

    `${memberName} reçoit une sauvegarde restaurée : un nouveau cluster, de nouveaux identifiants.`,

    `« --force-new-cluster » : ${memberName} oublie les autres membres et ce que son disque ne sait pas commité.`,
    `${memberName} crée ses données d’après sa configuration.`,
    `${memberName} rejoint le cluster qui l’a ajouté.`,
  ][event.how]
}

export const narrateStartFailure: Narrator<'member' | 'why'> = (event, names) => {
  const memberName = names.member(event.member)
  // Indexed by `StartFailure`.
  const reason = [
    `« ${FATAL_MESSAGES.bootstrapped(memberName)} »`,
    'aucun cluster ne l’a ajouté',
    'il ne joint aucun membre du cluster',
    'il n’a pas de données',
    'sa liste des membres n’a pas les adresses que le cluster connaît',
    'la liste des membres lui donne une adresse où il n’écoute pas',
    `un learner ne peut pas être forcé (« ${FATAL_MESSAGES.noVoterLeft} »)`,
  ][event.why]
  return `${memberName} ne démarre pas : ${reason}.`
}

const MAX_COMMAND_LENGTH = 60
export const truncateCommand = (line: string) =>
  line.length > MAX_COMMAND_LENGTH ? `${line.slice(0, MAX_COMMAND_LENGTH)}…` : line

export const narrateCommandEnd: Narrator<'client' | 'command' | 'exit'> = (event, names) => {
  const { line, err } = names.command(event.command)
  const prefix = `${names.client(event.client)} : ${truncateCommand(line)}`
  if (event.exit === 0) return `${prefix} → OK`
  if (event.exit === 130) return `${prefix} → interrompu`
  const error = err.find(text => text.startsWith('Error: ')) ?? err[0]
  return error === undefined ? `${prefix} → code ${event.exit}` : `${prefix} → « ${error.replace('Error: ', '')} »`
}
