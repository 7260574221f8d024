/** The ways that records take now: from each producer to the broker that it calls, and from a leader to its copies. */
import type { Tone } from '../../../core/drawing/tones.ts'
import type { ClientView, KafkaView } from '../../../sim/ui/kafka.ts'
import type { Point } from '../kit/layout.ts'
import { isBlocked, isSlowed, linkBetween } from '../topology/labels.ts'
import { awaitedDeadBroker } from './footer.ts'
import { isDown } from './labels.ts'
import { copyPath, orderPath, type KafkaDrawing } from './routes.ts'
import { remoteReplicationsOf } from './traffic.ts'

export interface KafkaArrow {
  readonly kind: 'order' | 'copy'
  readonly points: readonly Point[]
  readonly tone: Tone
  readonly dashed: boolean
  /** It ends at a cut that no drawn link shows. */
  readonly isCut?: boolean
}

export const arrowsOf = (drawing: KafkaDrawing): KafkaArrow[] => [...copyArrows(drawing), ...orderArrows(drawing)]

const copyArrows = (drawing: KafkaDrawing) =>
  remoteReplicationsOf(drawing).map(({ leader, follower, isHeldBack }): KafkaArrow => {
    const link = linkBetween(drawing.links, leader.site, follower.site)
    const points = copyPath(drawing, leader.site, follower.site)
    return { kind: 'copy', points, tone: isHeldBack ? 'bad' : 'good', dashed: !!link && isSlowed(link) }
  })

function orderArrows(drawing: KafkaDrawing): KafkaArrow[] {
  const { cluster, links, lostSites } = drawing
  return cluster.clients
    .filter(({ kind }) => kind === 'producer')
    .flatMap(client =>
      brokersCalledBy(cluster, client).map(broker => {
        const isCut = isBlocked(links, client.site, broker.site)
        const isStopped = isCut || isDown(broker)
        // Ink would not show on a lost site.
        const tone = isStopped ? 'bad' : lostSites.includes(client.site) ? 'quiet' : 'ink'
        return { kind: 'order', points: orderPath(drawing, client.site, broker), tone, dashed: isStopped, isCut }
      }),
    )
}

/**
 * A producer keeps waiting for a dead broker, even once another one leads. After a loss, its result no longer counts
 * what waits, so that wait is not drawn.
 */
function brokersCalledBy(cluster: KafkaView, client: ClientView) {
  const awaited = awaitedDeadBroker(cluster, client)
  if (awaited) return client.counts.lost > 0 ? [] : [awaited]
  const written = cluster.partitions.filter(({ name }) => client.sent.some(({ partition }) => partition === name))
  return cluster.brokers.filter(({ name }) => written.some(({ leader }) => leader === name))
}
