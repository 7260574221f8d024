/** With one broker per site, arrows show where records go: from the producer to the leader, then to each copy. */
import type { Tone } from '../../../core/drawing/tones.ts'
import type { Point } from '../kit/layout.ts'
import { shorten } from '../lanes/routes.ts'
import { isMap, MAP_RADIUS } from '../map/layout.ts'
import { awaitedDeadBroker, currentRefusal } from './footer.ts'
import { holdsBack, replicationRoute, routeOf, type KafkaDrawing } from './routes.ts'
import { remoteReplicationsOf } from './traffic.ts'

/** Between the producer's arrow and that of the copies, which share the A–B link in opposite directions. */
const PARALLEL_GAP = { x: 36, y: 22 }
/** Keeps an arrow's head off the ISR's outline. */
const HEAD_GAP = 7

export function arrowsOf(drawing: KafkaDrawing): { points: Point[]; tone: Tone }[] {
  if (drawing.layout.brokerStyle !== 'grid') return []
  const copies = remoteReplicationsOf(drawing)
    .filter(({ isHeldBack }) => !isHeldBack)
    .map(({ leader, follower }) => replicationRoute(drawing, leader, follower))
  const arrowOf = (route: Point[], tone: Tone) => ({ points: shorten(route, HEAD_GAP), tone })
  // Each has the colour of its parcels.
  return [
    ...producerArrows(drawing).map(route => arrowOf(route, 'ink')),
    ...copies.map(route => arrowOf(route, 'good')),
  ]
}

/** None while the orders do not reach a leader that accepts them. */
function producerArrows(drawing: KafkaDrawing): Point[][] {
  const { cluster, layout } = drawing
  const [partition] = cluster.partitions
  const producer = cluster.clients.find(({ kind }) => kind === 'producer')!
  const leader = cluster.brokers.find(({ name }) => partition?.led && name === partition.leader)
  if (!leader || !isMap(layout) || holdsBack(drawing, producer.site, leader.site)) return []
  if (awaitedDeadBroker(cluster, producer) || currentRefusal(cluster.partitions, producer)) return []
  const [pod, ...rest] = routeOf(drawing, producer.name, leader.name)
  const [start, end] = [{ x: pod.x, y: pod.y - MAP_RADIUS }, rest.at(-1)!]
  if (leader.site === producer.site || end.y === layout.rows.voters) return [[start, ...rest]]
  const [x, y] = [end.x + Math.sign(end.x - pod.x) * PARALLEL_GAP.x, layout.rows.messages + PARALLEL_GAP.y]
  return [[start, { x: pod.x, y }, { x, y }, { x, y: end.y }]]
}
