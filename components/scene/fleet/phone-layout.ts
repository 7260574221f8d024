/** Places a fleet on a phone: its sites stacked (`portrait`) or side by side, above its users and its note. */
import type { FleetView } from '../../../sim/ui/fleet.ts'
import { centreOf, grid, inset, ROOF_OVERHANG, sceneLayout, type Box } from '../kit/layout.ts'
import type { LayoutMode, SceneProps } from '../kit/props.ts'
import { hasTools, isOnlyHub, NOTE_HEIGHT, placeHub, withLinkAt, type FleetLayout } from './places.ts'
import { placeSite } from './site-layout.ts'

const HUB_HEIGHT = 154
const HUB_LINK_Y = 98
/** From the row of the API's status. */
const HOSTED_HUB_DROP = { hub: 18, policy: 118 }
const TOOLS_GAP = 200
const USERS_HEIGHT = 108
const LOSS_HEIGHT = 48

export function phoneLayout(
  { sites, users }: FleetView,
  mode: Exclude<LayoutMode, 'wide'>,
  { detail }: Pick<SceneProps, 'detail'>,
): FleetLayout {
  const portrait = mode === 'portrait'
  const names = sites.map(site => site.name)
  // The narrow canvas cannot grow for the texts under the users.
  const reservedHeight = portrait ? 0 : LOSS_HEIGHT + NOTE_HEIGHT
  const heights = sites.map(site => (isOnlyHub(site) ? 64 : site.cluster ? 270 : 236))
  const scene = sceneLayout(names, {
    portrait,
    narrow: !portrait,
    commandWidth: 0,
    narrowGap: sites.length === 2 && hasTools(sites) ? TOOLS_GAP : undefined,
    ...(!portrait && { footer: 120 + reservedHeight }),
    shareOf: site => (sites.length === 3 && site === names[2] ? 0.8 : 1),
    heightOf: site => heights[names.indexOf(site)],
  })
  const hasHub = sites.some(site => site.hub)
  const places = sites.map((site, i) =>
    placeSite(site, scene.sites[site.name], { mode, isOnRight: !portrait && i === 1, hasHub, detail }),
  )
  const usersBottom = scene.height - reservedHeight
  const bottom = usersBottom + (detail ? 32 : 0)
  // Users of the only cluster stay under it, so that their requests seem to cross no link.
  const clusterSites = sites.filter(site => site.cluster)
  const column = !portrait && clusterSites.length === 1 ? scene.sites[clusterSites[0].name] : scene.footer
  const userBoxes = grid(
    { ...column, y: usersBottom - USERS_HEIGHT, height: USERS_HEIGHT },
    users.length,
    users.length,
    12,
  )
  const layout: FleetLayout = {
    ...scene,
    portrait,
    places: Object.fromEntries(names.map((name, i) => [name, places[i]])),
    height: bottom + LOSS_HEIGHT + NOTE_HEIGHT,
    users: Object.fromEntries(users.map(({ name }, i) => [name, userBoxes[i]])),
    loss: { x: scene.width / 2, y: bottom + 22, width: scene.width, size: 32 },
    note: { ...scene.footer, y: bottom + LOSS_HEIGHT, height: NOTE_HEIGHT },
  }
  if (portrait || (sites.length !== 2 && !hasTools(sites))) return layout
  const { y } = places[0].database
  const joined = withLinkAt(layout, names[0], names[1], y)
  if (!hasTools(sites)) return joined
  const middle = scene.sites[names[2]] ?? { x: (scene.width - TOOLS_GAP) / 2, y: 0, width: TOOLS_GAP }
  const hub = { ...middle, height: HUB_HEIGHT }
  // The walls are further apart than the roofs. The caption takes half of that room, and the rest is its margin.
  const linkCaption = { ...centreOf(hub), y: y - 40, width: hub.width + ROOF_OVERHANG }
  if (sites.length > 2) return { ...placeHub(joined, sites, hub, HUB_LINK_Y), linkCaption }
  // The hub and the other site's policy are in line. The hub's own policy is under it.
  const [own, other] = places.map(({ controlPlane }) => controlPlane!)
  const lowered = (box: Box, drop: number) => ({ ...box, y: box.y + drop })
  const [hubRow, under] = [HOSTED_HUB_DROP.hub, HOSTED_HUB_DROP.policy].map(drop => lowered(own.api, drop))
  const hosted = {
    [names[0]]: { ...places[0], controlPlane: { ...own, api: under, policy: under } },
    [names[1]]: {
      ...places[1],
      controlPlane: {
        ...other,
        api: lowered(other.api, HOSTED_HUB_DROP.policy),
        policy: lowered(other.api, HOSTED_HUB_DROP.hub),
      },
    },
  }
  return { ...joined, places: hosted, hostedHub: inset(hubRow, 0, 3), linkCaption }
}
