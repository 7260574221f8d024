/** Places Kafka on a phone. The producers stand on a row under the brokers, and a site without brokers is narrow. */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { inset, interiorOf, sceneLayout, type Box } from '../kit/layout.ts'
import type { LayoutMode } from '../kit/props.ts'
import { LANE_HEIGHT, withLanes } from '../lanes/layout.ts'
import { brokerLookOf } from './machine-layout.ts'
import { producerSitesOf, sitePlacer } from './site-layout.ts'

const CONTROLLER_SITE_SHARE = 0.34
const ORDER_ROW_HEIGHT = 60
/** Left of stacked sites, for the way from the producers. */
const GUTTER_WIDTH = 52
/** The controllers start in the site's padding. */
const CONTROLLER_RISE = 6
const POD_INSET = 76
const CARD_GAP = 6

export function placeOnPhone(
  view: KafkaView,
  siteNames: readonly string[],
  { mode, detail, hasLogLabels }: { mode: LayoutMode; detail: boolean; hasLogLabels: boolean },
) {
  const [portrait, narrow] = [mode === 'portrait', mode === 'narrow']
  const look = brokerLookOf(view, { isTight: narrow, hasLogLabels })
  const placer = sitePlacer(view, look, { detail })
  const hasData = placer.hasBrokers
  const producerSites = producerSitesOf(view)
  const hasShopsOnSites = narrow && siteNames.length <= 3 && producerSites.some(site => siteNames.includes(site))
  const producerCount = view.clients.filter(({ kind }) => kind === 'producer').length
  const options = {
    portrait,
    narrow,
    shareOf: (site: string) => (hasData(site) ? 1 : CONTROLLER_SITE_SHARE),
    footer: Math.max(112, 36 * view.partitions.length, 60 * producerCount),
  }

  // The heights depend on how many controllers fit in a row, so the widths come first.
  const flat = sceneLayout(siteNames, options).sites
  const widthOf = (site: string) => interiorOf(flat[site]).width - (portrait ? 2 * GUTTER_WIDTH : 0)
  const heightAbove =
    Math.max(...siteNames.map(site => placer.controllersHeight(site, widthOf(site)))) - CONTROLLER_RISE
  // The A–B link passes under a middle site without brokers, and must stay above the cards.
  const cardDrop = CARD_GAP + (narrow && !siteNames.every(hasData) ? LANE_HEIGHT : 0)
  const lowest = Math.max(...siteNames.map(site => flat[site].y))
  const reachesOrderRow = (site: string) => flat[site].y === lowest
  // With more than three sites, links pass under all of them.
  const orderRoom = ORDER_ROW_HEIGHT + (narrow && siteNames.length > 3 ? LANE_HEIGHT : 0)
  const heightOf = (site: string) =>
    heightAbove + LANE_HEIGHT + cardDrop + placer.cardHeight(site) + (reachesOrderRow(site) ? orderRoom : 0)
  const base = sceneLayout(siteNames, { ...options, heightOf })

  function makeRoomForOrders(site: string): Box {
    const box = base.sites[site]
    const coversOrderRow = hasShopsOnSites && siteNames.indexOf(site) < 2
    const height = box.height - (reachesOrderRow(site) && !coversOrderRow ? orderRoom : 0)
    return portrait ? { ...box, x: GUTTER_WIDTH, width: box.width - GUTTER_WIDTH, height } : { ...box, height }
  }
  const sites = Object.fromEntries(siteNames.map(site => [site, makeRoomForOrders(site)]))
  const scene = withLanes({ ...base, sites }, { portrait, heightAbove: () => heightAbove, hasData })
  const machines = placer.place(siteNames, site => {
    const { above, below } = scene.lanes[site]
    // In portrait, the arrows of the copies turn on the right of the cards.
    const card = narrow ? inset(below, -CARD_GAP, 0) : { ...below, width: below.width - 2 * CARD_GAP }
    return {
      controllers: { ...inset(above, -4, 0), y: above.y - CONTROLLER_RISE },
      brokers: { ...card, y: below.y + cardDrop },
    }
  })

  const orderY = Math.max(...Object.values(base.sites).map(({ y, height }) => y + height)) - ORDER_ROW_HEIGHT / 2
  const outside = { x: portrait ? GUTTER_WIDTH / 2 : scene.width / 2, y: orderY }
  // A pod stands towards the middle, with its name on the outer side.
  const xIn = (box: Box) => (box.x === 0 ? box.width - POD_INSET : box.x + POD_INSET)
  const placeOf = (site: string) => (hasShopsOnSites && site in sites ? { x: xIn(sites[site]), y: orderY } : outside)
  const shops = Object.fromEntries(producerSites.map(site => [site, placeOf(site)]))
  return { ...scene, ...look, ...machines, producers: scene.result, orderY, outside, shops, hasShopsOnSites }
}
