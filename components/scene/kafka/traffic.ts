/**
 * What moves in the Kafka drawing. Records are counted on screen, so each parcel is a simulated one. The steady flows
 * are those that add no record: the followers' fetches, the controllers' heartbeats, and the orders that fail.
 */
import type { BrokerView, KafkaView, MessageView } from '../../../sim/ui/kafka.ts'
import { SECOND } from '../../../sim/ui/numbers.ts'
import { lengthOf } from '../kit/layout.ts'
import { transitPoint } from '../kit/transit.ts'
import {
  entryOf,
  isBlocked,
  linkBetween,
  routeBetween,
  routeToObstacle,
  shorten,
  type Endpoint,
  type Network,
} from '../lanes/routes.ts'
import { VOTE_REQUEST, type Flight, type MessageLook, type SteadyFlow } from '../lanes/traffic.ts'
import { isSaturated } from '../topology/labels.ts'
import { currentRefusal } from './footer.ts'
import { isDown } from './labels.ts'
import { controllerCentre, placeLogs, recordWidth, type KafkaLayout } from './layout.ts'
import type { RecordColumn } from './records.ts'

export interface KafkaDrawing extends Network {
  readonly layout: KafkaLayout
  readonly cluster: KafkaView
  readonly columns: Readonly<Record<string, readonly RecordColumn[]>>
  readonly detail: boolean
}

const PERIOD_MS = 2_800
const LOCAL_TRIP_SECONDS = 2.5
const QUEUE_SPACING = 44
const MAX_QUEUE_LENGTH = 4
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
  const perSite = new Map(replicationsOf(drawing).map(each => [`${each.leader.name} ${each.follower.site}`, each]))
  return [...perSite.values()].flatMap(({ leader, follower, queued }) =>
    queued.map((record, rank) => {
      const start = logEndpoint(drawing, leader, record)
      const wholeLane = routeToObstacle(drawing.layout, entryOf(drawing.layout, leader.site), follower.site)
      const place = shorten(wholeLane, rank * QUEUE_SPACING).at(-1)!
      // It joins the queue while the leader sends the same record to a nearer follower.
      const nearCopy = messages.find(m => m.kind === 'copy' && Number(m.label) === record && !isQueued(drawing, m))
      const route = [start, { x: start.x, y: drawing.layout.lanes[leader.site].y }, place]
      const { x, y } = nearCopy ? transitPoint(route, nearCopy, at) : place
      return { from: leader.name, to: follower.name, x, y, look: { ...LOOKS.copy, tone: 'bad' as const } }
    }),
  )
}

export const flowsOf = (drawing: KafkaDrawing): SteadyFlow[] => [
  ...fetchFlows(drawing),
  ...heartbeatFlows(drawing),
  ...failingOrderFlows(drawing),
]

/** For how long Kafka has been waiting for a site's brokers, in whole seconds as µs; 0 if it is not. */
export function waitedFor(drawing: KafkaDrawing, site: string, at: number): number {
  const brokers = drawing.cluster.brokers.filter(broker => broker.site === site)
  const isAwaited = ({ name, replicas }: BrokerView) =>
    replicas.some(({ standing }) => standing === 'isr') ||
    drawing.cluster.clients.some(({ sent }) => sent.some(({ fate, sentTo }) => fate === 'waiting' && sentTo === name))
  const waits = drawing.lostSites.includes(site)
    ? brokers.filter(isAwaited).map(({ stoppedAt }) => at - stoppedAt)
    : replicationsOf(drawing).flatMap(({ follower, queued, lag }) =>
        follower.site === site && queued.length > 0 ? lag : [],
      )
  return Math.floor(Math.max(0, ...waits) / SECOND) * SECOND
}

/** None goes to a queue, where it would be counted as a record. */
function fetchFlows(drawing: KafkaDrawing): SteadyFlow[] {
  const flows = replicationsOf(drawing)
    .filter(({ queued }) => queued.length === 0)
    .map(({ leader, follower, isHeldBack }): SteadyFlow => {
      const route = isHeldBack
        ? routeToObstacle(drawing.layout, logEndpoint(drawing, leader), follower.site)
        : routeOf(drawing, leader.name, follower.name)
      return {
        from: leader.name,
        to: follower.name,
        look: { icon: 'arrows-clockwise', tone: isHeldBack ? 'bad' : 'quiet' },
        flow: {
          route,
          periodMs: PERIOD_MS,
          speed: leader.site === follower.site ? lengthOf(route) / LOCAL_TRIP_SECONDS : 300,
          lingerMs: isHeldBack ? 500 : 0,
        },
      }
    })
  // Two brokers may share several partitions.
  return [...new Map(flows.map(flow => [`${flow.from} ${flow.to}`, flow])).values()]
}

/** On a slide, only where the votes are the subject: when a site holds nothing but a controller. */
function heartbeatFlows(drawing: KafkaDrawing): SteadyFlow[] {
  const { controllers, brokers } = drawing.cluster
  if (!drawing.detail && controllers.every(({ site }) => brokers.some(broker => broker.site === site))) return []
  return controllers
    .filter(({ role, status }) => role === 'active' && status === 'up')
    .flatMap(({ name: from, cluster }) =>
      controllers
        .filter(other => other.cluster === cluster && other.name !== from && !isDown(other))
        .map(({ name: to }): SteadyFlow => ({
          from,
          to,
          look: 'heartbeat',
          flow: { route: routeOf(drawing, from, to), periodMs: PERIOD_MS, offsetMs: PERIOD_MS / 4, speed: 300 },
        })),
    )
}

/** Orders that a leader keeps refusing, or that go to a dead broker. */
function failingOrderFlows(drawing: KafkaDrawing): SteadyFlow[] {
  const { clients, partitions, brokers } = drawing.cluster
  return clients.flatMap((client): SteadyFlow[] => {
    const refusing = partitions.find(({ name }) => name === currentRefusal(partitions, client)?.partition)
    const silent = brokers.find(
      broker => isDown(broker) && client.sent.some(({ fate, sentTo }) => fate === 'waiting' && sentTo === broker.name),
    )
    const to = silent?.name ?? refusing?.leader
    if (!to || drawing.lostSites.includes(client.site)) return []
    const flow = { route: routeOf(drawing, client.name, to), periodMs: 0.75 * PERIOD_MS, lingerMs: 1_200 }
    // With a new leader, they are only late.
    const isWaiting = silent && partitions.every(({ led }) => led)
    return [
      { from: client.name, to, look: isWaiting ? { icon: 'hourglass-medium', tone: 'warning' } : 'failing', flow },
    ]
  })
}

/** Each running follower of each running leader. A deposed leader may still believe that it leads, in an older epoch. */
function replicationsOf(drawing: KafkaDrawing) {
  const replicas = drawing.cluster.brokers
    .filter(({ status }) => status === 'up')
    .flatMap(broker => broker.replicas.map(replica => ({ ...replica, broker })))
  return replicas.flatMap(({ role, partition, epoch, broker: follower, end, lag }) => {
    const source = replicas.find(other => other.partition === partition && other.role === 'leader' && other.epoch === epoch)
    if (!source || role === 'leader') return []
    const isHeldBack = holdsBack(drawing, source.broker.site, follower.site)
    const missing = isHeldBack && end < source.end ? source.cells.slice(end - source.end) : []
    const queued = missing.slice(0, MAX_QUEUE_LENGTH).map(({ number }) => number)
    return { leader: source.broker, follower, lag, isHeldBack, queued }
  })
}

function holdsBack({ links }: KafkaDrawing, from: string, to: string): boolean {
  const link = linkBetween(links, from, to)
  return link !== undefined && (isSaturated(link) || isBlocked(links, from, to))
}

/** A transfer that began on a saturated link stays slow after its repair. */
const isQueued = (drawing: KafkaDrawing, { kind, from, to, sentAt, arrivesAt }: MessageView) =>
  kind === 'copy' &&
  (arrivesAt - sentAt > SECOND || holdsBack(drawing, machineOf(drawing, from)!.site, machineOf(drawing, to)!.site))

const machineOf = ({ cluster }: KafkaDrawing, name: string) =>
  [...cluster.brokers, ...cluster.controllers].find(machine => machine.name === name)

/** A record stays on its sender's side of a saturated link until it has arrived. */
function routeOf(drawing: KafkaDrawing, from: string, to: string, record?: number) {
  const [start, end] = [endpointOf(drawing, from, to, record), endpointOf(drawing, to, from, record)]
  return record && holdsBack(drawing, start.site, end.site)
    ? routeToObstacle(drawing.layout, start, end.site)
    : routeBetween(drawing, start, end)
}

/** A client outside the sites comes straight into the site of its `peer`. */
function endpointOf(drawing: KafkaDrawing, name: string, peer: string, record?: number): Endpoint {
  const { layout, cluster, lostSites } = drawing
  const machine = machineOf(drawing, name)
  if (!machine) {
    const { site } = cluster.clients.find(client => client.name === name)!
    return entryOf(layout, site in layout.lanes ? site : machineOf(drawing, peer)!.site)
  }
  const entry = entryOf(layout, machine.site)
  if (!('replicas' in machine)) return { ...entry, x: controllerCentre(layout.boxes[name]).x }
  if (!lostSites.includes(machine.site)) return logEndpoint(drawing, machine, record)
  // Short of the clock, in the middle of the lane.
  const { left, right } = layout.lanes[machine.site]
  return { ...entry, x: entry.x + 0.4 * ((left + right) / 2 - entry.x) }
}

/** The place of a record in a broker's log, or the next free one. Beside the log if a label is in the way. */
function logEndpoint(
  { layout, columns }: KafkaDrawing,
  { name, site, replicas }: BrokerView,
  record?: number,
): Endpoint {
  const box = layout.boxes[name]
  const log = placeLogs(box, replicas.length, layout)
  const y = box.y + log.y
  if (log.isUnderName || layout.hasLogLabels) return { site, x: box.x + log.x + log.width + 22, y }
  const [records] = Object.values(columns)
  const index = records.findIndex(({ number }) => number === record)
  const width = recordWidth(log.width, records.length)
  return { site, x: box.x + log.x + (index < 0 ? records.length * width + 22 : (index + 0.5) * width), y }
}
