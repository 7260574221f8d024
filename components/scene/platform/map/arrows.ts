/** The named arrows of the message lane: who depends on what, and who acts on what. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import type { Tone } from '../../../../core/drawing/tones.ts'
import { centreOf, type Box, type Point } from '../../kit/layout.ts'
import { isBlocked } from '../../lanes/routes.ts'
import { areLinked, drawnPrimaryOf, isSiteLost, serviceCallOf } from '../contents.ts'
import { podBox, siteLayoutOf } from '../layout.ts'
import { awaitedPodOf, evictionWaitText } from '../workload-fates.ts'
import type { PlatformMap } from './layout.ts'
import { inwardsOf, loadBalancerIconOf } from './routes.ts'

interface NamedArrows {
  readonly label: Point & { readonly text: string }
  readonly tone: Tone
  readonly arrows: readonly (readonly Point[])[]
  readonly attributes?: object
}
type Source = (view: PlatformView, map: PlatformMap) => NamedArrows | undefined

/** Clear of the pods' captions. */
const yOf = ({ rows }: PlatformMap) => rows.messages - 16

function alongLane(map: PlatformMap, text: string, x: number, to: Point, y = yOf(map)) {
  const bend = { x: to.x - Math.sign(to.x - x) * Math.min(Math.abs(to.x - x), Math.abs(to.y - y)), y }
  return { label: { text, x, y }, arrows: [[{ x, y }, bend, to]] }
}

/** On the A–B link, with its label in the middle. It stops at a cut. */
function overLink(view: PlatformView, map: PlatformMap, text: string, x: number, to: Point) {
  const { label, arrows } = alongLane(map, text, x, to, map.rows.messages)
  const middleX = centreOf(map.middle).x
  const isCrossing = (x - middleX) * (to.x - middleX) < 0
  if (!isCrossing) return alongLane(map, text, x, to)
  if (isBlocked(view.links, view.sites[0].name, view.sites[1].name)) {
    const start = { x, y: label.y }
    return {
      label: { ...label, y: yOf(map) },
      arrows: [[start, { ...start, x: middleX + 36 * Math.sign(x - middleX) }]],
    }
  }
  return { label: { ...label, x: middleX }, arrows: [[{ x, y: label.y + 12 }, ...arrows[0]]] }
}

const topOf = (box: Box, clearance = 0): Point => ({ x: centreOf(box).x, y: box.y - clearance })
const siteOfPod = ({ siteLayouts }: PlatformMap, pod: string) =>
  siteLayouts.find(({ pods }) => pods.some(({ name }) => name === pod))?.site
const runningSidesOf = (view: PlatformView, map: PlatformMap) =>
  map.siteLayouts.slice(0, 2).filter(({ site }) => !isSiteLost(view, site))

const databaseCall: Source = (view, map) => {
  const primary = drawnPrimaryOf(view)
  const [target, targetSite] = [podBox(map, primary), siteOfPod(map, primary)]
  const callers = runningSidesOf(view, map).flatMap(({ site, columns }) =>
    columns.filter(({ name }) => name === view.service?.workload).map(({ box }) => ({ site, x: centreOf(box).x })),
  )
  const caller = callers.find(({ site }) => site !== targetSite) ?? callers.at(0)
  if (!target || !caller) return undefined
  const { isBroken, attributes } = serviceCallOf(view, caller.site, targetSite!)
  const { x, y } = centreOf(target)
  const corner = { x: x + 44 * Math.sign(caller.x - x), y: y - 38 }
  return { ...overLink(view, map, 'Service', caller.x, corner), tone: isBroken ? 'bad' : 'ink', attributes }
}

const promotion: Source = (view, map) => {
  const { operatorLeader = '', promotionCount } = view.managedDatabase ?? {}
  const [operator, primary] = [operatorLeader, view.primary].map(pod => podBox(map, pod))
  const site = siteOfPod(map, operatorLeader)
  if (!promotionCount || !operator || !primary || site !== siteOfPod(map, view.primary)) return undefined
  if (!siteLayoutOf(map, site!).hasOperatorOnTop || !view.controlPlane.answers) return undefined
  const { x } = centreOf(operator)
  const arrow = [{ x, y: operator.y + operator.height }, topOf(primary, 8)]
  return { label: { text: 'promeut', x, y: yOf(map) }, tone: 'good', arrows: [arrow] }
}

const lostEntryPoint: Source = (view, map) => {
  const lost = map.siteLayouts.find(({ site }) => view.entryPoint?.isDown && view.entryPoint.api.sites.includes(site))
  const caller = runningSidesOf(view, map).find(each => each !== lost)
  if (!lost?.loadBalancer || !caller) return undefined
  const { x, y } = loadBalancerIconOf(lost.loadBalancer, inwardsOf(map, lost.site))
  const callerX = centreOf(map.sites[caller.site]).x
  return { ...alongLane(map, 'kubectl et kubelets', callerX, { x, y: y - 56 }), tone: 'bad' }
}

const mirroring: Source = (view, map) => {
  const { sites = [], staleSite } = view.stretchedStorage ?? {}
  const [from, to] = sites.map(site => siteLayoutOf(map, site).storage.find(({ kind }) => kind === 'disks')?.box)
  if (!from || !to || staleSite || !areLinked(view, sites[0], sites[1])) return undefined
  const [there, back] = [from, to].map(box =>
    alongLane(map, 'disques en miroir', centreOf(map.middle).x, topOf(box, -6), map.rows.messages),
  )
  return { label: there.label, arrows: [...there.arrows, ...back.arrows], tone: 'ink' }
}

/** A StatefulSet replaces a pod only once it is known to have stopped. */
const awaitedPod: Source = (view, map) => {
  if (map.grouping !== 'workload' || view.sites.some(({ name }) => evictionWaitText(view, name))) return undefined
  const pod = view.workloads.map(({ name }) => awaitedPodOf(view, name)).find(Boolean)
  const caller = pod && runningSidesOf(view, map).find(({ site }) => site !== siteOfPod(map, pod.name))
  const column = caller?.columns.find(({ name }) => name === pod!.workload)
  if (!column) return undefined
  const x = centreOf(column.box).x + 44 * inwardsOf(map, caller!.site)
  return { ...alongLane(map, 'vraiment mort\u202F?', x, topOf(podBox(map, pod!.name)!, 34)), tone: 'bad' }
}

/** The lane has room for one story, so the first that applies is drawn. */
export function arrowsOf(view: PlatformView, map: PlatformMap): NamedArrows[] {
  const stories = [[lostEntryPoint], [awaitedPod], [databaseCall, promotion], [mirroring]]
  return stories.map(story => story.flatMap(source => source(view, map) ?? [])).find(({ length }) => length) ?? []
}
