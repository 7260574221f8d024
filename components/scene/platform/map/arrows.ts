/** The named arrows of the message lane: who depends on what, and who acts on what. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import type { Tone } from '../../../../core/drawing/tones.ts'
import { centreOf, type Box, type Point } from '../../kit/layout.ts'
import type { MessageEnds } from '../../kit/message-ends.ts'
import { isBlocked } from '../../topology/labels.ts'
import { areLinked, drawnPrimaryOf, isRestartingVms, isSiteLost } from '../contents.ts'
import { podBox, siteLayoutOf } from '../layout.ts'
import { linkBetween } from '../links.ts'
import { serviceCallOf } from '../service-call.ts'
import { isStorageLinkInFocus } from '../storage-sides.ts'
import type { PlatformMap } from './layout.ts'
import { inwardsOf, loadBalancerIconOf } from './routes.ts'

interface NamedArrows {
  readonly label?: Point & { readonly text: string }
  readonly tone: Tone
  readonly arrows: readonly (readonly Point[])[]
  readonly attributes?: object
  /** The copies of a disk's writes, which follow an arrow. */
  readonly writes?: MessageEnds & { readonly route: readonly Point[] }
}
type Source = (view: PlatformView, map: PlatformMap, focus: readonly string[]) => NamedArrows | undefined

/** From a pod's centre to the end of an arrow. */
const POD_CLEARANCE = 50
/** From the middle of the A–B link to a message that clears the link's label. */
const LABEL_CLEARANCE = 150

/** Clear of the pods' captions. */
const yOf = ({ rows }: PlatformMap) => rows.messages - 16

function alongLane(map: PlatformMap, text: string, x: number, to: Point, y = yOf(map)) {
  const bend = { x: to.x - Math.sign(to.x - x) * Math.min(Math.abs(to.x - x), Math.abs(to.y - y)), y }
  return { label: { text, x, y }, arrows: [[{ x, y }, bend, to]] }
}

/** Between A and B, it is drawn up to the link and on from it, since a red line on a link means a cut. */
function throughLink(view: PlatformView, map: PlatformMap, text: string, x: number, to: Point) {
  const { label, arrows } = alongLane(map, text, x, to)
  const [from, far] = (x < to.x ? [0, 1] : [1, 0]).map(i => view.sites.at(i)?.name ?? '')
  const [entry, exit] = linkBetween(map, from, far)?.points ?? []
  if (!entry || [entry, exit].some(end => (x - end.x) * (to.x - end.x) > 0)) return { label, arrows }
  const onward = isBlocked(view.links, from, far) ? [] : alongLane(map, text, exit.x, to, exit.y).arrows
  return { label: { ...label, y: entry.y - 6 }, arrows: [[{ x, y: entry.y }, entry], ...onward] }
}

const topOf = (box: Box, clearance = 0): Point => ({ x: centreOf(box).x, y: box.y - clearance })
const siteOfPod = ({ siteLayouts }: PlatformMap, pod: string) =>
  siteLayouts.find(({ pods }) => pods.some(({ name }) => name === pod))?.site
const runningSidesOf = (view: PlatformView, map: PlatformMap) =>
  map.siteLayouts.slice(0, 2).filter(({ site }) => !isSiteLost(view, site))

const databaseCall: Source = (view, map) => {
  const call = serviceCallOf(view, map)
  if (!call) return undefined
  const { from: caller, to, isBroken, attributes } = call
  const look = { tone: isBroken ? 'bad' : 'ink', attributes } as const
  const step = POD_CLEARANCE * Math.sign(to.x - caller.x)
  const [start, end] = [caller.x + 0.8 * step, to.x - step]
  const corner = { x: end, y: to.y - 30 }
  if (!isFloorClear(map, start, end) || isBlocked(view.links, caller.site, to.site))
    return { ...throughLink(view, map, 'Service', caller.x, corner), ...look }
  const y = map.rows.messages + 34
  if (caller.site === to.site) {
    const arrow = [start, end].map(x => ({ x, y: to.y }))
    return { label: { text: 'Service', x: (start + end) / 2, y: y - 4 }, arrows: [arrow], ...look }
  }
  const { label, arrows } = alongLane(map, 'Service', end - 2.5 * step, corner, y)
  return { label, arrows: [[{ x: start, y: to.y - 22 }, { x: start + step, y }, ...arrows[0]]], ...look }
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
  const arrow = [{ x, y: operator.y + operator.height }, topOf(primary, 8)]
  return { tone: 'good', arrows: [arrow] }
}

const lostEntryPoint: Source = (view, map) => {
  const lost = map.siteLayouts.find(({ site }) => view.entryPoint?.isDown && view.entryPoint.api.sites.includes(site))
  const caller = runningSidesOf(view, map).find(each => each !== lost)
  if (!lost?.loadBalancer || !caller) return undefined
  const { x, y } = loadBalancerIconOf(lost.loadBalancer, inwardsOf(map, lost.site))
  const callerX = centreOf(map.sites[caller.site]).x
  return { ...throughLink(view, map, 'kubectl et kubelets', callerX, { x, y: y - 56 }), tone: 'bad' }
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
  const label = {
    text: 'vSphere HA relance les VM',
    x,
    y: isTopTaken ? map.rows.messages : map.lanes[site].above.y + 10,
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
