/** Places the members and clients of an etcd cluster in their sites. */
import { linkName } from '../../../core/drawing/link-name.ts'
import {
  BYPASS_GAP,
  centreOf,
  grid,
  inset,
  interiorOf,
  linkAll,
  NARROW_CANVAS,
  sceneLayout,
  splitLeft,
  splitTop,
  straightLink,
  type Box,
  type Point,
  type SceneLayout,
} from '../kit/layout.ts'
import { isCloud, isKubectl } from './labels.ts'

interface SiteOccupant {
  readonly name: string
  readonly site: string
}

/** The part of a view that decides positions. During a run, only a first backup changes it. */
export interface Placement {
  readonly sites: readonly string[]
  readonly members: readonly SiteOccupant[]
  readonly clients: readonly SiteOccupant[]
  readonly backup?: Pick<SiteOccupant, 'site'> & { readonly isFromSurvivor?: boolean }
  readonly drawLogs?: boolean
}

/** `detail`: the lab page, with terms and logs. `portrait`: a phone. `half`: one of two scenes on a slide. */
export type Format = 'slide' | 'detail' | 'portrait' | 'half' | 'narrow'

/** A member's size before scaling. `centreY` is from the top of its cell; `stateY` and `valueY` from that centre. */
const FULL_SHAPE = { radius: 48, centreY: 100, stateY: 78, valueY: 122, height: 270, compact: false }
const COMPACT_SHAPE = { radius: 36, centreY: 76, stateY: 62, valueY: 101, height: 198, compact: true }
/** Above a footer that has no room for a terminal. */
const TALL_SHAPE = { ...FULL_SHAPE, radius: 60, centreY: 124, stateY: 92, valueY: 140, height: 326 }
/** Without clients nothing is written, so the circle takes the value's room. */
const LARGE_SHAPE = { ...FULL_SHAPE, radius: 64, centreY: 126, stateY: 94, valueY: 126 }
/** `valueY` is that of the log's first line. */
const LOG_SHAPE = { ...COMPACT_SHAPE, centreY: 84, stateY: 62, valueY: 108, height: 350 }
const SHAPES = {
  slide: FULL_SHAPE,
  detail: { ...FULL_SHAPE, height: 350 },
  portrait: COMPACT_SHAPE,
  half: COMPACT_SHAPE,
}

export interface MemberPlace extends Point {
  readonly cell: Box
  readonly shape: typeof FULL_SHAPE
  /** Below 1 in a crowded site. */
  readonly scale: number
  readonly site: string
}

/** The point is the centre of the client's icon. */
export interface ClientPlace extends Point {
  readonly cell: Box
  readonly scale: number
  readonly site: string
  /** The name is beside the icon rather than under it. */
  readonly inline: boolean
}

export interface Layout extends SceneLayout {
  /** The logs take the room of each member's value. */
  readonly hasLogs: boolean
  /** Where the links to a site named `cloud` are named, above their state. A phone has no room for it. */
  readonly vpnLabels: readonly Point[]
  readonly members: Readonly<Record<string, MemberPlace>>
  readonly clients: Readonly<Record<string, ClientPlace>>
}

/** The backup's key in `Layout.clients`, among which it is placed. No client can have this name. */
export const BACKUP = ''

const MEMBER_MIN_WIDTH = 136
/** Five members fit across the narrow canvas at full size. */
const NARROW_MEMBER_MIN_WIDTH = 128
/** The height of a footer with a single line. */
export const LOW_FOOTER = 64
/** Members are lowered by up to this much where there is room, which keeps the lane clear of them. */
const MAX_LANE_CLEARANCE = 20
/** Puts the roof of the third site under the lane of the two others. */
const THIRD_SITE_DROP = 96
const CLIENT_COLUMN = { width: 136, height: 134 }
const CLIENT_ROW = { width: 160, height: 84 }
/** In a narrower site, a column would make the clients too small to read, so they go under the members. */
const MIN_WIDTH_FOR_CLIENT_COLUMN = 240
const SHORT_CLIENT_ROW = { ...CLIENT_ROW, width: 120 }
const HALF_WIDTH_OPTIONS = { canvas: { width: 568, height: 452 }, gap: 36, footer: 56, commandWidth: 0 }

export function placementOf({ sites, members, clients, backup, drawLogs }: Placement): Placement {
  const nameAndSite = ({ name, site }: SiteOccupant) => ({ name, site })
  return {
    sites,
    members: members.map(nameAndSite),
    clients: clients.map(nameAndSite),
    // A survivor is saved only to be restored at once. Its snapshot would be taken for an old backup.
    backup: backup && !backup.isFromSurvivor ? { site: backup.site } : undefined,
    drawLogs,
  }
}

/** On paper, a narrow scene is no taller than its content, provided that its members take one row */
export function layoutOf(placement: Placement, format: Format = 'slide', { isOnPaper = false } = {}): Layout {
  const portrait = format === 'portrait'
  const narrow = format === 'narrow'
  const isLow = narrow && isOnPaper && placement.members.length <= 3
  const hasClientsBelow = format === 'detail' || format === 'half' || narrow
  const hasLogs = placement.drawLogs === true && placement.clients.length > 0 && (!hasClientsBelow || narrow)
  // kubectl only ever applies the same file, so its command needs no terminal.
  const hasOnlyKubectl = format !== 'detail' && placement.clients.every(isKubectl)
  const slideShape = placement.clients.length === 0 ? LARGE_SHAPE : hasOnlyKubectl ? TALL_SHAPE : FULL_SHAPE
  const usualShape = hasLogs ? LOG_SHAPE : format === 'slide' || narrow ? slideShape : SHAPES[format]
  const membersIn = (site: string) => placement.members.filter(m => m.site === site)
  // On a phone, a backup beside two clients would make all three too small to read.
  const isCrowded = (narrow || portrait) && placement.clients.filter(c => c.site === placement.backup?.site).length > 1
  const backups = placement.backup && !isCrowded ? [{ name: BACKUP, ...placement.backup }] : []
  const clientsIn = (site: string) => [...backups, ...placement.clients].filter(c => c.site === site)
  const mostClients = Math.max(...placement.sites.map(site => clientsIn(site).length))
  const clientsHeight = hasClientsBelow ? Math.min(mostClients, narrow ? 2 : 1) * CLIENT_ROW.height : 0
  const plainScene = sceneLayout(placement.sites, {
    portrait,
    narrow,
    gap: 72,
    // Relative width of a site: 1 per member, 0.7 for a column of clients, and 0.15 for margins.
    shareOf: site =>
      0.15 + Math.max(1, membersIn(site).length + (!hasClientsBelow && clientsIn(site).length > 0 ? 0.7 : 0)),
    heightOf(site) {
      if (portrait) return usualShape.height * (membersIn(site).length > 4 ? 2 : 1)
      if (format !== 'detail' && !isLow && !(hasLogs && site === placement.sites[2])) return 0
      // `sceneLayout` already adds room for a link beside the third site, but less than it is lowered by.
      return usualShape.height + clientsHeight + (site === placement.sites[2] ? THIRD_SITE_DROP - BYPASS_GAP : 0)
    },
    ...((placement.clients.length === 0 || (hasOnlyKubectl && !hasLogs)) && { commandWidth: 0 }),
    ...((hasLogs || usualShape === TALL_SHAPE) && !narrow && { footer: LOW_FOOTER }),
    ...(portrait && { footer: 104 }),
    ...(isLow && { canvas: { ...NARROW_CANVAS, height: 0 } }),
    ...(format === 'half' && HALF_WIDTH_OPTIONS),
  })
  const scene = portrait ? { ...plainScene, vpnLabels: [] } : withLanes(plainScene)
  const members: [string, MemberPlace][] = []
  const clients: [string, ClientPlace][] = []
  for (const [index, site] of placement.sites.entries()) {
    const interior = inset(interiorOf(scene.sites[site]), -6, 0)
    const isTight = !portrait && clientsIn(site).length > 0 && interior.width < MIN_WIDTH_FOR_CLIENT_COLUMN
    const areClientsBelow = hasClientsBelow || isTight
    // With their names under their icons, two clients fit a site's height, and only one on an upright phone.
    const clientShape = areClientsBelow || clientsIn(site).length > (portrait ? 1 : 2) ? CLIENT_ROW : CLIENT_COLUMN
    const isRow = clientShape === CLIENT_ROW
    const clientsWidth = clientsIn(site).length > 0 ? Math.min(clientShape.width, interior.width * 0.4) : 0
    const [memberArea, clientArea] = areClientsBelow
      ? splitTop(interior, interior.height - (hasClientsBelow ? clientsHeight : CLIENT_ROW.height))
      : index === 0 && !portrait
        ? splitLeft(interior, clientsWidth).reverse()
        : splitLeft(interior, interior.width - clientsWidth)
    // The third site is lower than the others, and scaling a full shape down would make its labels too small.
    const smallerShape = usualShape === TALL_SHAPE ? FULL_SHAPE : hasLogs ? usualShape : COMPACT_SHAPE
    const shape = memberArea.height < (format === 'slide' ? 1 : 0.9) * usualShape.height ? smallerShape : usualShape
    for (const { name, cell, scale } of packInGrid(membersIn(site), memberArea, {
      ...shape,
      width: narrow ? NARROW_MEMBER_MIN_WIDTH : MEMBER_MIN_WIDTH,
    })) {
      const spareHeight = format === 'slide' || narrow ? cell.height - shape.height * scale : 0
      const y = cell.y + shape.centreY * scale + Math.min(MAX_LANE_CLEARANCE, spareHeight / 2)
      members.push([name, { x: centreOf(cell).x, y, cell, scale, shape, site }])
    }
    const clientSize = isTight && !hasClientsBelow ? SHORT_CLIENT_ROW : clientShape
    for (const { name, cell, scale } of packInGrid(clientsIn(site), clientArea, clientSize)) {
      const { x, y } = centreOf(cell)
      const icon = isRow ? { x: cell.x + 22 * scale, y: y - 16 * scale } : { x, y: y - 38 * scale }
      clients.push([name, { ...icon, cell, scale, site, inline: isRow }])
    }
  }
  return { ...scene, hasLogs, members: Object.fromEntries(members), clients: Object.fromEntries(clients) }
}

/** Messages travel along a lane above the members of a site, or of one of its rows. */
export const laneOf = (row: Box) => row.y + 14

/** Lowers the third site, so that the lane goes straight from A to B above it, and puts each link on a lane. */
function withLanes(scene: SceneLayout): SceneLayout & Pick<Layout, 'vpnLabels'> {
  const order = Object.keys(scene.sites)
  const boxes = Object.values(scene.sites).map((box, i, [first]) =>
    order.length === 3 && i === 1 ? { ...box, y: THIRD_SITE_DROP, height: first.height - THIRD_SITE_DROP } : box,
  )
  const vpnLabels: Point[] = []
  const links = linkAll(order, (i, j) => {
    const { points, middle, label } = scene.links[linkName({ from: order[i], to: order[j] })]
    const y = Math.max(laneOf(interiorOf(boxes[i])), laneOf(interiorOf(boxes[j])))
    const link = straightLink({ ...points[0], y }, { ...points[1], y })
    if (!label) return { ...link, label, isLabelBelow: j === i + 1 }
    if (j > i + 1) return link
    const isVpn = isCloud(order[i]) || isCloud(order[j])
    if (isVpn) vpnLabels.push({ x: middle.x, y: y + 42 })
    return { ...link, label: { ...link.label!, y: y + (isVpn ? 70 : 46) } }
  })
  return { ...scene, links, vpnLabels, sites: Object.fromEntries(order.map((site, i) => [site, boxes[i]])) }
}

function packInGrid(items: readonly SiteOccupant[], area: Box, size: Pick<Box, 'width' | 'height'>) {
  const scaleOf = ([cell]: Box[]) => Math.min(1, cell.width / size.width, cell.height / size.height)
  const [cells] = items
    .map((_, i) => grid(area, items.length, items.length - i))
    .sort((a, b) => scaleOf(b) - scaleOf(a))
  return items.map(({ name }, i) => ({ name, cell: cells[i], scale: scaleOf(cells) }))
}
