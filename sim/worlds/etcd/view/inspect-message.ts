/**
 * Builds the tables of the inspector panel for a message in flight: the fields of raftpb.Message
 * (raft/raftpb/raft.proto), or of a client request or answer, each with a French explanation. A message in flight is a
 * delivery waiting in the simulator's event queue: `seq` is its id and `owner` the index of its recipient.
 */
import { millisText } from '../../../kernel/durations.ts'
import { keyValueSection, type Inspection, type InspectionSection, type Kernel } from '../../../kernel/world.ts'
import { MsgType, type Message } from '../../../raft/index.ts'
import { labelOf } from '../clients/calls.ts'
import { ENUM_NAMES } from '../events/enums.ts'
import type { EtcdState } from '../state.ts'
import { entryLabel, nameOfRaftId } from './entry-label.ts'
import type { Answer, RequestMessage } from '../clients/messages.ts'
import { isDelivery, routeOf, type Route } from '../member/route.ts'
import { errorTextOf } from './view-requests.ts'
import { pendingEntries } from '../scheduled.ts'

const EXPLANATIONS: Readonly<Record<number, string>> = {
  [MsgType.Prop]: 'une écriture transmise au leader',
  [MsgType.App]: 'des entrées à ajouter au journal, ou le nouveau commit',
  [MsgType.AppResp]: 'réponse à MsgApp',
  [MsgType.Vote]: 'demande une voix',
  [MsgType.VoteResp]: 'réponse à MsgVote',
  [MsgType.Snap]: 'un snapshot, à la place d’entrées oubliées',
  [MsgType.Heartbeat]: 'battement du leader',
  [MsgType.HeartbeatResp]: 'réponse au battement',
  [MsgType.TransferLeader]: 'demande de passer la main',
  [MsgType.TimeoutNow]: 'à toi : ouvre un mandat sans attendre',
  [MsgType.ReadIndex]: 'jusqu’où lire ?',
  [MsgType.ReadIndexResp]: 'lis à partir de cette entrée',
  [MsgType.PreVote]: 'demande s’il donnerait sa voix',
  [MsgType.PreVoteResp]: 'réponse à MsgPreVote',
}

export function inspectMessage(state: EtcdState, kernel: Kernel, id: number): Inspection | null {
  const delivery = pendingEntries(kernel.queue).find(d => d.seq === id)
  if (!delivery || !isDelivery(delivery)) return null
  const route = routeOf(state, delivery)
  const { body } = delivery
  const name = 'outcome' in body ? 'Réponse' : 'request' in body ? 'Requête' : route.message
  const content =
    'request' in body ? [requestSection(state, body)] : [fieldsSection(state, body), entriesSection(state, body)]
  return {
    title: `${name} · ${route.from} → ${route.to}`,
    sections: [...content, transitSection(route, kernel.now, delivery.at)],
  }
}

function fieldsSection(state: EtcdState, message: Message): InspectionSection {
  const rows = [
    ['type', ENUM_NAMES.message[message.type], EXPLANATIONS[message.type] ?? ''],
    ['from', nameOfRaftId(state, message.from), 'de'],
    ['to', nameOfRaftId(state, message.to), 'à'],
    ['term', String(message.term), message.term === 0 ? 'sans mandat : un message local' : 'mandat de l’expéditeur'],
    ['logTerm', String(message.logTerm), explainLogTerm(message)],
    ['index', String(message.index), explainIndex(message)],
    ['commit', String(message.commit), 'dernière entrée commitée, pour l’expéditeur'],
    ['reject', message.reject ? 'true' : 'false', message.reject ? 'il refuse' : 'il ne refuse pas'],
  ]
  if (message.reject && message.type === MsgType.AppResp)
    rows.push(['rejectHint', String(message.rejectHint), 'le leader peut reprendre là'])
  if (message.context !== 0)
    rows.push([
      'context',
      String(message.context),
      message.type === MsgType.Vote ? 'l’ancien leader l’a demandé' : 'numéro de la lecture en attente',
    ])
  if (message.snapshot !== null)
    rows.push([
      'snapshot',
      `entrée ${message.snapshot.index}, mandat ${message.snapshot.term}`,
      'tient lieu de journal jusque-là',
    ])
  return keyValueSection('Champs', rows)
}

function explainLogTerm({ type }: Message): string {
  if (type === MsgType.App) return 'mandat de l’entrée qui précède'
  if (type === MsgType.Vote || type === MsgType.PreVote) return 'mandat de sa dernière entrée'
  return type === MsgType.AppResp ? 'mandat de l’entrée indiquée' : 'sans objet'
}

function explainIndex({ type, reject }: Message): string {
  if (type === MsgType.App) return 'entrée qui précède'
  if (type === MsgType.AppResp) return reject ? 'entrée qu’il n’a pas' : 'il a tout jusqu’ici'
  if (type === MsgType.Vote || type === MsgType.PreVote) return 'sa dernière entrée'
  return type === MsgType.ReadIndexResp ? 'entrée à partir de laquelle lire' : 'sans objet'
}

function entriesSection(state: EtcdState, { entries }: Message): InspectionSection {
  return {
    title: `entries : ${entries.length}`,
    columns: ['index', 'term', 'contenu'],
    rows: entries.map(e => [
      String(e.index),
      String(e.term),
      entryLabel(state, e) || 'entrée vide, qui ouvre un mandat',
    ]),
    empty: 'Aucune entrée.',
  }
}

function transitSection({ sentAt, willBeLost }: Route, now: number, arrivesAt: number): InspectionSection {
  return keyValueSection('Trajet', [
    ['parti depuis', millisText(now - sentAt, 2), ''],
    [
      'arrive dans',
      willBeLost ? 'jamais' : millisText(arrivesAt - now, 2),
      willBeLost ? 'le lien est coupé sous lui, ou personne n’est là' : 'si rien ne le perd d’ici là',
    ],
  ])
}

function requestSection(state: EtcdState, body: RequestMessage | Answer): InspectionSection {
  const request = state.requests[body.request]
  const isAnswer = 'outcome' in body
  const error = isAnswer ? errorTextOf(body) : ''
  return keyValueSection('Champs', [
    ['demande', labelOf(request.call), request.call.kind],
    ['numéro', String(request.id + 1), 'dans cette simulation'],
    ['essai', String(request.attempts), 'envois de cette demande'],
    ...(isAnswer ? [['réponse', error || 'OK', error ? 'le texte d’etcd' : 'confirmée']] : []),
  ])
}
