/** The places of the entry point's drawing: each site's load balancer with its two addresses, and their users. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { boxAround, centreOf, interiorOf, sceneLayout, splitTop, type Point } from '../../kit/layout.ts'
import type { LayoutMode } from '../../kit/props.ts'
import { customerRoute, mapLayout } from '../../map/layout.ts'
import { faceCountOf } from '../labels.ts'

/** On a phone, above the result of each address. */
const TITLE_HEIGHT = 44
const RESULT_HEIGHT = 104
/** As `RequestFaces` draws them in the result. */
const FACE_SIZE = 62
/** On a phone, from the load balancer to each address. */
const SPACING = { narrow: 84, portrait: 176 }
const PLATE = { wide: [360, 104], narrow: [210, 96], portrait: [184, 80], third: [156, 60] } as const
/** On the map, the addresses hang under their load balancer: the API's outwards, and the customers' inwards. */
const ADDRESS = { apiX: -134, serviceX: 14, y: 240 }
/** From the centre of an address to the end of what points at it. */
const CLEARANCE = 58
const KUBECTL_WIDTH = 380
/** The third site of the map has one small floor. */
const THIRD_SITE_SCALE = 0.58

const footOf = ({ x, y }: Point): Point => ({ x, y: y + CLEARANCE })
const plateAt = (centre: Point, [width, height]: readonly number[]) => boxAround(centre, width, height)

export function entryPointMapOf({ sites }: PlatformView) {
  const map = mapLayout(sites.map(({ name }) => name))
  const command = boxAround(centreOf(map.footer), KUBECTL_WIDTH, map.footer.height)
  const { x: middleX, y: stripY } = centreOf(command)

  function placesOf(site: string) {
    const { x } = centreOf(map.sites[site])
    const inwards = Math.sign(middleX - x)
    const [api, service] = [ADDRESS.apiX, ADDRESS.serviceX].map(dx => ({ x: x + inwards * dx, y: ADDRESS.y }))
    const loadBalancer = plateAt({ x, y: map.rows.voters }, PLATE.wide)
    const start = { x: middleX - (inwards * KUBECTL_WIDTH) / 2, y: stripY }
    const apiRoute = [start, { ...start, x: api.x }, { ...api, y: api.y + 40 }]
    const serviceRoute = customerRoute(map, footOf(service))
    // Each is in the corner of its users' line.
    const conditions = {
      api: { x: (api.x + start.x) / 2, y: stripY - 28, width: Math.abs(start.x - api.x) - 24 },
      service: { x: service.x + inwards * 106, y: map.rows.requests - 58, width: 166, lines: 2 },
    }
    return { api, loadBalancer, service, apiRoute, serviceRoute, conditions, scale: 1 }
  }

  function thirdPlacesOf(site: string) {
    const { y, height } = interiorOf(map.sites[site])
    const [api, service] = [-1, 1].map(side => ({ x: middleX + side * 44, y: y + height }))
    const serviceRoute = [{ ...service, y: map.result.y - 8 }, footOf(service)]
    return {
      api,
      service,
      loadBalancer: plateAt({ x: middleX, y: y + 40 }, PLATE.third),
      conditions: null,
      apiRoute: [],
      serviceRoute,
      scale: THIRD_SITE_SCALE,
    }
  }

  const places = Object.fromEntries(sites.map(({ name }, i) => [name, i < 2 ? placesOf(name) : thirdPlacesOf(name)]))
  return { ...map, command, places, titles: null }
}

/** The two results are one above the other, with no arrow from kubectl. */
export function entryPointPhoneLayoutOf(view: PlatformView, mode: Exclude<LayoutMode, 'wide'>) {
  const { sites, entryPoint } = view
  const narrow = mode === 'narrow'
  const names = sites.map(({ name }) => name)
  const hasLoadBalancer = (site: string) => entryPoint!.sites.includes(site)
  const scene = sceneLayout(names, {
    portrait: !narrow,
    narrow,
    footer: RESULT_HEIGHT + TITLE_HEIGHT,
    shareOf: site => (hasLoadBalancer(site) ? 1 : 0.32),
    heightOf: site => (hasLoadBalancer(site) ? 164 : 0),
  })
  const [apiTitle, outcome] = splitTop(scene.command, TITLE_HEIGHT)
  const command = boxAround(centreOf(outcome), KUBECTL_WIDTH, outcome.height)
  const [serviceTitle, result] = splitTop(scene.result, TITLE_HEIGHT)
  const facesEnd = (scene.width + faceCountOf(view.service!) * FACE_SIZE) / 2
  const besideFaces = [facesEnd, scene.width - 8].map(x => ({ x, y: result.y + FACE_SIZE / 2 }))

  function placesOf(site: string) {
    const { x, y } = centreOf(interiorOf(scene.sites[site]))
    const [api, centre, service] = [-1, 0, 1].map(side =>
      narrow ? { x, y: y + side * (SPACING.narrow + 6) } : { x: x - 20 + side * SPACING.portrait, y: y - 16 },
    )
    const loadBalancer = plateAt(centre, PLATE[mode])
    const [start, foot] = [{ x: scene.width / 2, y: serviceTitle.y - 5 }, footOf(service)]
    const serviceRoute = narrow
      ? [start, { ...start, x }, foot]
      : [...besideFaces, { ...foot, x: scene.width - 8 }, foot]
    return { api, loadBalancer, service, apiRoute: [], serviceRoute, conditions: null, scale: 1 }
  }

  const places = Object.fromEntries(names.map(name => [name, placesOf(name)]))
  return { ...scene, command, result, places, titles: { api: apiTitle, service: serviceTitle } }
}
