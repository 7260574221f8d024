/**
 * Places a cluster that has one broker on each of three sites. The brokers are upstairs, so that one outline holds the
 * ISR and the A–B link passes under it. The producer is downstairs, and the strip has a tally of the controllers.
 */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import {
  boxAround,
  centreOf,
  interiorOf,
  linkAll,
  NARROW_CANVAS,
  ROOF_OVERHANG,
  splitLeft,
  straightLink,
  withoutLabels,
  type Box,
} from '../kit/layout.ts'
import type { Lane } from '../lanes/layout.ts'
import { mapLayout, type MapLayout } from '../map/layout.ts'
import { GRID_BROKER, hasLongName } from './machine-layout.ts'

const MAX_CONTROLLERS = 3
const CONTROLLER = { size: 50, step: 52 }
/** Moves the brokers of A and B towards the middle, to leave the outer end of the ISR's outline to its label. */
const BROKER_SHIFT = 84

export function hasOneBrokerPerSite({ brokers, controllers, clients }: KafkaView, siteNames: readonly string[]) {
  const producers = clients.filter(({ kind }) => kind === 'producer')
  return (
    siteNames.length === 3 &&
    siteNames.every(name => brokers.filter(({ site }) => site === name).length === 1) &&
    controllers.length <= MAX_CONTROLLERS &&
    ![...brokers, ...controllers].some(hasLongName) &&
    producers.length === 1 &&
    siteNames.slice(0, 2).includes(producers[0].site)
  )
}

export function placeOnThreeSites(view: KafkaView, siteNames: readonly string[], mode: 'wide' | 'narrow') {
  const { controllerRow, ...map } = mode === 'wide' ? wideMap(siteNames) : narrowMap(siteNames)
  const columnOf = (site: string) => {
    const { x } = centreOf(map.sites[site])
    return x + (mode === 'wide' ? Math.sign(map.width / 2 - x) * BROKER_SHIFT : 0)
  }
  const boxes: Record<string, Box> = {}
  for (const { name, site } of view.brokers)
    boxes[name] = boxAround({ x: columnOf(site), y: map.rows.voters - 7 }, GRID_BROKER.width, GRID_BROKER.height)

  const { y } = centreOf(controllerRow)
  view.controllers
    .toSorted((a, b) => columnOf(a.site) - columnOf(b.site))
    .forEach(({ name }, i) => {
      boxes[name] = boxAround({ x: controllerRow.x + (i + 0.5) * CONTROLLER.step, y }, CONTROLLER.size)
    })
  const [, controllersCaption] = splitLeft({ ...controllerRow, y }, view.controllers.length * CONTROLLER.step + 12)

  const { site } = view.clients.find(({ kind }) => kind === 'producer')!
  return {
    ...map,
    boxes,
    controllersCaption,
    producerPod: { site, x: columnOf(site), y: map.rows.pods },
    producers: { ...map.result, height: map.rows.requests - map.result.y - 24 },
    brokerStyle: 'grid' as const,
  }
}

function wideMap(siteNames: readonly string[]): MapLayout & { controllerRow: Box } {
  const map = mapLayout(siteNames)
  const [command, controllerRow] = splitLeft(map.footer, map.sites[siteNames[1]].x)
  return { ...map, command: { ...command, width: command.width - 24 }, controllerRow }
}

/** The same middle column between narrower sites. The ISR's label needs a row above the brokers. */
function narrowMap([left, right, middle]: readonly string[]): MapLayout & { controllerRow: Box } {
  const { width, height } = NARROW_CANVAS
  const rows = { voters: 212, messages: 320, pods: 480, requests: 480 }
  const sites = {
    [left]: { x: 0, y: 0, width: 226, height: 574 },
    [middle]: { x: 290, y: 0, width: 180, height: 270 },
    [right]: { x: 534, y: 0, width: 226, height: 574 },
  }
  const order = [left, middle, right]
  const lanes: Record<string, Lane> = {}
  for (const site of order) {
    const box = sites[site]
    const walls = { left: box.x + ROOF_OVERHANG, right: box.x + box.width - ROOF_OVERHANG }
    const [y, entryX] = [site === middle ? rows.voters : rows.messages, site === left ? walls.right : walls.left]
    lanes[site] = { ...walls, y, entryX, above: interiorOf(box), below: interiorOf(box) }
  }
  const links = linkAll(order, (i, j) => {
    const y = j === i + 1 ? rows.voters : rows.messages
    return straightLink({ x: lanes[order[i]].right, y }, { x: lanes[order[j]].left, y })
  })
  const command = { x: 0, y: height - 120, width, height: 120 }
  return {
    width,
    height,
    rows,
    sites,
    lanes,
    links: withoutLabels(links),
    middle: sites[middle],
    result: { x: 226, y: 352, width: 308, height: 160 },
    controllerRow: { x: 0, y: 586, width, height: 84 },
    footer: command,
    command,
  }
}
