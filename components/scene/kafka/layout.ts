/** Computes positions in the Kafka drawing, on the map or on a phone. The detailed view adds one row per client. */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { grid, type Box, type Point } from '../kit/layout.ts'
import type { LayoutMode, LayoutOptions } from '../kit/props.ts'
import type { LaneLayout } from '../lanes/layout.ts'
import type { BrokerLook } from './machine-layout.ts'
import { placeOnMap } from './map-layout.ts'
import { placeOnPhone } from './phone-layout.ts'

export interface KafkaLayout extends LaneLayout, BrokerLook {
  readonly mode: LayoutMode
  readonly siteNames: readonly string[]
  /** Of each machine and client. */
  readonly boxes: Readonly<Record<string, Box>>
  /** By site, around its brokers. */
  readonly cards: Readonly<Record<string, Box>>
  /** By site, the text beside its controllers, if there is room for it. */
  readonly captions: Readonly<Record<string, Box>>
  /** By site, the pod of its producers. */
  readonly shops: Readonly<Record<string, Point>>
  readonly hasShopsOnSites: boolean
  /** Where the clients are that run on no drawn site. */
  readonly outside: Point
  /** The row under the cards, along which records travel from a pod that stands on it. */
  readonly orderY: number
  readonly clientRows: readonly Box[]
  /** For the producers' results. */
  readonly producers: Box
}

const CLIENT_ROW_HEIGHT = 40

export function kafkaLayout(view: KafkaView, { mode, detail = false }: LayoutOptions): KafkaLayout {
  const siteNames = view.sites.filter(site => [...view.brokers, ...view.controllers].some(each => each.site === site))
  const options = { mode, detail, hasLogLabels: detail || view.partitions.length > 1 }
  const scene = mode === 'wide' ? placeOnMap(view, siteNames, options) : placeOnPhone(view, siteNames, options)
  const rowCount = detail ? view.clients.length : 0
  const clientArea = { x: 0, y: scene.height, width: scene.width, height: rowCount * CLIENT_ROW_HEIGHT }
  const clientRows = grid(clientArea, rowCount, 1)
  clientRows.forEach((box, i) => (scene.boxes[view.clients[i].name] = box))
  const producers = view.clients.filter(client => client.kind === 'producer')
  grid(scene.producers, producers.length, 1).forEach((box, i) => (scene.boxes[producers[i].name] = box))
  return { ...scene, height: scene.height + clientArea.height, mode, siteNames, clientRows }
}
