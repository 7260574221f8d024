/** French labels and screen reader descriptions for the Elasticsearch scene. */
import { plural } from '../../../sim/ui/numbers.ts'
import type {
  ClientView,
  ClusterView,
  CopyView,
  ElasticView,
  MessageView,
  NodeView,
  RequestView,
} from '../../../sim/ui/elasticsearch.ts'
import type { SceneText } from '../renderer.ts'
import { describeLinkState, isCut } from '../topology/labels.ts'
import type { Tone } from '../../../core/drawing/tones.ts'
import { OUTCOMES } from '../request-outcomes.ts'

export function modeLabel(node: NodeView): string {
  if (node.status === 'down') return 'arrêté'
  if (node.status === 'paused') return 'figé'
  if (node.mode === 'master') return 'master'
  if (node.mode === 'follower') return node.eligible ? 'suit' : 'données'
  return node.eligible ? 'candidat' : 'sans master'
}

/** Says whether a node is in the voting configuration. Empty if it is not master-eligible. */
export function voterLabel(node: NodeView): string {
  if (!node.eligible) return ''
  return node.voter ? 'vote' : 'ne vote pas'
}

/** What a site's heading shows: its failure, or its awareness attribute. Nodes that stop leave their site on. */
export function siteHeading({ nodes, awareness }: ElasticView, name: string, showsZone = false) {
  const members = nodes.filter(node => node.site === name)
  const lossTimes = members.filter(node => node.isPoweredOff).map(node => node.stoppedAt)
  const lost = lossTimes.some(at => members.every(node => node.status === 'down' && node.stoppedAt <= at))
  const hasAttribute = showsZone && !lost && awareness && members.some(node => node.data)
  return { name, lost, status: hasAttribute ? `node.attr.zone: ${name}` : undefined }
}

/** On a slide, a site keeps its place empty until one of its nodes has run. */
export const isToCome = ({ nodes }: ElasticView, site: string) => nodes.every(node => node.site !== site || node.unborn)

/** Those of a site that is still to come are neither drawn nor offered, unless the detailed view has cut them. */
export const presentLinksOf = (view: ElasticView) =>
  view.links.filter(link => isCut(link) || !(isToCome(view, link.from) || isToCome(view, link.to)))

/** A primary whose node has not learnt that another copy took its place. Two masters each keep a primary in service. */
export const isStale = ({ cluster, masters }: ElasticView, { index, shard, prirep, node }: CopyView) =>
  prirep === 'p' &&
  masters.length < 2 &&
  !!cluster?.shards.some(
    other => other.index === index && other.shard === shard && other.prirep === 'p' && ![node, ''].includes(other.node),
  )

export const HEALTH_LABELS = { green: 'vert', yellow: 'jaune', red: 'rouge' } as const
const HEALTH_SYMBOLS = { green: '●', yellow: '▲', red: '■' } as const

const masterLine = (cluster: ClusterView) => `master ${cluster.master}, mandat ${cluster.term}`

function statusSentences({ masters, cluster, minimumMasterNodes }: ElasticView): readonly string[] {
  if (cluster === null) return ['pas encore de cluster']
  const mastersText = masters.length === 0 ? 'pas de master' : masters.map(masterLine).join(' · ')
  const quorumText =
    minimumMasterNodes > 0
      ? `il faut ${minimumMasterNodes} voix`
      : `il faut ${cluster.quorum} voix sur ${cluster.voters.length}`
  // Only a master knows the health: the last state that one committed may be long out of date.
  const healths = [...new Set(masters.filter(c => c.shards.length > 0).map(c => c.health))]
  const healthTexts =
    healths.length === 0 ? [] : [healths.map(h => `${HEALTH_SYMBOLS[h]} ${HEALTH_LABELS[h]}`).join(' · ')]
  const unassignedCount = cluster.shards.filter(c => c.state === 'UNASSIGNED').length
  return [
    mastersText,
    [quorumText, ...healthTexts].join(' · '),
    ...(unassignedCount > 0 ? [`${plural(unassignedCount, 'copie', 'copies')} sans nœud`] : []),
  ]
}

/** "P0 · 3 doc": the primary of shard 0 with three documents. */
export function copyText(copy: CopyView): string {
  const kind = copy.prirep === 'p' ? 'P' : 'R'
  // The chip only has room for a short node name.
  if (copy.relocatingTo) return `${kind}${copy.shard} → ${copy.relocatingTo.length > 3 ? '…' : copy.relocatingTo}`
  return `${kind}${copy.shard} · ${copy.state === 'INITIALIZING' ? '…' : `${copy.docs} doc`}`
}

const COPY_STATE_LABELS = {
  STARTED: 'en service',
  RELOCATING: 'se déplace',
  INITIALIZING: 'se copie',
  UNASSIGNED: 'hors service',
} as const

function describeCopy(copy: CopyView): string {
  return `${copy.prirep === 'p' ? 'primaire' : 'réplique'} de ${copy.index}[${copy.shard}], ${COPY_STATE_LABELS[copy.state]}${copy.relocatingTo ? ` vers ${copy.relocatingTo}` : ''}, ${plural(copy.docs, 'document', 'documents')}`
}

/** Returns a node's accessible name, starting with its visible text (WCAG 2.5.3). */
export function describeNode(node: NodeView): string {
  const parts = [
    node.name,
    modeLabel(node),
    voterLabel(node),
    node.votingOnly ? 'voting-only' : '',
    ...node.copies.map(copyText),
    `mandat ${node.term}`,
    `site ${node.site}`,
    node.blocked && node.status === 'up' ? 'refuse les écritures' : '',
    ...node.copies.map(describeCopy),
  ]
  return parts.filter(part => part !== '').join(', ')
}

/** Label and colour by message type. Tone `a` marks the messages that carry a cluster state or shard data. */
const MESSAGE_LABELS: Readonly<Record<string, { readonly text: string; readonly tone: Tone }>> = {
  PreVoteRequest: { text: 'et si ?', tone: 'vote' },
  PreVoteResponse: { text: 'oui', tone: 'vote' },
  StartJoin: { text: 'voix ?', tone: 'vote' },
  Join: { text: 'voix', tone: 'vote' },
  Publish: { text: 'état', tone: 'a' },
  PublishResponse: { text: 'reçu', tone: 'good' },
  ApplyCommit: { text: 'commit', tone: 'a' },
  StartRecovery: { text: 'copie ?', tone: 'good' },
  RecoveryData: { text: 'copie', tone: 'a' },
  PrimaryOp: { text: 'PUT', tone: 'ink' },
  Replicate: { text: 'PUT', tone: 'ink' },
  ReplicateAck: { text: 'reçu', tone: 'good' },
  PrimaryOpResponse: { text: 'OK', tone: 'ink' },
  Read: { text: 'GET', tone: 'ink' },
  ReadResponse: { text: 'GET', tone: 'ink' },
  Request: { text: 'requête', tone: 'ink' },
  Answer: { text: 'réponse', tone: 'ink' },
}

export function messageText(message: MessageView): string {
  if (message.refused) return 'non'
  const { text, tone } = MESSAGE_LABELS[message.type] ?? { text: '', tone: 'quiet' }
  return tone === 'a' && message.version > 0 ? `${text} ${message.version}` : text
}

export const messageTone = (message: MessageView): Tone => MESSAGE_LABELS[message.type]?.tone ?? 'quiet'

export function describeMessage(message: MessageView): string {
  return `${messageText(message) || message.type}, ${message.type} de ${message.from} à ${message.to}${message.doomed ? ', n’arrivera pas' : ''}`
}

export const OUTCOME_LABELS = { ...OUTCOMES, unknown: { mark: '?', word: 'sans réponse' } }

/** "PUT 3 ✓", "GET 2 ✓". */
export function requestText(request: RequestView): string {
  const requestLabel =
    request.kind === 'index' ? `PUT ${request.id}` : request.outcome === 'ok' ? `GET ${request.docs}` : 'GET'
  return `${requestLabel} ${OUTCOME_LABELS[request.outcome].mark}`
}

function describeClient({ name, site, requests, total }: ClientView): string {
  if (total === 0) return `${name}, site ${site} : n’a encore rien demandé.`
  return `${name}, site ${site} : ${requests
    .slice(-4)
    .map(request => `${request.label}, ${OUTCOME_LABELS[request.outcome].word}`)
    .join(' ; ')}.`
}

export function describeScene(view: ElasticView): SceneText {
  return {
    lead: `${statusSentences(view).join(', ')}.`,
    tables: [
      {
        caption: 'Les nœuds du cluster',
        headings: ['Nœud', 'Site', 'Rôle', 'Voix', 'Mandat', 'Master connu', 'Copies'],
        rows: view.nodes.map(node => [
          node.name,
          node.site,
          modeLabel(node),
          voterLabel(node) || 'aucune',
          String(node.term),
          node.master || 'aucun',
          node.copies.map(describeCopy).join(' ; ') || 'aucune',
        ]),
      },
    ],
    lists: [
      {
        title: 'Les liens',
        items: view.links.map(l => `Du site ${l.from} au site ${l.to} : ${describeLinkState(l)}.`),
      },
      { title: 'Les clients', items: view.clients.map(describeClient) },
      {
        title: 'En chemin',
        items: view.messages
          .filter(message => messageTone(message) !== 'quiet')
          .map(
            message =>
              `De ${message.from} à ${message.to} : « ${messageText(message)} »${message.doomed ? ', qui n’arrivera pas' : ''}.`,
          ),
      },
    ],
  }
}
