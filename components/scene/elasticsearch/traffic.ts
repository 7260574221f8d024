/** What moves in the Elasticsearch drawing: votes, documents, and the checks between master-eligible nodes. */
import type { MessageView, NodeView } from '../../../sim/ui/elasticsearch.ts'
import { SECOND } from '../../../sim/ui/numbers.ts'
import { transitPoint } from '../kit/transit.ts'
import { isMiddleSite } from '../lanes/map-routes.ts'
import { VOTE_REQUEST, type Flight, type MessageLook, type SteadyFlow } from '../lanes/traffic.ts'
import { isMap } from '../map/layout.ts'
import { areLinked } from '../topology/labels.ts'
import { describeMessage, messageText, messageTone } from './labels.ts'
import { HALF_WIDTHS, nodeOf, routeOf, type ElasticDrawing } from './routes.ts'

const CHECK_PERIOD_MS = 1_600
const UNANSWERED_CALL: MessageLook = { text: 'allô\u202F?', tone: 'vote', hollow: true }
/** The other messages are only in the detailed view. */
const SLIDE_LOOKS: Readonly<Record<string, MessageLook>> = {
  Request: { icon: 'user', hollow: true },
  Answer: { text: 'réponse' },
  PrimaryOp: { text: 'écriture' },
  Replicate: { text: 'copie' },
  RecoveryData: { text: 'copie' },
}

export function flightsOf(drawing: ElasticDrawing, messages: readonly MessageView[], at: number): Flight[] {
  return messages.flatMap(message => {
    const { from, to } = message
    const look = lookOf(drawing, message)
    const { status = 'up' } = nodeOf(drawing, from) ?? {}
    return look && status === 'up'
      ? { from, to, look, ...transitPoint(routeOf(drawing, from, to, HALF_WIDTHS.text), message, at) }
      : []
  })
}

/** A master checks the nodes of its cluster. The others call the master, or the voters, that they cannot reach. */
export function flowsOf(drawing: ElasticDrawing): SteadyFlow[] {
  const { layout, view } = drawing
  const { nodes, cluster, masters, links } = view
  const eligible = nodes.filter(node => node.eligible && !node.unborn)
  const running = eligible.filter(({ status }) => status === 'up')
  /** On the map, a call from the middle site would start on the cross of the cut. */
  const hasRoomToCall = (from: NodeView) => !(isMap(layout) && isMiddleSite(layout, from.site))
  const flowOf = (from: NodeView, to: NodeView, look: SteadyFlow['look'], lingerMs = 250): SteadyFlow => ({
    from: from.name,
    to: to.name,
    look,
    flow: {
      route: routeOf(drawing, from.name, to.name, HALF_WIDTHS[look === 'heartbeat' ? 'icon' : 'text']),
      periodMs: CHECK_PERIOD_MS,
      speed: 300,
      lingerMs,
    },
  })
  return running.flatMap(node => {
    if (node.mode === 'master') {
      // A deposed master knows nothing of the newest state.
      const known = masters.find(({ master }) => master === node.name) ?? cluster
      const members = nodes.filter(
        other => other !== node && other.status !== 'down' && known?.nodes.includes(other.name),
      )
      const peers = members.filter(other => other.eligible)
      return (peers.length > 0 ? peers : members).map(other => flowOf(node, other, 'heartbeat'))
    }
    // The eye must be on the election, once there is one.
    if (node.electionTimer || node.term > (cluster?.term ?? 0)) return []
    return eligible
      .filter(other => (node.master ? other.name === node.master : other.voter))
      .filter(other => (areLinked(links, node.site, other.site) ? other.status !== 'up' : hasRoomToCall(node)))
      .map(other => flowOf(node, other, UNANSWERED_CALL, 500))
  })
}

/** For how long the cluster has been counting on a lost site, in whole seconds as µs; 0 if it is not. */
export function waitedFor({ view, lostSites }: ElasticDrawing, site: string, at: number): number {
  if (!lostSites.includes(site) || view.nodes.some(({ electionTimer }) => electionTimer)) return 0
  // An election ends the wait.
  const term = Math.max(...view.nodes.map(node => node.term))
  const awaited = view.nodes.filter(
    node => node.site === site && node.term === term && view.cluster?.nodes.includes(node.name),
  )
  return Math.floor(Math.max(0, ...awaited.map(({ stoppedAt }) => at - stoppedAt)) / SECOND) * SECOND
}

function lookOf(drawing: ElasticDrawing, message: MessageView): Flight['look'] | undefined {
  const [from, to] = [nodeOf(drawing, message.from), nodeOf(drawing, message.to)]
  if (message.type === 'StartJoin' && to?.voter) return VOTE_REQUEST
  // Every node joins a master, but only a voter's join to a candidate is a vote.
  if (message.type === 'Join' && from?.voter && to?.mode === 'candidate') return 'vote'
  if (message.promotes) return { text: from?.site === to?.site ? 'deviens primaire' : 'promu', tone: 'vote' }
  if (!drawing.detail) return SLIDE_LOOKS[message.type]
  const text = message.type === 'Join' ? 'rejoint' : messageText(message)
  return {
    text,
    tone: messageTone(message),
    hollow: message.doomed || message.refused,
    label: describeMessage(message),
  }
}
