/** Computes the SVG positions of the sites and control planes on the interactive quorum board. */
import type { Board } from './board.ts'
import { CANVAS, centreOf, grid, interiorOf, PORTRAIT_WIDTH, sceneLayout, type Point } from '../../scene/kit/layout.ts'

const HEIGHT = 310
/** A single site is not drawn, which leaves room for the votes under its control planes. */
export const VOTES_TOP = 184

export interface VoterPlace extends Point {
  readonly r: number
}

export function boardLayout({ sites, controlPlanes }: Board, isPortrait = false) {
  // On a phone the sites stay side by side, which leaves room for the controls.
  const narrow = { canvas: { ...CANVAS, width: PORTRAIT_WIDTH }, gap: 28 }
  const layout = sceneLayout(sites, { footer: CANVAS.height - HEIGHT - 20, ...(isPortrait && narrow) })
  const voters: Record<string, VoterPlace> = {}
  for (const site of sites) {
    const names = controlPlanes.filter(each => each.site === site).map(({ name }) => name)
    const interior =
      sites.length === 1 ? { ...layout.sites[site], y: 0, height: VOTES_TOP } : interiorOf(layout.sites[site])
    const columns = interior.width / names.length >= 100 ? names.length : Math.ceil(names.length / 2)
    grid(interior, names.length, columns).forEach((cell, i) => {
      voters[names[i]] = {
        ...centreOf(cell),
        r: Math.min(sites.length === 1 ? 80 : 64, cell.width / 2 - 6, cell.height / 2 - 6),
      }
    })
  }
  return { ...layout, height: HEIGHT, voters }
}
