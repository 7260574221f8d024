/**
 * The wide layout of the Kubernetes, Elasticsearch and fleet scenes. A is left and B right, each with its voters
 * above a message lane, and its pods or copies between that lane and a request lane. The middle column has the third
 * site, the A–B link and the customers. A strip runs below. A cluster that needs more room gets a larger canvas.
 */
import {
  bothWays,
  CANVAS,
  interiorOf,
  ROOF_OVERHANG,
  straightLink,
  type Box,
  type LinkPlace,
  type Point,
  type SceneLayout,
} from '../kit/layout.ts'
import { LANE_HEIGHT, type Lane, type LaneLayout } from '../lanes/layout.ts'

export interface MapLayout extends LaneLayout {
  /** The y of each row's middle. On a taller floor, `voters` is its first row and `pods` its last. */
  readonly rows: Readonly<Record<'voters' | 'messages' | 'pods' | 'requests', number>>
  /** Between the walls of A and B, above their link: the third site's place, which stays empty without one. */
  readonly middle: Box
}

/** The room that a cluster needs inside its sites, and for the strip. The map never gives less than `MAP_ROOM`. */
export type MapRoom = Record<keyof typeof MAP_ROOM, number>

/** What fills `CANVAS`. */
export const MAP_ROOM = { sideWidth: 390, middleWidth: 140, upperHeight: 142, lowerHeight: 122, stripHeight: 80 }
/** Of a voter or a pod, unless there are too many for it. */
export const MAP_RADIUS = 42

const EMPTY_INTERIOR = interiorOf({ x: 0, y: 0, width: 0, height: 0 })
const SITE_GAP = 64
/** Leaves room for a crown or a label between the roof and a voter. */
const VOTER_Y = 150
const RESULT_WIDTH = 308
/** Enough for five sites. With more, links share their rows. */
const MAX_LINK_ROWS = 5

export const isMap = (layout: SceneLayout): layout is MapLayout => 'middle' in layout

/** The first site is left, the second right, and any others share the middle column. */
export function mapLayout([left, right, ...others]: readonly string[], needed: Partial<MapRoom> = {}): MapLayout {
  const roomOf = (part: keyof MapRoom) => Math.max(MAP_ROOM[part], needed[part] ?? 0)
  const sideWidth = roomOf('sideWidth') + 2 * EMPTY_INTERIOR.x
  const middleWidth = roomOf('middleWidth') + 2 * EMPTY_INTERIOR.x
  const columnX = (i: number) => sideWidth + SITE_GAP + i * (middleWidth + SITE_GAP)
  const rightX = columnX(Math.max(1, others.length))
  const width = Math.max(CANVAS.width, rightX + sideWidth)

  const order = [left, ...others, right].filter(site => site !== undefined)
  const pairs = order.flatMap((from, i) => order.slice(i + 1).map((to, skipped) => ({ from, to, skipped })))
  const isMainLink = ({ from, to }: { from: string; to: string }) => from === left && to === right
  const passingPairs = pairs.filter(pair => pair.skipped > 0 && !isMainLink(pair))

  const upperBottom = EMPTY_INTERIOR.y + roomOf('upperHeight')
  const linkRowY = (row: number) => upperBottom + (row + 0.5) * LANE_HEIGHT
  const messages = linkRowY(Math.min(MAX_LINK_ROWS, passingPairs.length))
  const lowerTop = messages + LANE_HEIGHT / 2
  const lowerBottom = lowerTop + roomOf('lowerHeight')
  const rows = { voters: VOTER_Y, messages, pods: lowerBottom - 50, requests: lowerBottom + LANE_HEIGHT / 2 }
  const ground = lowerBottom + LANE_HEIGHT + 6

  const sites: Record<string, Box> = {}
  const lanes: Record<string, Lane> = {}
  for (const site of order) {
    const isSide = !others.includes(site)
    const box = isSide
      ? { x: site === left ? 0 : rightX, y: 0, width: sideWidth, height: ground }
      : { x: columnX(others.indexOf(site)), y: 0, width: middleWidth, height: upperBottom - 8 }
    const interior = interiorOf(box)
    const walls = { left: box.x + ROOF_OVERHANG, right: box.x + box.width - ROOF_OVERHANG }
    sites[site] = box
    lanes[site] = {
      ...walls,
      y: isSide ? messages : VOTER_Y,
      entryX: site === left ? walls.right : walls.left,
      above: isSide ? { ...interior, height: roomOf('upperHeight') } : interior,
      below: { ...interior, y: lowerTop, height: isSide ? roomOf('lowerHeight') : 0 },
    }
  }

  function placeLink(pair: (typeof pairs)[number]): LinkPlace {
    const [fromX, toX] = [lanes[pair.from].right, lanes[pair.to].left]
    if (isMainLink(pair)) {
      const link = straightLink({ x: fromX, y: messages }, { x: toX, y: messages })
      // A third site takes the label's place.
      return others.length > 0 ? { ...link, label: undefined } : link
    }
    if (pair.skipped === 0) return straightLink({ x: fromX, y: VOTER_Y }, { x: toX, y: VOTER_Y })
    const y = linkRowY(passingPairs.indexOf(pair) % MAX_LINK_ROWS)
    /** From a site to the link's row: down from the floor of a middle site, or straight from a wall. */
    const endOf = (site: string, wallX: number, inwards: number): Point[] => {
      const isMiddle = others.includes(site)
      const x = isMiddle ? wallX + inwards * 40 : wallX
      return [
        { x, y: isMiddle ? sites[site].height : y },
        { x, y },
      ]
    }
    const [start, end] = [endOf(pair.from, fromX, -1), endOf(pair.to, toX, 1)]
    return {
      ...straightLink(start[1], end[1]),
      points: [...start, ...end.toReversed()],
      label: undefined,
    }
  }

  const links: Record<string, LinkPlace> = {}
  for (const pair of pairs) Object.assign(links, bothWays(pair.from, pair.to, placeLink(pair)))

  const strip = { x: 0, y: ground + 20, width, height: roomOf('stripHeight') }
  const resultTop = lowerBottom - MAP_ROOM.lowerHeight + 16
  return {
    width,
    height: strip.y + strip.height,
    sites,
    links,
    lanes,
    rows,
    middle: { x: sideWidth, y: 0, width: rightX - sideWidth, height: upperBottom - 8 },
    result: { x: (width - RESULT_WIDTH) / 2, y: resultTop, width: RESULT_WIDTH, height: ground - resultTop },
    footer: strip,
    command: strip,
  }
}

/** From the end of the row of faces, along the request lane, then up to `to`. */
export function customerRoute({ result, rows }: MapLayout, to: Point): Point[] {
  const clearance = 16
  const x = to.x < result.x ? result.x - clearance : result.x + result.width + clearance
  return [{ x, y: rows.requests }, { x: to.x, y: rows.requests }, to]
}
