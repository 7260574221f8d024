/** Computes positions in the fleet (multi-cluster) scene: sites, links and users. */
import type { FleetView } from '../../../sim/ui/fleet.ts'
import { linkName } from '../../../core/drawing/link-name.ts'
import { centreOf, ROOF_OVERHANG, grid, sceneLayout, straightLink, type SceneLayout } from '../kit/layout.ts'
import { databaseYOf, placeSite } from './site-layout.ts'

export type FleetLayout = ReturnType<typeof fleetLayout>

const HUB_HEIGHT = 168
const HUB_LINK_Y = 98
const USERS_HEIGHT = 108
const LOSS_HEIGHT = 48

export function fleetLayout({ sites, users }: FleetView, portrait: boolean, detail: boolean, narrow = false) {
  const names = sites.map(site => site.name)
  const hubOnlySite = sites.find(site => site.hub && !site.cluster && !site.holder)?.name
  // Whether to draw the multi-cluster tools (`FleetTools.vue`), which need a hub between two clusters.
  const hasTools =
    !portrait && sites.length === 3 && names[2] === hubOnlySite && sites.slice(0, 2).every(s => s.cluster)
  const base = sceneLayout(names, {
    portrait,
    narrow,
    commandWidth: 0,
    // The narrow canvas cannot grow for the text about lost writes.
    ...(narrow && { footer: 120 + LOSS_HEIGHT }),
    gap: sites.length > 3 ? 48 : 100,
    shareOf: site => (sites.length === 3 && site === names[2] ? 0.8 : 1),
    heightOf: site => (site === hubOnlySite ? 64 : sites[names.indexOf(site)].cluster ? 270 : 236),
  })
  const scene = !portrait && (hasTools || sites.length === 2) ? alignLinks(base, names, narrow) : withLowerLabels(base)
  const hasHub = sites.some(site => site.hub)
  const places = sites.map((site, i) =>
    placeSite(site, scene.sites[site.name], { isOnRight: !portrait && i === 1, hasHub, portrait }),
  )
  const usersBottom = scene.height - (narrow ? LOSS_HEIGHT : 0)
  const usersRow = { ...scene.footer, y: usersBottom - USERS_HEIGHT, height: USERS_HEIGHT }
  const bottom = usersBottom + (detail ? 32 : 0)
  // `loss` is the text about lost writes. It goes between two user groups if possible, otherwise below them.
  const isLossBetweenUsers = !portrait && !narrow && users.length === 2
  // Users of the only cluster stay under it, so that their requests seem to cross no link.
  const clusterSites = sites.filter(site => site.cluster)
  const home = !portrait && clusterSites.length === 1 ? scene.sites[clusterSites[0].name] : undefined
  const userBoxes = home
    ? grid({ ...usersRow, x: home.x, width: home.width }, users.length)
    : grid(usersRow, users.length, users.length, isLossBetweenUsers ? 476 : 12)
  return {
    ...scene,
    hasTools,
    portrait,
    places: Object.fromEntries(names.map((name, i) => [name, places[i]])),
    height: bottom + (isLossBetweenUsers ? 0 : LOSS_HEIGHT),
    users: Object.fromEntries(users.map(({ name }, i) => [name, userBoxes[i]])),
    loss: isLossBetweenUsers
      ? { ...centreOf(usersRow), ...(home && { x: scene.width - centreOf(home).x }), width: 430, size: 38, lines: 2 }
      : { x: scene.width / 2, y: bottom + 26, width: scene.width, size: 32 },
  }
}

/** Makes room for the messages on a link that passes under a site. */
function withLowerLabels(scene: SceneLayout): SceneLayout {
  const links = { ...scene.links }
  for (const [name, link] of Object.entries(links))
    if (link.label?.anchor === 'start') links[name] = { ...link, label: { ...link.label, y: link.middle.y + 32 } }
  return { ...scene, links }
}

/** The link between two clusters joins their databases, and those of a hub reach their control planes. */
function alignLinks(scene: SceneLayout, [left, right, hub]: readonly string[], narrow: boolean): SceneLayout {
  const links = { ...scene.links }
  const connect = (from: string, to: string, y: number) => {
    const [a, b] = [scene.sites[from], scene.sites[to]]
    const ends = [
      { x: a.x + a.width - ROOF_OVERHANG, y },
      { x: b.x + ROOF_OVERHANG, y },
    ]
    const unlabelled = narrow && { label: undefined }
    links[linkName({ from, to })] = { ...straightLink(ends[0], ends[1]), ...unlabelled }
    links[linkName({ from: to, to: from })] = { ...straightLink(ends[1], ends[0]), ...unlabelled }
  }
  connect(left, right, databaseYOf(scene.sites[left]))
  if (hub === undefined) return { ...scene, links }
  connect(left, hub, HUB_LINK_Y)
  connect(hub, right, HUB_LINK_Y)
  return { ...scene, links, sites: { ...scene.sites, [hub]: { ...scene.sites[hub], height: HUB_HEIGHT } } }
}
