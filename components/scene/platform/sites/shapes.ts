/** Where a pod or a control plane is drawn in its box, which is also where its messages start and end. */
import { centreOf, type Box, type Point } from '../../kit/layout.ts'
import { measureText } from '../../kit/text.ts'

/** With `r`, the layout has chosen the radius, and the shape is centred. */
type Slot = Box & { readonly r?: number }

const MIN_SIZE_WITH_CAPTION = 90
const CAPTION_HEIGHT = 28
/** From a pod's centre to that of the status beside it. */
const STALE_STATUS_OFFSET = { map: 166, phone: 128 }
const PHONE_STALE_STATUS_WIDTH = 140

export const fitsCaption = ({ width, height }: Box, caption: string) =>
  height >= MIN_SIZE_WITH_CAPTION && (width >= MIN_SIZE_WITH_CAPTION || measureText(caption, 24) < width - 4)

export function podShapeOf(box: Slot, caption: 'above' | 'below' | 'none') {
  const { x, y } = centreOf(box)
  if (box.r) return { x, y, r: box.r }
  const captionHeight = caption !== 'none' && box.height >= MIN_SIZE_WITH_CAPTION ? CAPTION_HEIGHT : 0
  return {
    x,
    y: y + (caption === 'above' ? captionHeight : -captionHeight) / 2,
    r: Math.min(48, box.width * 0.47, (box.height - captionHeight) * 0.46),
  }
}

/**
 * Where to say that the API still reports a dead pod as Running: a chip at (x, y), and its label at `labelY`. A tall
 * box, which a narrow site has, stacks them above the pod. Otherwise they go beside it: outwards on the map, and to
 * the right on a phone.
 */
export function staleStatusPlaceOf(box: Box, { x, y, r }: Point & { r: number }, inwards?: number) {
  const top = y - r
  if (box.height > 1.5 * box.width) return { x, y: top - 44, labelY: top - 90, width: Infinity, replacesCaption: true }
  const beside = { y, labelY: top - 22, replacesCaption: false }
  return inwards
    ? { ...beside, x: x - inwards * STALE_STATUS_OFFSET.map, width: Infinity }
    : { ...beside, x: x + STALE_STATUS_OFFSET.phone, width: PHONE_STALE_STATUS_WIDTH }
}

/** An etcd member sits lower in its box, under the room for its crown. */
export function voterShapeOf(box: Slot, isMember = true) {
  const { x, y } = centreOf(box)
  if (box.r) return { x, y, r: box.r }
  const r = Math.min(56, box.width * 0.38, box.height * (isMember ? 0.31 : 0.4))
  return { x: x - (box.width < 100 ? 6 : 0), y: y + (isMember ? r * 0.4 : -6), r }
}
