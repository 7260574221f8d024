/**
 * French text for the longer event narrations, their reasons and refused actions.
 *
 * No-break spaces: U+00A0 before a colon and inside guillemets, U+202F before ; ! ?
 */
import type { NamedFields } from '../../kernel/event-table.ts'
import { plural } from '../../kernel/plural.ts'
import { createExplainer } from '../../kernel/refusals.ts'
import { ERROR_MESSAGES, requestLabelOf } from './labels.ts'
import { Mode, Outcome, type ElasticState } from './state.ts'
import { EndReason, UnassignedReason, RelocationReason, LeaveReason, Msg, ModeReason } from './enums.ts'

/** Resolves the numeric ids in events to names. Node ids start at 1, and clients are numbered after the nodes. */
export interface Names {
  readonly node: (id: number) => string
  readonly client: (index: number) => string
  readonly site: (index: number) => string
  readonly index: (index: number) => string
  readonly request: (id: number) => string
}

export const namesOf = (state: ElasticState): Names => ({
  node: id => state.nodes[id - 1]?.name ?? state.clients[id - 1 - state.nodes.length]?.description.name ?? 'personne',
  client: index => state.clients[index].description.name,
  site: index => state.network.sites[index],
  index: index => state.indices[index].name,
  request: id => requestLabelOf(state, state.requests[id]),
})

type Narrator<Named extends string, Numeric extends string> = (event: NamedFields<Named, Numeric>) => string | null

export const nameOfShard = (event: NamedFields<'index', 'shard'>) => `${event.index}[${event.shard}]`

const MESSAGE_NARRATORS: Readonly<Record<number, Narrator<'from' | 'to', 'term'>>> = {
  [Msg.PreVoteRequest]: event => `${event.from} demande à ${event.to} s’il voterait pour lui.`,
  [Msg.StartJoin]: event => `${event.from} demande à ${event.to} de le rejoindre au mandat ${event.term}.`,
  [Msg.Replicate]: event => `${event.from} envoie l’opération à la copie de ${event.to}.`,
}

export const narrateMessage: Narrator<'from' | 'to', 'message' | 'term'> = event =>
  MESSAGE_NARRATORS[event.message]?.(event) ?? null

export const narrateModeChange: Narrator<'node' | 'leader', 'from' | 'to' | 'term' | 'why'> = event => {
  if (event.to === Mode.Leader) return `${event.node} a le quorum : il est élu master du mandat ${event.term}.`
  if (event.to === Mode.Follower) return `${event.node} suit ${event.leader}, master du mandat ${event.term}.`
  if (event.why === ModeReason.NodeStarted) return null
  const reasons: Readonly<Record<number, string>> = {
    [ModeReason.LeaderFailed]: 'trois vérifications du master sans réponse',
    [ModeReason.LeaderDisconnected]: 'le master a fermé sa connexion',
    [ModeReason.HigherTerm]: `il a vu le mandat ${event.term}, plus récent`,
    [ModeReason.NoQuorum]: 'les nœuds qui lui restent ne forment pas un quorum',
    [ModeReason.PublishTimeout]: 'sa publication n’a pas eu de quorum en 30\u00a0s',
    [ModeReason.StateTransfer]: 'voting-only, il n’a été élu que pour transmettre l’état le plus récent',
  }
  return `${event.node} ${event.from === Mode.Leader ? 'n’est plus master' : 'cherche un master'} : ${reasons[event.why] ?? 'il n’en a plus'}.`
}

export const UNASSIGNED_REASONS: Readonly<Record<number, string>> = {
  [UnassignedReason.Delayed]: 'son nœud peut encore revenir',
  [UnassignedReason.ForcedAwareness]: 'la forced awareness garde sa place à l’autre zone',
  [UnassignedReason.NoNode]: 'aucun nœud ne peut la prendre',
  [UnassignedReason.NoInSyncCopy]: 'aucun nœud présent n’a de copie à jour',
  [UnassignedReason.Awareness]: 'les nœuds libres sont dans une zone qui a déjà sa part des copies',
}

export const RELOCATION_REASONS: Readonly<Record<number, string>> = {
  [RelocationReason.Awareness]: 'pour répartir les copies entre les zones',
  [RelocationReason.Balance]: 'pour équilibrer les nœuds',
}

export const LEAVE_REASONS: Readonly<Record<number, string>> = {
  [LeaveReason.Disconnected]: 'connexion fermée',
  [LeaveReason.ChecksFailed]: 'trois vérifications sans réponse',
  [LeaveReason.Lagging]: 'en retard de plus de 90\u00a0s',
}

export const narrateRequestEnd = (
  event: NamedFields<'client', 'request' | 'outcome' | 'why' | 'docs'>,
  names: Names,
) => {
  const requestLabel = names.request(event.request)
  if (event.outcome === Outcome.Ok)
    return requestLabel.startsWith('GET')
      ? `${event.client} lit ${plural(event.docs, 'document', 'documents')}${event.why === EndReason.NoShard ? ' : résultat partiel, un shard manque' : ''}.`
      : `${event.client} reçoit « OK » pour ${requestLabel}.`
  const quotedError = `« ${ERROR_MESSAGES[event.why]} »`
  return `${requestLabel} : ${quotedError}.${event.outcome === Outcome.Unknown ? ` ${event.client} ne sait pas si l’écriture a eu lieu.` : ''}`
}

export const BLOCK_REASONS: Readonly<Record<number, string>> = {
  [EndReason.NoMaster]: 'il n’a pas de master, no_master_block refuse les écritures',
  [EndReason.PrimaryInactive]: 'le primaire n’est pas actif',
  [EndReason.NotRecovered]: 'il ne connaît pas encore le cluster',
  [EndReason.NoIndex]: 'l’index n’existe pas encore',
}

export const modelLimits =
  'Comme Elasticsearch depuis la version 7 : configuration de vote, pré-vote, élections, publication en deux temps, détection de panne, ' +
  'copies de shards, rééquilibrage, écritures et lectures. ' +
  'Laissé de côté : les disques, le contenu des documents, la durée réelle d’une copie.'

export const explainRefusal = createExplainer({
  'unknown-node': name => `Il n’y a pas de nœud « ${name} ».`,
  'unknown-index': name => `Il n’y a pas d’index « ${name} ».`,
  'node-down': name => `${name} est arrêté : personne n’y répond.`,
  'too-many-requests': name => `${name} a déjà trop demandé dans cette simulation.`,
})
