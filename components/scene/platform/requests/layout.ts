/**
 * Fixed places on each site, on the map or on a phone. The pods stand in their workers' frame, on the row of the A–B
 * link, so that a request goes straight. The database is under that frame, and the VIP under the Service. The two
 * grids for copies put the database above the pods instead.
 */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import {
  boxAround,
  linkAll,
  PORTRAIT_WIDTH,
  ROOF_OVERHANG,
  straightLink,
  withoutLabels,
  type Box,
  type LinkPlace,
  type Point,
  type SceneLayout,
} from '../../kit/layout.ts'
import type { LayoutMode } from '../../kit/props.ts'
import { MAP_ROOM, mapLayout } from '../../map/layout.ts'
import { siteContentsOf } from '../contents.ts'
import { shownPodsOf, type Parts } from './parts.ts'

export interface SitePlaces {
  /** 1 if the middle of the canvas is to its right, -1 if to its left, 0 on the third site. */
  readonly inwards: number
  /** For the control planes and the stretched storage. */
  readonly votes: Box
  readonly workers: Box
  /** Rows of squares. The third site has one row for both. */
  readonly pods: Box
  readonly databases: Box
  /** The Service or, where architectures are compared, the load balancer. */
  readonly service: Box
  /** The customers' VIP or DNS name, and where their line leaves the faces. */
  readonly address: Point
  readonly customers: Point
  /** The corners of the line from the database to the links, which passes between the Service and the address. */
  readonly writeLane: readonly [Point, Point]
}

export interface RequestLayout extends SceneLayout {
  readonly grid: typeof WIDE
  readonly places: Readonly<Record<string, SitePlaces>>
}

/** Site A's columns and rows, which B mirrors. `status` is also the row of the links to the third site. */
const WIDE = {
  /** The voters and the workers' frames. */
  hasMachines: true,
  textSize: 26,
  noteSize: 24,
  podRadius: 40,
  databaseRadius: 35,
  /** The most that a row of pods may take. */
  rowWidth: 132,
  workers: { x: 108, y: 82, width: 160, height: 240 },
  columns: { customers: 438, service: 336, turn: 410 },
  rows: { name: 106, status: 150, votes: 180, pods: 240, label: 300, databases: 398, address: 398, customers: 398 },
  service: { y: 240, width: 112, height: 42, writesFrom: { x: 310, y: 304 } },
  /** Every site has one, so it stands clear of the requests' row. */
  loadBalancer: { y: 318, width: 124, height: 68, writesFrom: { x: 250, y: 364 } },
  /** `votersY` is for when pods take the voters' place. */
  third: { roleY: 87, votersY: 93, podRadius: 27, labelY: 192 },
}

/** The databases take the voters' row, so that their copies go straight to the links and cross no request. */
const COPIES: typeof WIDE = {
  ...WIDE,
  hasMachines: false,
  workers: { x: 14, y: 265, width: 220, height: 80 },
  columns: { ...WIDE.columns, service: 316 },
  rows: { ...WIDE.rows, databases: 150, pods: 305, label: 364 },
  service: { ...WIDE.service, writesFrom: { x: 309, y: 150 } },
  third: { ...WIDE.third, podRadius: 35, labelY: 87 },
}

const UPRIGHT: typeof WIDE = {
  hasMachines: true,
  textSize: 20,
  noteSize: 20,
  podRadius: 28,
  databaseRadius: 24,
  rowWidth: 92,
  workers: { x: 12, y: 104, width: 102, height: 176 },
  columns: { customers: 170, service: 170, turn: 222 },
  rows: { name: 126, status: 166, votes: 168, pods: 222, label: 263, databases: 330, address: 352, customers: 416 },
  service: { y: 222, width: 88, height: 32, writesFrom: { x: 150, y: 268 } },
  loadBalancer: { y: 282, width: 96, height: 52, writesFrom: { x: 102, y: 322 } },
  third: { roleY: 104, votersY: 92, podRadius: 24, labelY: 130 },
}

const UPRIGHT_COPIES: typeof WIDE = {
  ...UPRIGHT,
  hasMachines: false,
  workers: { ...UPRIGHT.workers, y: 242, height: 56 },
  columns: { customers: 164, service: 164, turn: 213 },
  rows: { ...UPRIGHT.rows, databases: 166, pods: 270, label: 310 },
  service: { ...UPRIGHT.service, writesFrom: { x: 150, y: 166 } },
}

/** With two rows of choices, a phone of 390 × 664 has room for a height of 553. */
export const PHONE = {
  site: { width: 232, height: 386 },
  thirdSite: { width: 100, height: 198 },
  votes: { x: 115, y: 64, width: 108, height: 86 },
  note: { x: 300, y: 310 },
  result: { x: 0, y: 396, width: PORTRAIT_WIDTH, height: 86 },
  clock: { x: 116, y: 494 },
  footer: { x: 0, y: 513, width: PORTRAIT_WIDTH, height: 40 },
}

/** On the map, the cell of a site's only voter, and the margin before it. */
const LONE_VOTER = { x: 16, size: 84 }
/** Where a site has several voters, they take two rows of these cells. */
const VOTER_CELL = 64
const THIRD_VOTERS_HEIGHT = 62
const MIN_LINK_HIT = 56

/** A phone has one form for both of its modes. */
export function requestLayoutOf(view: PlatformView, mode: LayoutMode, parts: Parts): RequestLayout {
  const { scene, grid, votes, shift } = mode === 'wide' ? wideLayout(view, parts) : uprightLayout(view, parts)
  const { columns, rows, third } = grid

  function sidePlaces(site: string, inwards: number): SitePlaces {
    const at = (x: number, y: number) => ({ x: inwards > 0 ? x + shift : scene.width - x - shift, y })
    const placed = (box: Box) => ({ ...box, ...at(inwards > 0 ? box.x : box.x + box.width, box.y) })
    const { y, width, height, writesFrom } = parts.comparison ? grid.loadBalancer : grid.service
    const x = grid.workers.x + grid.workers.width / 2
    const pods = shownPodsOf(view, parts, site)
    const databaseCount = pods.filter(pod => pod.workload === view.database).length
    const databases = rowAround({ x, y: rows.databases }, databaseCount, grid.databaseRadius, grid.rowWidth)
    return {
      inwards,
      votes: placed(votes),
      workers: placed(grid.workers),
      pods: placed(rowAround({ x, y: rows.pods }, pods.length - databaseCount, grid.podRadius, grid.rowWidth)),
      // The first stays in line with the pods, where the writes arrive.
      databases: placed({ ...databases, x: x - databases.height / 2 }),
      service: boxAround(at(columns.service, y), width, height),
      address: at(columns.service, rows.address),
      customers: at(columns.customers, rows.customers),
      writeLane: [at(writesFrom.x, writesFrom.y), at(columns.turn, writesFrom.y)],
    }
  }

  /** Its pods take the row of its links, which both sides reach, and send its voters up. */
  function thirdPlaces(site: string): SitePlaces {
    const centre = { x: scene.width / 2, y: rows.status }
    const width = scene.sites[site].width - 2 * ROOF_OVERHANG
    const { length } = shownPodsOf(view, parts, site)
    const row = rowAround(centre, length, third.podRadius, Math.min(width, grid.rowWidth))
    const votes =
      length > 0
        ? boxAround({ ...centre, y: third.votersY }, width, THIRD_VOTERS_HEIGHT)
        : boxAround(centre, width, 2.2 * grid.podRadius)
    const entrance = { service: row, address: centre, customers: { ...centre, y: rows.customers } }
    return { inwards: 0, votes, workers: row, pods: row, databases: row, writeLane: [centre, centre], ...entrance }
  }

  const places = view.sites.map(({ name }, i) => [name, i < 2 ? sidePlaces(name, 1 - 2 * i) : thirdPlaces(name)])
  // A cross says enough, and a label would touch the third site's contents.
  return { ...scene, links: withoutLabels(scene.links), grid, places: Object.fromEntries(places) }
}

/** An empty row keeps the room of one pod. */
function rowAround(centre: Point, count: number, radius: number, maxWidth: number): Box {
  const size = Math.min(2 * radius, maxWidth / count)
  return boxAround(centre, Math.max(1, count) * size, size)
}

/** `shift` is the room that more voters take, between the outer wall and the workers. */
function wideLayout(view: PlatformView, { isAboutCopies }: Parts) {
  const names = view.sites.map(({ name }) => name)
  const [onA, onB = 0, onThird = 0] = names.map(site => (isAboutCopies ? 0 : mostVotersOn(view, site)))
  const most = Math.max(onA, onB)
  const width = most > 1 ? VOTER_CELL * Math.ceil(most / 2) : LONE_VOTER.size
  const shift = Math.max(0, width - LONE_VOTER.size)
  const map = mapLayout(names, { sideWidth: MAP_ROOM.sideWidth + shift, middleWidth: onThird * VOTER_CELL })
  const centre = { x: LONE_VOTER.x + (LONE_VOTER.size - shift) / 2, y: WIDE.rows.status }
  const scene = { ...map, rows: { ...map.rows, requests: WIDE.rows.customers } }
  const votes = boxAround(centre, LONE_VOTER.size + shift, 2 * VOTER_CELL)
  return { scene, grid: isAboutCopies ? COPIES : WIDE, votes, shift }
}

/** With those that the hypervisor may restart there, so that the map keeps its size. */
function mostVotersOn(view: PlatformView, site: string): number {
  const { controlPlanes, storage } = siteContentsOf(view, site)
  const hasDisks = view.stretchedStorage?.sites.includes(site) ?? false
  return controlPlanes.length + Number(hasDisks) + Number(storage.some(({ kind }) => kind === 'witness'))
}

function uprightLayout({ sites }: PlatformView, { isAboutCopies }: Parts) {
  const { site, thirdSite, votes, result, footer } = PHONE
  const width = PORTRAIT_WIDTH
  const boxes = [
    { ...site, x: 0, y: 0 },
    { ...site, x: width - site.width, y: 0 },
    { ...thirdSite, x: (width - thirdSite.width) / 2, y: 0 },
  ]
  const names = sites.map(({ name }) => name)
  const scene: SceneLayout = {
    width,
    height: footer.y + footer.height,
    sites: Object.fromEntries(names.map((name, index) => [name, boxes[index]])),
    links: linkAll(names, (a, b) => linkBetween(boxes[a], boxes[b], UPRIGHT.rows[b < 2 ? 'pods' : 'status'])),
    result,
    footer,
    command: footer,
  }
  return { scene, grid: isAboutCopies ? UPRIGHT_COPIES : UPRIGHT, votes, shift: 0 }
}

function linkBetween(a: Box, b: Box, y: number): LinkPlace {
  const wallOf = (box: Box, other: Box) => box.x + (box.x < other.x ? box.width - ROOF_OVERHANG : ROOF_OVERHANG)
  const [from, to] = [wallOf(a, b), wallOf(b, a)]
  const link = straightLink({ x: from, y }, { x: to, y })
  return { ...link, hit: boxAround(link.middle, Math.max(MIN_LINK_HIT, Math.abs(to - from)), MIN_LINK_HIT) }
}
