/** Where a pod or a control plane is drawn in its box, which is also where its messages start and end. */
import { centreOf, type Box } from '../kit/layout.ts'
import { measureText } from '../kit/text.ts'

/** With `r`, the layout has chosen the radius, and the shape is centred. */
type Slot = Box & { readonly r?: number }

const MIN_SIZE_WITH_CAPTION = 90
const CAPTION_HEIGHT = 28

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

/** An etcd member sits lower in its box, under the room for its crown. */
export function voterShapeOf(box: Slot, isMember = true) {
  const { x, y } = centreOf(box)
  if (box.r) return { x, y, r: box.r }
  const r = Math.min(56, box.width * 0.38, box.height * (isMember ? 0.31 : 0.4))
  return { x: x - (box.width < 100 ? 6 : 0), y: y + (isMember ? r * 0.4 : -6), r }
}
