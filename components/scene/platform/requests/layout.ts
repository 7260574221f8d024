/** Fixed places for the voters, the Service, the pod and the database of each site: on the map, or on a phone. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import {
  boxAround,
  linkAll,
  PORTRAIT_WIDTH,
  ROOF_OVERHANG,
  splitLeft,
  withoutLabels,
  type Box,
  type LinkPlace,
  type Point,
  type SceneLayout,
} from '../../kit/layout.ts'
import type { LayoutMode } from '../../kit/props.ts'
import { MAP_RADIUS, MAP_ROOM, mapLayout } from '../../map/layout.ts'
import { siteContentsOf } from '../contents.ts'
import { podsOn, workloadsOf, type Parts, type Subject } from './parts.ts'

export interface SitePlaces {
  /** For the control planes and the stretched storage. */
  readonly votes: Box
  readonly service: Point
  readonly pod: Point
  readonly database: Point
  /** The customers' VIP or DNS name, and its health check. */
  readonly address: Point
  readonly check: Point
  /** The room for the pods that share one place. */
  readonly rowWidth: number
  /** Where messages change floors on their way to a link. */
  readonly turnX: number
}

export interface RequestLayout extends SceneLayout {
  /** A phone always has room for its voters. */
  readonly subject: Subject
  readonly radius: number
  readonly textSize: number
  /** Where architectures are compared, each site's load balancer is drawn in the place of its Service. */
  readonly serviceSize: Pick<Box, 'width' | 'height'>
  readonly places: Readonly<Record<string, SitePlaces>>
}

/**
 * From the outer edge of A or B. The database is straight above the pod, so that one frame can hold both, except where
 * architectures are compared: all their pods are then drawn, and need that room.
 */
const COLUMNS = {
  withVoters: { votes: 60, pod: 180, database: 180, service: 334, turn: 376 },
  withoutVoters: { votes: 58, pod: 124, database: 124, service: 316, turn: 376 },
  comparison: { votes: 84, pod: 84, database: 214, service: 292, turn: 376 },
}
/** The cell of a site's only voter. */
const LONE_VOTER_WIDTH = 2 * MAP_RADIUS + 8
/** Where a site has several voters, they take two rows of these cells, which clear the database's label. */
const VOTER_CELL = 64
const TWO_ROWS_Y = 162
/** The health check takes the place of its pod's label, a little above the customers' lane. */
const CHECK_RISE = 10

/** Site A's places, which B mirrors. With two rows of choices, a phone of 390 × 664 has room for a height of 550. */
export const UPRIGHT = {
  site: { width: 224, height: 376 },
  thirdSite: { width: 108, height: 256 },
  votes: { y: 88, height: 60 },
  /** Votes travel between the sites' names and their voters. */
  voteLaneY: 74,
  pod: { x: 60, y: 214 },
  database: { x: 168, y: 214 },
  /** From a pod's Ready badge, the workers' reports pass between the voters and the database. */
  report: { offset: 46, y: 162 },
  service: { x: 60, y: 320 },
  address: { x: 60, y: 378 },
  check: { x: 160, y: 356 },
  /** The end of the row of faces. */
  customers: { x: 150, y: 444 },
  note: { x: 300, y: 276 },
  clock: { x: 116, y: 398 },
  result: { x: 0, y: 422, width: PORTRAIT_WIDTH, height: 86 },
  footer: { x: 0, y: 510, width: PORTRAIT_WIDTH, height: 40 },
}

/** A phone has one form for both of its modes. */
export const requestLayoutOf = (view: PlatformView, mode: LayoutMode, parts: Parts): RequestLayout =>
  mode === 'wide' ? wideLayout(view, parts) : uprightLayout(view, parts)

function wideLayout(view: PlatformView, parts: Parts): RequestLayout {
  const { subject, comparison } = parts
  const names = view.sites.map(({ name }) => name)
  const [onA, onB = 0, onThird = 0] = names.map(site => mostVotersOn(view, site))
  const widthOf = (voters: number) => VOTER_CELL * Math.max(2, Math.ceil(voters / 2))
  const hasLargeVoters = Math.max(onA, onB) === 1
  const leastWidth = comparison ? widthOf(0) : LONE_VOTER_WIDTH
  const extraWidth = Math.max(onA, onB) > 1 ? widthOf(Math.max(onA, onB)) - leastWidth : 0
  const map = mapLayout(names, {
    sideWidth: MAP_ROOM.sideWidth + extraWidth,
    middleWidth: onThird > 1 ? (onThird + 1) * VOTER_CELL : 0,
  })
  const { rows } = map
  const columns = COLUMNS[comparison ? 'comparison' : subject === 'database' ? 'withoutVoters' : 'withVoters']

  function sidePlaces(index: number): SitePlaces {
    const mirrored = (x: number) => (index === 0 ? x : map.width - x)
    const at = (column: keyof typeof columns, y: number) => ({ x: mirrored(columns[column] + extraWidth), y })
    const hasTwoRows = [onA, onB][index] > 2
    const votesY = hasTwoRows ? TWO_ROWS_Y : rows.voters
    const votesCentre = { x: mirrored(columns.votes + extraWidth / 2), y: votesY }
    return {
      votes: boxAround(votesCentre, leastWidth + extraWidth, (hasTwoRows || hasLargeVoters ? 2 : 1) * VOTER_CELL),
      service: at('service', rows.pods),
      pod: at('pod', rows.pods),
      database: at('database', rows.voters),
      address: at('service', rows.requests),
      check: at('pod', rows.requests - CHECK_RISE),
      rowWidth: 3 * MAP_RADIUS,
      turnX: at('turn', 0).x,
    }
  }

  /** It has one floor, which its voters share with any pod that comes. */
  function thirdPlaces(site: string): SitePlaces {
    const { left, right } = map.lanes[site]
    const floor = boxAround({ x: map.width / 2, y: rows.voters }, right - left - 4, 2.2 * MAP_RADIUS)
    const hasPods = workloadsOf(view, parts).some(workload => podsOn(view, site, workload).length > 0)
    const voterShare = subject === 'database' ? 0 : onThird / (onThird + 1)
    const [votes, rest] = splitLeft(floor, floor.width * (hasPods ? voterShare : 1))
    const pod = { x: rest.x + rest.width / 2, y: rows.voters }
    return { votes, pod, database: pod, service: pod, address: pod, check: pod, rowWidth: rest.width, turnX: left }
  }

  return {
    ...map,
    // A cross says enough, and a label would touch the third site's contents.
    links: withoutLabels(map.links),
    subject,
    radius: MAP_RADIUS,
    textSize: 26,
    serviceSize: { width: 124, height: comparison ? 68 : 48 },
    places: Object.fromEntries(names.map((site, i) => [site, i < 2 ? sidePlaces(i) : thirdPlaces(site)])),
  }
}

/** With those that the hypervisor may restart there, so that the map keeps its size. */
function mostVotersOn(view: PlatformView, site: string): number {
  const { controlPlanes, storage } = siteContentsOf(view, site)
  const hasDisks = view.stretchedStorage?.sites.includes(site) ?? false
  return controlPlanes.length + Number(hasDisks) + Number(storage.some(({ kind }) => kind === 'witness'))
}

function uprightLayout({ sites }: PlatformView, { comparison }: Parts): RequestLayout {
  const { site, thirdSite, votes, result, footer } = UPRIGHT
  const width = PORTRAIT_WIDTH
  const boxes = [
    { ...site, x: 0, y: 0 },
    { ...site, x: width - site.width, y: 0 },
    { ...thirdSite, x: (width - thirdSite.width) / 2, y: 0 },
  ]

  function placesOf(index: number): SitePlaces {
    const onSite = ({ x, y }: Point) => ({ x: [x, width - x, width / 2][index], y })
    return {
      votes: { ...votes, x: boxes[index].x + 12, width: boxes[index].width - 24 },
      service: onSite(UPRIGHT.service),
      pod: onSite(UPRIGHT.pod),
      database: onSite(UPRIGHT.database),
      address: onSite(UPRIGHT.address),
      check: onSite(UPRIGHT.check),
      rowWidth: thirdSite.width - 2 * ROOF_OVERHANG,
      turnX: onSite(UPRIGHT.database).x,
    }
  }

  const names = sites.map(({ name }) => name)
  const links = linkAll(names, (a, b) => linkBetween(boxes[a], boxes[b], b < 2 ? UPRIGHT.service.y : votes.y))
  return {
    width,
    height: footer.y + footer.height,
    subject: 'voters',
    radius: 32,
    textSize: 20,
    serviceSize: { width: 96, height: comparison ? 52 : 36 },
    sites: Object.fromEntries(names.map((name, index) => [name, boxes[index]])),
    places: Object.fromEntries(names.map((name, index) => [name, placesOf(index)])),
    links,
    result,
    footer,
    command: footer,
  }
}

function linkBetween(a: Box, b: Box, y: number): LinkPlace {
  const [left, right] = a.x < b.x ? [a, b] : [b, a]
  const points = [left.x + left.width - ROOF_OVERHANG, right.x + ROOF_OVERHANG].map(x => ({ x, y }))
  const middle = { x: (points[0].x + points[1].x) / 2, y }
  const hit = boxAround(middle, Math.max(56, points[1].x - points[0].x), 64)
  return { points: a.x < b.x ? points : points.toReversed(), middle, hit }
}
