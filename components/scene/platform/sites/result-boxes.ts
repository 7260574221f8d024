/** Shares the result's place between the Pending pods and the customers' faces. */
import { drawnSpreadConstraintOf } from '../../../../core/drawing/spread-subject.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { centreOf, splitTop, type Point } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import { faceCountOf } from '../labels.ts'
import type { PlatformLayout } from './layout.ts'

export const FACES_WIDTH = 440
/** As `KitFaces` draws them. */
const FACE_SPACING = 70
const PENDING_HEIGHT = { plain: 34, withSpread: 84 }

/** A band already says what its pod waits for. */
export const pendingPodsOf = (view: PlatformView, layout: PlatformLayout) =>
  layout.bands ? [] : view.pods.filter(pod => pod.node === '' && pod.why !== 'none')

export function resultBoxesOf(view: PlatformView, layout: PlatformLayout) {
  const { result } = layout
  const aboveResult = { ...result, y: result.y - 24, height: PENDING_HEIGHT.plain }
  if (isMap(layout)) return { result, pending: view.sites.length > 2 ? aboveResult : layout.middle }
  // A scene about topology spread always keeps their room.
  const plainHeight = Math.sign(pendingPodsOf(view, layout).length) * PENDING_HEIGHT.plain
  const [pending, rest] = splitTop(result, drawnSpreadConstraintOf(view) ? PENDING_HEIGHT.withSpread : plainHeight)
  return { result: rest, pending }
}

/** On a phone, the centre and radius of the rightmost face. */
export function lastFaceOf(view: PlatformView, layout: PlatformLayout): Point & { r: number } {
  const { result } = resultBoxesOf(view, layout)
  const { x, y } = centreOf(result)
  return { x: x + (FACE_SPACING * (faceCountOf(view.service!) - 1)) / 2, y: y - 22, r: 0.38 * FACE_SPACING }
}
