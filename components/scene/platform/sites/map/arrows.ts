/** The named arrows of the message lane: who depends on what, and who acts on what. */
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import type { Tone } from '../../../../../core/drawing/tones.ts'
import { centreOf, type Box, type Point } from '../../../kit/layout.ts'
import type { MessageEnds } from '../../../kit/message-ends.ts'
import { stopAtObstacle } from '../../../lanes/routes.ts'
import { isBlocked } from '../../../topology/labels.ts'
import { areLinked, drawnPrimaryOf, isRestartingVms, isSiteLost } from '../../contents.ts'
import { podBox, siteLayoutOf } from '../layout.ts'
import { linkBetween } from '../../links.ts'
import { serviceCallOf } from '../service-call.ts'
import { isStorageLinkInFocus } from '../../storage-sides.ts'
import type { PlatformMap } from './layout.ts'
import { inwardsOf, passageThroughLoadBalancer } from './routes.ts'

interface NamedArrows {
  readonly label?: Point & { readonly text: string }
  /** The arrow is too short for a badge, so its label is plain text beside it. */
  readonly isShort?: boolean
  readonly tone: Tone
  readonly arrows: readonly (readonly Point[])[]
  readonly attributes?: object
  /** The copies of a disk's writes, which follow an arrow. */
  readonly writes?: MessageEnds & { readonly route: readonly Point[] }
}
type Source = (view: PlatformView, map: PlatformMap, focus: readonly string[]) => NamedArrows | undefined

/** From a pod's centre to the end of an arrow. */
const POD_CLEARANCE = 50
/** The least length of an arrow that can carry the Service's badge. */
const MIN_BADGE_ROOM = 160
/** From the middle of the A–B link to a message that clears the link's label. */
const LABEL_CLEARANCE = 150

/** Clear of the pods' captions. */
const yOf = ({ rows }: PlatformMap) => rows.messages - 16

function alongLane(map: PlatformMap, text: string, x: number, to: Point, y = yOf(map)) {
  const bend = { x: to.x - Math.sign(to.x - x) * Math.min(Math.abs(to.x - x), Math.abs(to.y - y)), y }
  return { label: { text, x, y }, arrows: [[{ x, y }, bend, to]] }
}

/** One line from `start` to `end`, over the link between A and B if they are on either side of it, or to its cut. */
function overLink(view: PlatformView, map: PlatformMap, start: Point[], end: Point[]): Point[] {
  const [x, farX] = [start[0].x, end.at(-1)!.x]
  const [from, far] = (x < farX ? [0, 1] : [1, 0]).map(i => view.sites.at(i)?.name ?? '')
  const link = linkBetween(map, from, far)
  if (!link || link.points.some(point => (x - point.x) * (farX - point.x) > 0)) return [...start, ...end]
  return isBlocked(view.links, from, far) ? stopAtObstacle(start, link) : [...start, ...link.points, ...end]
}

const topOf = (box: Box, clearance = 0): Point => ({ x: centreOf(box).x, y: box.y - clearance })
const siteOfPod = ({ siteLayouts }: PlatformMap, pod: string) =>
  siteLayouts.find(({ pods }) => pods.some(({ name }) => name === pod))?.site
const runningSidesOf = (view: PlatformView, map: PlatformMap) =>
  map.siteLayouts.slice(0, 2).filter(({ site }) => !isSiteLost(view, site))

const databaseCall: Source = (view, map) => {
  const call = serviceCallOf(view, map)
  // Inside its node, a pod has no clear way to it, and its status says that it is the Service's target.
  if (!call || map.grouping === 'node') return undefined
  const { from: caller, to, isBroken, attributes } = call
  const look = { tone: isBroken ? 'bad' : 'ink', attributes } as const
  const step = POD_CLEARANCE * Math.sign(to.x - caller.x)
  const [start, end] = [caller.x + 0.8 * step, to.x - step]
  const { messages } = map.rows
  const departure = { x: caller.x + step / 2, y: to.y - 34 }
  if (isBlocked(view.links, caller.site, to.site) && isFloorClear(map, start, map.width / 2)) {
    const label = { text: 'Service', x: map.width / 2 - 2 * step, y: messages + 28 }
    return { label, isShort: true, arrows: [overLink(view, map, [departure], [to])], ...look }
  }
  if (!isFloorClear(map, start, end)) {
    const label = { text: 'Service', x: caller.x, y: messages - 6 }
    const descent = [
      { x: end - 1.3 * step, y: messages },
      { x: end, y: to.y - 30 },
    ]
    return { label, arrows: [overLink(view, map, [{ x: caller.x, y: messages }], descent)], ...look }
  }
  if (caller.site === to.site) {
    const arrow = [start, end].map(x => ({ x, y: to.y }))
    return { label: { text: 'Service', x: (start + end) / 2, y: to.y - 28 }, isShort: true, arrows: [arrow], ...look }
  }
  const { entryX } = map.lanes[to.site]
  const landing = [entryX + Math.sign(step) * Math.min(POD_CLEARANCE, Math.abs(end - entryX) / 2), end]
  const arrow = overLink(
    view,
    map,
    [departure],
    landing.map(x => ({ x, y: to.y })),
  )
  const hasRoom = Math.abs(end - landing[0]) > MIN_BADGE_ROOM
  const place = hasRoom ? { x: (landing[0] + end - step / 4) / 2, y: to.y } : { x: map.width / 2, y: messages }
  return { label: { text: 'Service', ...place }, arrows: [arrow], ...look }
}

/** Whether an arrow has room downstairs between two values of x. */
function isFloorClear({ siteLayouts, grouping }: PlatformMap, start: number, end: number): boolean {
  const boxes = siteLayouts.flatMap(({ columns, storage, loadBalancer }) =>
    [...columns, ...storage].map(({ box }) => box).concat(loadBalancer ?? []),
  )
  const isBetween = (box: Box) => (centreOf(box).x - start) * (centreOf(box).x - end) < 0
  return grouping === 'site' && Math.abs(end - start) > POD_CLEARANCE / 2 && !boxes.some(isBetween)
}

const promotion: Source = (view, map) => {
  const { operatorLeader = '', promotionCount } = view.managedDatabase ?? {}
  const [operator, primary] = [operatorLeader, drawnPrimaryOf(view)].map(pod => podBox(map, pod))
  const site = siteOfPod(map, operatorLeader)
  if (!promotionCount || !operator || !primary || site !== siteOfPod(map, drawnPrimaryOf(view))) return undefined
  if (!siteLayoutOf(map, site!).hasOperatorOnTop || !view.controlPlane.answers) return undefined
  const { x } = centreOf(operator)
  const arrow = [{ x, y: operator.y + operator.height }, topOf(primary, 4)]
  return { tone: 'good', arrows: [arrow] }
}

const lostEntryPoint: Source = (view, map) => {
  const lost = map.siteLayouts.find(({ site }) => view.entryPoint?.isDown && view.entryPoint.api.sites.includes(site))
  const caller = runningSidesOf(view, map).find(each => each !== lost)
  const passage = lost && passageThroughLoadBalancer(map, lost.site)
  if (!passage || !caller) return undefined
  const label = { text: 'kubectl et kubelets', x: centreOf(map.sites[caller.site]).x, y: map.rows.messages }
  const isBelowLane = passage.top > label.y
  const end = [label.y, isBelowLane ? passage.top - 14 : passage.foot + 14].map(y => ({ x: passage.x, y }))
  return { label, arrows: [overLink(view, map, [{ x: label.x, y: label.y }], end)], tone: 'bad' }
}

const mirroring: Source = (view, map) => {
  const { sites = [], staleSite } = view.stretchedStorage ?? {}
  const [from, to] = sites.map(site => siteLayoutOf(map, site).storage.find(({ kind }) => kind === 'disks')?.box)
  if (!from || !to || staleSite || !areLinked(view, sites[0], sites[1])) return undefined
  const [there, back] = [from, to].map(box =>
    alongLane(map, 'disques synchrones', centreOf(map.middle).x, topOf(box, -6), map.rows.messages),
  )
  const [, bend] = back.arrows[0]
  const route = [{ x: back.label.x + LABEL_CLEARANCE, y: bend.y }, bend]
  const writes = view.service ? undefined : { from: sites[0], to: sites[1], route }
  return { label: there.label, arrows: [...there.arrows, ...back.arrows], tone: 'ink', writes }
}

/** The round trip that VMware requires between the two sides of a stretched vSAN. It is not simulated. */
const latencyLimit: Source = (view, map, focus) => {
  if (!isStorageLinkInFocus(view, focus)) return undefined
  const [from, to] = view.stretchedStorage!.sites
  return { label: { text: 'moins de 5\u00A0ms', ...linkBetween(map, from, to)!.middle }, tone: 'ink', arrows: [] }
}

/** Above the VMs, or under them if a crown or the operator takes that room. A load gauge leaves it none. */
const restart: Source = (view, map) => {
  const site = runningSidesOf(view, map).find(({ site }) => isRestartingVms(view, site))?.site
  if (!site || siteLayoutOf(map, site).load) return undefined
  const leader = view.store?.members.find(({ role }) => role === 'leader')
  const isTopTaken =
    siteLayoutOf(map, site).hasOperatorOnTop || view.vms.some(vm => vm.name === leader?.name && vm.site === site)
  const x = centreOf(map.sites[site]).x + (isTopTaken ? 0 : 30 * inwardsOf(map, site))
  // The leader's heartbeats take the message lane, unless customers take the request lane.
  const lowerY = view.service ? map.rows.messages : map.rows.requests
  const label = {
    text: 'vSphere HA relance les VM',
    x,
    y: isTopTaken ? lowerY : map.lanes[site].above.y + 10,
  }
  return { label, tone: 'gold', arrows: [] }
}

/** The lane has room for one story, so the first that applies is drawn. */
export function arrowsOf(view: PlatformView, map: PlatformMap, focus: readonly string[]): NamedArrows[] {
  const stories = [[latencyLimit], [restart], [lostEntryPoint], [databaseCall, promotion], [mirroring]]
  return (
    stories.map(story => story.flatMap(source => source(view, map, focus) ?? [])).find(({ length }) => length) ?? []
  )
}
