/**
 * What moves in the Kafka drawing. Records are counted on screen, so the steady flows are those that add no record: the
 * followers' fetches, the controllers' heartbeats, and the orders that fail.
 */
import type { BrokerView, KafkaView, MessageView } from '../../../sim/ui/kafka.ts'
import { tripMsOf } from '../kit/flow.ts'
import { SECOND } from '../../../sim/ui/numbers.ts'
import { transitPoint } from '../kit/transit.ts'
import { shorten } from '../lanes/routes.ts'
import { VOTE_REQUEST, type Flight, type MessageLook, type SteadyFlow } from '../lanes/traffic.ts'
import { lengthOf } from '../kit/layout.ts'
import { awaitedDeadBroker, currentRefusal } from './footer.ts'
import { isDown } from './labels.ts'
import { holdsBack, machineOf, replicationRoute, routeOf, type KafkaDrawing } from './routes.ts'

const PERIOD_MS = 2_800
const FETCH_TRIP_SECONDS = 2.5
const QUEUE_SPACING = 44
const MAX_QUEUE_LENGTH = 4
const FETCH: MessageLook = { text: 'copie', tone: 'good', hollow: true }
const LOOKS: Readonly<Record<MessageView['kind'], MessageLook>> = {
  produce: { icon: 'package' },
  copy: { icon: 'package', hollow: true },
  read: { icon: 'package', tone: 'quiet' },
  ack: { icon: 'smiley', hollow: true, tone: 'good' },
  error: { icon: 'smiley-sad', hollow: true, tone: 'bad' },
  control: { text: 'ISR\u202F?', tone: 'vote' },
}

export function flightsOf(drawing: KafkaDrawing, { messages, voteMessages }: KafkaView, at: number): Flight[] {
  const isUp = (name: string) => (machineOf(drawing, name)?.status ?? 'up') === 'up'
  const isMirror = (name: string) =>
    drawing.cluster.clients.some(client => client.name === name && client.kind === 'mirror')
  const records = messages
    .filter(({ kind, to }) => drawing.detail || isMirror(to) || (kind !== 'read' && kind !== 'control'))
    .filter(message => !isQueued(drawing, message))
    .map(message => ({ ...message, look: LOOKS[message.kind], record: Number(message.label) }))
  const votes = voteMessages
    .filter(({ to }) => isUp(to))
    .map(message => ({
      ...message,
      look: message.kind === 'vote' ? ('vote' as const) : VOTE_REQUEST,
      record: undefined,
    }))
  return [...records, ...votes]
    .filter(({ from }) => isUp(from))
    .map(({ from, to, look, record, ...times }) => ({
      from,
      to,
      look,
      ...transitPoint(routeOf(drawing, from, to, record), times, at),
    }))
}

/** The records that a saturated or cut link holds back, lined up on their leader's side. */
export function queuedCopiesOf(drawing: KafkaDrawing, { messages }: KafkaView, at: number): Flight[] {
  return remoteReplicationsOf(drawing).flatMap(({ leader, follower, queued }) =>
    queued.map((record, rank) => {
      const route = shorten(replicationRoute(drawing, leader.site, follower.site), rank * QUEUE_SPACING)
      // It joins the queue while the leader sends the same record to a nearer follower.
      const nearCopy = messages.find(m => m.kind === 'copy' && Number(m.label) === record && !isQueued(drawing, m))
      const { x, y } = nearCopy ? transitPoint(route, nearCopy, at) : route.at(-1)!
      return { from: leader.name, to: follower.name, x, y, look: { ...LOOKS.copy, tone: 'bad' as const } }
    }),
  )
}

/** An order that was sent to a dead broker waits at its card, even once another broker leads. */
export function unansweredOrdersOf(drawing: KafkaDrawing, { messages }: KafkaView): Flight[] {
  const { cluster, lostSites } = drawing
  return clientsWithoutLoss(cluster).flatMap(client => {
    const to = awaitedDeadBroker(cluster, client)?.name
    if (!to || lostSites.includes(client.site) || messages.some(({ from }) => from === client.name)) return []
    const { x, y } = routeOf(drawing, client.name, to).at(-1)!
    return { from: client.name, to, x, y, look: LOOKS.produce }
  })
}

/** Once a client has lost records, its result no longer counts those that wait, so they are not drawn. */
const clientsWithoutLoss = ({ clients }: KafkaView) => clients.filter(({ counts }) => counts.lost === 0)

export const flowsOf = (drawing: KafkaDrawing): SteadyFlow[] => [
  ...fetchFlows(drawing),
  ...(drawing.detail ? heartbeatFlows(drawing) : []),
  ...failingOrderFlows(drawing),
]

/** For how long Kafka has been waiting for a lost site's brokers, in whole seconds as µs; 0 if it is not. */
export function waitedFor({ cluster, lostSites }: KafkaDrawing, site: string, at: number): number {
  if (!lostSites.includes(site)) return 0
  const isAwaited = ({ name, replicas }: BrokerView) =>
    replicas.some(({ standing }) => standing === 'isr') ||
    clientsWithoutLoss(cluster).some(({ sent }) => sent.some(m => m.fate === 'waiting' && m.sentTo === name))
  const awaited = cluster.brokers.filter(broker => broker.site === site && isAwaited(broker))
  return Math.floor(Math.max(0, ...awaited.map(({ stoppedAt }) => at - stoppedAt)) / SECOND) * SECOND
}

/** One per leader and other site. None goes to a queue, where it would be counted as a record. */
function fetchFlows(drawing: KafkaDrawing): SteadyFlow[] {
  return remoteReplicationsOf(drawing)
    .filter(({ queued }) => queued.length === 0)
    .map(({ leader, follower, isHeldBack }) => {
      const route = shorten(replicationRoute(drawing, leader.site, follower.site), isHeldBack ? QUEUE_SPACING / 2 : 0)
      return {
        from: leader.name,
        to: follower.name,
        look: isHeldBack ? { ...FETCH, tone: 'bad' } : FETCH,
        flow: {
          route,
          periodMs: PERIOD_MS,
          speed: lengthOf(route) / FETCH_TRIP_SECONDS,
          lingerMs: isHeldBack ? 300 : 0,
        },
      }
    })
}

function heartbeatFlows(drawing: KafkaDrawing): SteadyFlow[] {
  const { controllers } = drawing.cluster
  return controllers
    .filter(({ role, status }) => role === 'active' && status === 'up')
    .flatMap(({ name: from, cluster, term }) =>
      controllers
        .filter(other => other.cluster === cluster && other.name !== from && other.term <= term && !isDown(other))
        .map(({ name: to }): SteadyFlow => ({
          from,
          to,
          look: 'heartbeat',
          flow: { route: routeOf(drawing, from, to), periodMs: PERIOD_MS, offsetMs: PERIOD_MS / 4, speed: 300 },
        })),
    )
}

/** Orders that a leader keeps refusing. */
function failingOrderFlows(drawing: KafkaDrawing): SteadyFlow[] {
  const { clients, partitions } = drawing.cluster
  return clients.flatMap((client): SteadyFlow[] => {
    const refusing = partitions.find(({ name }) => name === currentRefusal(partitions, client)?.partition)
    const to = refusing?.leader
    if (!to || awaitedDeadBroker(drawing.cluster, client) || drawing.lostSites.includes(client.site)) return []
    const flow = { route: routeOf(drawing, client.name, to), periodMs: 0.75 * PERIOD_MS, lingerMs: 1_200 }
    // No more are on their way than the result counts as waiting.
    flow.periodMs = Math.max(flow.periodMs, (tripMsOf(flow) + flow.lingerMs) / Math.min(2, client.counts.waiting || 1))
    return [{ from: client.name, to, look: 'failing', flow }]
  })
}

/** One follower stands for those of its site. */
export function remoteReplicationsOf(drawing: KafkaDrawing) {
  const remote = replicationsOf(drawing).filter(({ leader, follower }) => leader.site !== follower.site)
  return [...new Map(remote.map(each => [`${each.leader.name} ${each.follower.site}`, each])).values()]
}

/** Each running follower of each running leader. A deposed leader may still lead, in an older epoch. */
function replicationsOf(drawing: KafkaDrawing) {
  const replicas = drawing.cluster.brokers
    .filter(({ status }) => status === 'up')
    .flatMap(broker => broker.replicas.map(replica => ({ ...replica, broker })))
  return replicas.flatMap(({ role, partition, epoch, broker: follower, end }) => {
    const source = replicas.find(
      other => other.partition === partition && other.role === 'leader' && other.epoch === epoch,
    )
    if (!source || role === 'leader') return []
    const isHeldBack = holdsBack(drawing, source.broker.site, follower.site)
    const missing = isHeldBack && end < source.end ? source.cells.slice(end - source.end) : []
    const queued = missing.slice(0, MAX_QUEUE_LENGTH).map(({ number }) => number)
    return { leader: source.broker, follower, isHeldBack, queued }
  })
}

/** A transfer that began on a saturated link stays slow after its repair. */
const isQueued = (drawing: KafkaDrawing, { kind, from, to, sentAt, arrivesAt }: MessageView) =>
  kind === 'copy' &&
  (arrivesAt - sentAt > SECOND || holdsBack(drawing, machineOf(drawing, from)!.site, machineOf(drawing, to)!.site))
