/** Geometry of the cover, shared by the static and the simulated drawing. */
import type { Box } from '../scene/kit/layout.ts'
import type { EndpointPositions } from '../scene/message-curves.ts'

export interface CoverLayout extends EndpointPositions {
  readonly width: number
  readonly sites: { readonly A: Box; readonly B: Box }
}

export const MEMBER_RADIUS = 48

export function coverLayout(narrow = false): CoverLayout {
  const leftOfB = narrow ? 520 : 696
  const site = (x: number, width: number) => ({ x, y: 64, width, height: 248 })
  const member = (x: number) => ({ x, y: 238, outline: { radius: MEMBER_RADIUS } })
  return {
    width: leftOfB + 284,
    sites: { A: site(43, 421), B: site(leftOfB, 241) },
    members: { m1: member(152), m2: member(356), m3: member(leftOfB + 120) },
    clients: {},
  }
}
