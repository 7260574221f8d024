/** Places a fleet on the map: its sites and what they run, its hub, its customers and its note. */
import type { FleetView, SiteView } from '../../../sim/ui/fleet.ts'
import { boxAround, centreOf, grid, interiorOf, withoutLabels, type Box } from '../kit/layout.ts'
import type { SceneProps } from '../kit/props.ts'
import { MAP_RADIUS, MAP_ROOM, mapLayout, type MapLayout } from '../map/layout.ts'
import { hasTools, isOnlyHub, NOTE_HEIGHT, placeHub, type FleetLayout, type SitePlaces } from './places.ts'
import { placeSite } from './site-layout.ts'

export const USERS_LINE_HEIGHT = 32

const TOP_ROW_Y = 102
const ROW_HEIGHT = 56
const MAX_VOTERS_BESIDE_API = 3
const MAX_NAME_LENGTH_UNDER_FACES = 12
const MIDDLE_CLUSTER_ROOM = { middleWidth: 230, upperHeight: 300 }
/** On either side of the first site's application. */
const ON_SITE_FACES = { xs: [66, 364], width: 104 }
const HUB_SIZE = { width: 204, height: 142 }
const HOSTED_HUB = boxAround({ x: 320, y: TOP_ROW_Y }, 184, 62)
/** Leaves the middle of the pods' row to the purchases that go to the other site. */
const RAISED_RESULT_Y = 20
/** From the outer edge of a site's interior. */
const COLUMNS = {
  person: 40,
  script: 46,
  policy: 82,
  voters: 92,
  version: 108,
  shelf: 120,
  app: 170,
  status: 292,
  database: 316,
}

export function wideLayout({ sites, users }: FleetView, { detail }: Pick<SceneProps, 'detail'>): FleetLayout {
  const ordered = [...sites.filter(site => !isOnlyHub(site)), ...sites.filter(isOnlyHub)]
  const [sides, others] = [ordered.slice(0, 2), ordered.slice(2)]
  const namesFaces = users.length === 2 && users.every(({ name }) => name.length <= MAX_NAME_LENGTH_UNDER_FACES)
  const listsUsers = detail || (users.length > 1 && !namesFaces)
  const needsSecondRow =
    detail ||
    sides.some(({ cluster, voters }) => voters > MAX_VOTERS_BESIDE_API || (cluster && others.some(site => site.holder)))
  const map = mapLayout(
    ordered.map(site => site.name),
    {
      upperHeight: MAP_ROOM.upperHeight + (needsSecondRow ? ROW_HEIGHT : 0),
      stripHeight: MAP_ROOM.stripHeight + (listsUsers ? (users.length + 0.5) * USERS_LINE_HEIGHT : 0),
      ...(others.some(site => site.cluster) && MIDDLE_CLUSTER_ROOM),
    },
  )
  const { x } = centreOf(map.middle)
  const hasHub = sites.some(site => site.hub)
  const place = (site: SiteView) => (sides.includes(site) ? placeSide : placeMiddle)(site, map, { hasHub })
  // The users of the only cluster are on its site, like the tills of a store.
  const areUsersOnSite =
    namesFaces &&
    ordered.every((site, i) => Boolean(site.cluster) === (i === 0)) &&
    users.every(({ to }) => to === ordered[0].name)
  const faces = areUsersOnSite
    ? ON_SITE_FACES.xs.map(faceX => boxAround({ x: faceX, y: map.rows.requests }, ON_SITE_FACES.width, 52))
    : grid(boxAround({ x, y: map.rows.requests }, map.result.width - 8, 52), users.length)
  const note = { ...map.footer, y: map.footer.y + MAP_ROOM.stripHeight - NOTE_HEIGHT, height: NOTE_HEIGHT }
  const layout: FleetLayout = {
    ...map,
    portrait: false,
    places: Object.fromEntries(sites.map(site => [site.name, place(site)])),
    users: Object.fromEntries(users.map(({ name }, i) => [name, faces[i]])),
    namesFaces,
    usersList: listsUsers ? { x, y: note.y + NOTE_HEIGHT + USERS_LINE_HEIGHT } : undefined,
    loss: { x, y: map.result.y + 74, width: map.result.width, size: 30 },
    note,
  }
  const linkCaption = { x, y: map.rows.messages - 38, width: map.middle.width }
  if (hasTools(sites) && sites.length === 2)
    return { ...layout, links: withoutLabels(map.links), hostedHub: HOSTED_HUB, linkCaption }
  if (hasTools(sites)) {
    const hub = boxAround({ x, y: HUB_SIZE.height / 2 }, HUB_SIZE.width, HUB_SIZE.height)
    return { ...placeHub(layout, sites, hub, TOP_ROW_Y), linkCaption }
  }
  if (sites.length !== 2 || sites.some(isOnlyHub)) return layout
  const hasTwoClusters = sites.every(site => site.cluster)
  const hasTwoEntries = hasTwoClusters && new Set(users.map(({ to, preferred }) => preferred ?? to)).size > 1
  const middle = hasTwoEntries
    ? {
        result: { ...map.result, y: RAISED_RESULT_Y },
        loss: { ...layout.loss, y: RAISED_RESULT_Y + 74 },
        silenceY: map.rows.messages + 52,
      }
    : { decider: hasTwoClusters ? { x, y: 108 } : undefined }
  if (detail) return { ...layout, ...middle }
  // The caption takes the place of the link's latency.
  return { ...layout, ...middle, linkCaption, links: withoutLabels(map.links) }
}

/** The database is at the end of the link, with the purchases that it alone holds behind it. B mirrors A. */
function placeSide(site: SiteView, { sites, rows }: MapLayout, { hasHub }: { hasHub: boolean }): SitePlaces {
  const interior = interiorOf(sites[site.name])
  const xAt = (distance: number) => interior.x + (sites[site.name].x > 0 ? interior.width - distance : distance)
  const cell = (column: number, y: number, width: number): Box => boxAround({ x: xAt(column), y }, width, ROW_HEIGHT)
  const database = { x: xAt(COLUMNS.database), y: rows.messages, size: site.cluster ? 2 * MAP_RADIUS : 110 }
  const above = { x: database.x, y: database.y - database.size - 4, width: 160, size: 28, lines: 2 }
  const wouldTouchHub = site.hub && site.cluster && above.y < TOP_ROW_Y + 1.5 * ROW_HEIGHT
  const data = {
    database,
    databaseLabel: wouldTouchHub ? { ...above, x: xAt(COLUMNS.database - 102), y: database.y, width: 128 } : above,
    person: { x: xAt(COLUMNS.person), y: hasHub ? rows.pods : rows.messages - 12, size: 56, label: 'vous' },
    shelf: hasHub ? undefined : { x: xAt(COLUMNS.shelf), y: rows.messages - 50, width: 240, parcelsY: rows.messages },
  }
  if (!site.cluster) return { ...data, front: database }
  const front = { x: xAt(COLUMNS.app), y: rows.pods, size: 2 * MAP_RADIUS }
  const script = { x: xAt(COLUMNS.script), y: front.y }
  const hasManyVoters = site.voters > MAX_VOTERS_BESIDE_API
  const column = hasManyVoters ? COLUMNS.app : COLUMNS.voters
  const votersAt = (y: number) => cell(column, y, 2 * column)
  // The hub's policy takes the top row, in line with the hub.
  if (hasHub) {
    const votersY = TOP_ROW_Y + ROW_HEIGHT + (hasManyVoters ? 6 : 16)
    const api = cell(COLUMNS.voters, votersY + 48, 2 * COLUMNS.voters)
    const controlPlane = { voters: votersAt(votersY), api, policy: cell(COLUMNS.policy, TOP_ROW_Y, 2 * COLUMNS.policy) }
    return { ...data, front, version: { x: xAt(COLUMNS.version - 10), y: front.y - 32 }, controlPlane }
  }
  return {
    ...data,
    front,
    version: { x: xAt(COLUMNS.version), y: front.y },
    script: { ...script, label: { ...script, y: script.y + 58 } },
    controlPlane: {
      voters: votersAt(TOP_ROW_Y + (hasManyVoters ? ROW_HEIGHT : 0)),
      api: cell(COLUMNS.status, TOP_ROW_Y, 196),
    },
  }
}

function placeMiddle(site: SiteView, { sites, rows }: MapLayout, { hasHub }: { hasHub: boolean }): SitePlaces {
  const box = sites[site.name]
  if (site.cluster) return placeSite(site, box, { mode: 'wide', isOnRight: false, hasHub })
  const database = { x: centreOf(box).x, y: rows.voters + 14, size: 64 }
  return {
    database,
    front: database,
    databaseLabel: { x: database.x, y: 90, width: interiorOf(box).width, size: 28, lines: 2 },
    person: { x: box.x + 32, y: database.y, size: 40 },
  }
}
