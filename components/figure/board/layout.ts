/** Computes the SVG positions of the sites and control planes on the interactive quorum board. */
import type { Board } from './board.ts'
import { CANVAS, centreOf, grid, interiorOf, PORTRAIT_WIDTH, sceneLayout, type Point } from '../../scene/kit/layout.ts'

const HEIGHT = 310
/** A single site is not drawn, which leaves room for the votes under its control planes. */
const VOTES_HEIGHT = 126
const MAX_SINGLE_SITE_HEIGHT = 450

export interface VoterPlace extends Point {
  readonly r: number
}

/** @param heightRatio the height of the drawing's box over its width. A wide single site grows to fill that box. */
export function boardLayout({ sites, controlPlanes }: Board, isPortrait = false, heightRatio = 0) {
  const room = sites.length === 1 && !isPortrait ? Math.round(heightRatio * CANVAS.width) : 0
  const height = Math.min(MAX_SINGLE_SITE_HEIGHT, Math.max(HEIGHT, room))
  const votesTop = height - VOTES_HEIGHT
  const maxRadius = sites.length === 1 ? 80 + (height - HEIGHT) / 4 : 64
  // On a phone the sites stay side by side, which leaves room for the controls.
  const narrow = { canvas: { ...CANVAS, width: PORTRAIT_WIDTH }, gap: 28 }
  const layout = sceneLayout(sites, { footer: CANVAS.height - HEIGHT - 20, ...(isPortrait && narrow) })
  const voters: Record<string, VoterPlace> = {}
  for (const site of sites) {
    const names = controlPlanes.filter(each => each.site === site).map(({ name }) => name)
    const interior =
      sites.length === 1 ? { ...layout.sites[site], y: 0, height: votesTop } : interiorOf(layout.sites[site])
    const columns = interior.width / names.length >= 100 ? names.length : Math.ceil(names.length / 2)
    grid(interior, names.length, columns).forEach((cell, i) => {
      voters[names[i]] = {
        ...centreOf(cell),
        r: Math.min(maxRadius, cell.width / 2 - 6, cell.height / 2 - 6),
      }
    })
  }
  return { ...layout, height, votesTop, voters }
}
