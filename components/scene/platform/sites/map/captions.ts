/** The words inside a site: one caption for its control planes, and one for each workload. */
import type { PlatformView, PodView } from '../../../../../sim/ui/platform.ts'
import type { Tone } from '../../../../../core/drawing/tones.ts'
import { centreOf, inset, type Box, type Point } from '../../../kit/layout.ts'
import { measureText } from '../../../kit/text.ts'
import { drawnPrimaryOf, hasSpreadControlPlanes, isOverloaded, isSiteLost, reachableVoters } from '../../contents.ts'
import { podBox, siteLayoutOf } from '../layout.ts'
import { podAppearanceOf } from '../../pod-appearance.ts'
import type { PlatformMap } from './layout.ts'
import { areRequestsFromAbove } from './routes.ts'

interface Caption extends Point {
  readonly text: string
  readonly width: number
  readonly tone?: Tone
}

const MAX_CAPTIONS_IN_ROW = 3
export const CAPTION_SIZE = 26
/** From the centre of a voter or a pod, clear of its highlight. */
const CAPTION_DISTANCE = 68

export function captionsOf(view: PlatformView, map: PlatformMap, site: string, showsRole: boolean): Caption[] {
  const { above } = map.lanes[site]
  const voters = { x: centreOf(above).x, y: map.rows.voters - CAPTION_DISTANCE, width: above.width + 16 }
  const { hasOperatorOnTop, columns } = siteLayoutOf(map, site)
  const isUpstairsFree = !hasOperatorOnTop && map.grouping !== 'node'
  return [
    ...(isUpstairsFree ? [{ ...voters, ...votersTextOf(view, site, showsRole) }] : []),
    ...(hasOperatorOnTop ? operatorCaptionsOf(view, map, site) : []),
    ...columns.flatMap(({ name, box }) => workloadCaptionsOf(view, map, site, name, box)),
  ].filter(({ text }) => text)
}

const podsOf = (view: PlatformView, map: PlatformMap, site: string, workload: string) =>
  view.pods.filter(pod => pod.workload === workload && siteLayoutOf(map, site).pods.some(p => p.name === pod.name))

function votersTextOf(view: PlatformView, site: string, showsRole: boolean): Pick<Caption, 'text' | 'tone'> {
  const own = view.vms.filter(vm => vm.role === 'control-plane' && vm.site === site)
  const members = view.store?.members.filter(({ name }) => own.some(vm => vm.name === name)) ?? []
  // A crown or a warning is drawn in the caption's place.
  const isTaken =
    own.some(vm => vm.status === 'booting' || vm.isolated) ||
    members.some(({ role, panicked }) => panicked || (showsRole && role === 'leader'))
  if (own.length === 0 || isSiteLost(view, site) || isTaken || view.store?.isSplit) return { text: '' }
  const reached = reachableVoters(view, site)
  const isMinority = reached.some(vm => vm.site === site) && reached.length < view.controlPlane.quorum
  if (hasSpreadControlPlanes(view)) {
    const isCutOff = isMinority && view.links.some(link => link.cut)
    return { text: isCutOff ? `${reached.length} voix ici` : '', tone: 'bad' }
  }
  if (isMinority) return { text: own.length > 1 ? 'bien vivants' : 'bien vivant', tone: 'good' }
  return { text: own.length > 1 ? 'control planes' : 'control plane' }
}

function operatorCaptionsOf(view: PlatformView, map: PlatformMap, site: string): Caption[] {
  const pods = podsOf(view, map, site, view.operator)
  const { x, y } = centreOf(podBox(map, pods[0].name)!)
  const state = pods.some(pod => pod.isRestarting) ? 'redémarre' : ''
  return [
    within(map.lanes[site].above, 'opérateur', { x, y: y - CAPTION_DISTANCE }),
    { ...within(map.lanes[site].above, state, { x, y: y + CAPTION_DISTANCE }), tone: 'bad' },
  ]
}

function workloadCaptionsOf(view: PlatformView, map: PlatformMap, site: string, name: string, box: Box): Caption[] {
  const { columns, storage, loadBalancer } = siteLayoutOf(map, site)
  const pods = podsOf(view, map, site, name)
  const isAlone = columns.length + storage.length === 1 && !loadBalancer
  const room = isAlone ? inset(map.lanes[site].above, 20) : inset(box, 3)
  const appearanceOf = (pod: PodView) => podAppearanceOf(view, pod, podBox(map, pod.name)!, false)
  // Arrows reach the database from above, and no customer passes under it.
  if (name === view.database)
    return pods.map(pod => {
      const { caption, box: slot } = appearanceOf(pod)
      const formerRole = pod.role === 'former-primary' ? 'ex-primaire' : 'réplica'
      const role = caption === name && drawnPrimaryOf(view) !== '' ? formerRole : caption
      const point = { x: centreOf(slot).x, y: centreOf(slot).y + CAPTION_DISTANCE }
      return within(pods.length > 1 ? slot : room, role, point)
    })
  const texts = pods.map(pod => {
    const { displayState, caption } = appearanceOf(pod)
    if (displayState === 'released') return `${name} ${caption}`
    if (isAlone && isOverloaded(view, pod.name)) return `${name}, en surcharge`
    if (displayState !== 'isolated' || !isAlone) return caption
    return pod.status === 'Terminating' ? 'évincé, mais tourne encore' : `${name}, sans API`
  })
  if (pods.length === 0) return []
  const text = new Set(texts).size === 1 ? texts[0] : name
  const index = columns.findIndex(column => column.name === name)
  // Past the second column of a crowded row, captions alternate below and above, which leaves each more room.
  const isAlternating = columns.length > MAX_CAPTIONS_IN_ROW && index > 1 && view.database === ''
  const isBelow = isAlternating
    ? index % 2 === 0
    : name === view.service?.workload && areRequestsFromAbove(map) && map.lanes[site].below.height > 0
  const point = { x: centreOf(box).x, y: isBelow ? box.y + box.height + 18 : box.y + 7 }
  return [within(isAlternating ? inset(box, -14) : room, text, point)]
}

/** As near to a point as the room allows. */
function within({ x: left, width }: Box, text: string, { x, y }: Point): Caption {
  const half = Math.min(width, measureText(text, CAPTION_SIZE)) / 2
  return { text, width, y, x: Math.max(left + half, Math.min(left + width - half, x)) }
}
