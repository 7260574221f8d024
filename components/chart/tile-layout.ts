/** Positions inside the tiles that compare voter layouts. */
import { grid, type Box, type Point } from '../scene/kit/layout.ts'

export const TILE_WIDTH = 204
const PITCH = 28

/** The boxes of sites A, B and C, in the order of a layout's name such as 2/2/1. */
export function tileSites(count: number, height: number): Box[] {
  return grid({ x: 0, y: 0, width: TILE_WIDTH, height }, count, count, 5)
}

/** Centres `count` voters on one or two rows around (0, 0), scaled down if they would leave the site. */
export function tileVoters(count: number, { width }: Box): (Point & { scale: number })[] {
  const columns = count * PITCH <= width - 6 ? count : Math.ceil(count / 2)
  const scale = Math.min(1, (width - 6) / (columns * PITCH))
  return Array.from({ length: count }, (_, i) => {
    const inRow = i < columns ? columns : count - columns
    const row = columns === count ? 0 : Math.floor(i / columns) - 0.5
    return { x: ((i % columns) - (inRow - 1) / 2) * PITCH * scale, y: row * PITCH * scale, scale }
  })
}
