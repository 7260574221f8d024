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

export const messageNarrators: Partial<Record<number, Narrator<'from' | 'to', 'term' | 'index' | 'entries'>>> = {
  [MsgType.Vote]: event => `${event.from} demande sa voix à ${event.to} pour le mandat ${event.term}.`,
  [MsgType.PreVote]: event =>
    `${event.from} demande à ${event.to} s’il lui donnerait sa voix pour le mandat ${event.term}.`,
  [MsgType.App]: event =>
    event.entries > 0
      ? `${event.from} envoie ${plural(event.entries, 'entrée', 'entrées')} à ${event.to}, à la suite de l’entrée ${event.index}.`
      : null,
  [MsgType.Prop]: event => `${event.from} transmet l’écriture à son leader, ${event.to}.`,
}

export const narrateLostMessage: Narrator<'from' | 'to', 'message' | 'why'> = event => {
  if (isHeartbeat(event.message) && event.why !== Loss.Injected) return null
  // Indexed by `Loss`.
  const reason = [
    'le réseau le perd',
    'le lien est coupé',
    `${event.to} est arrêté`,
    'ils ne sont pas du même cluster',
    `${event.from} a été retiré du cluster`,
    'il est perdu exprès',
  ][event.why]
  return `Un message de ${event.from} n’atteint pas ${event.to} : ${reason}.`
}

export const describeLoss = (loss: number) =>
  loss === Loss.Random ? 'le réseau la perd' : loss === Loss.Injected ? 'elle est perdue exprès' : 'le lien est coupé'

export const narrateOutcome: Narrator<'client', 'request' | 'outcome' | 'why'> = (event, names) => {
  const prefix = `${names.request(event.request)} : `
  if (event.outcome === Outcome.Ok) return `${event.client} reçoit « OK » pour ${names.request(event.request)}.`
  const errorText = event.why === EndReason.Refused ? names.storeError(event.request) : END_REASONS[event.why].text
  if (event.outcome === Outcome.Failed) return `${prefix}« ${errorText} ».`
  if (event.why === EndReason.ConnectionLost)
    return `${prefix}la connexion est rompue. ${event.client} ne sait pas si l’écriture a eu lieu.`
  return `${prefix}« ${errorText} ». ${event.client} ne sait pas si l’écriture a eu lieu.`
}

/** `member` applies a change about the machine `who` (0: an unknown host). `refused` is the error, if any. */
export const narrateMembershipChange: Narrator<'member' | 'who', 'change' | 'refused'> = event => {
  const targetName = event.ids.who === 0 ? 'une machine introuvable' : event.who
  if (event.refused !== EndReason.None)
    return `${event.member} n’applique pas le changement qui concerne ${targetName} : « ${END_REASONS[event.refused].text} ».`
  if (event.change === ConfChangeType.RemoveNode)
    return `${event.member} applique : ${targetName} ne fait plus partie du cluster.`
  if (event.change === ConfChangeType.UpdateNode) return `${event.member} applique : ${targetName} a une autre adresse.`
  if (event.change === ConfChangeType.AddLearnerNode)
    return `${event.member} applique : ${targetName} est learner, il apprend sans voter.`
  return `${event.member} applique : ${targetName} est membre, avec une voix.`
}

export const narrateDataDirChange: Narrator<'member', 'how'> = event => {
  // Indexed by `DataDirChange`.
  return [
    `Le disque de ${event.member} est effacé.`,
    `Le disque de ${event.member} est remplacé par une copie plus ancienne.`,

    `${event.member} reçoit une sauvegarde restaurée : un nouveau cluster, de nouveaux identifiants.`,

    `« --force-new-cluster » : ${event.member} oublie les autres membres et ce que son disque ne sait pas commité.`,
    `${event.member} crée ses données d’après sa configuration.`,
    `${event.member} rejoint le cluster qui l’a ajouté.`,
    `${event.member} change de dossier de données.`,
  ][event.how]
}

export const narrateStartFailure: Narrator<'member', 'why'> = event => {
  // Indexed by `StartFailure`.
  const reason = [
    `« ${FATAL_MESSAGES.bootstrapped(event.member)} »`,
    'aucun cluster ne l’a ajouté',
    'il ne joint aucun membre du cluster',
    'il n’a pas de données',
    'sa liste des membres n’a pas les adresses que le cluster connaît',
    'la liste des membres lui donne une adresse où il n’écoute pas',
    `un learner ne peut pas être forcé (« ${FATAL_MESSAGES.noVoterLeft} »)`,
  ][event.why]
  return `${event.member} ne démarre pas : ${reason}.`
}

const MAX_COMMAND_LENGTH = 60
export const truncateCommand = (line: string) =>
  line.length > MAX_COMMAND_LENGTH ? `${line.slice(0, MAX_COMMAND_LENGTH)}…` : line

export const narrateCommandEnd: Narrator<'client', 'command' | 'exit'> = (event, names) => {
  const { line, err } = names.command(event.command)
  const prefix = `${event.client} : ${truncateCommand(line)}`
  if (event.exit === 0) return `${prefix} → OK`
  if (event.exit === 130) return `${prefix} → interrompu`
  const error = err.find(text => text.startsWith('Error: ')) ?? err[0]
  return error === undefined ? `${prefix} → code ${event.exit}` : `${prefix} → « ${error.replace('Error: ', '')} »`
}
