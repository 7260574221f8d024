/** The drawn links between sites, as messages use them. */
import { linkName } from '../../../core/drawing/link-name.ts'
import { straightLink, type LinkPlace, type SceneLayout } from '../kit/layout.ts'

/** Whether the link passes the third site, which is drawn between its two ends. */
export function isBypass({ sites }: SceneLayout, from: string, to: string): boolean {
  const isBetween = (site: string, axis: 'x' | 'y') =>
    (sites[site][axis] - sites[from][axis]) * (sites[site][axis] - sites[to][axis]) < 0
  return Object.keys(sites).some(site => isBetween(site, 'x') || isBetween(site, 'y'))
}

/** Undefined within one site. */
export const linkBetween = ({ links }: SceneLayout, from: string, to: string): LinkPlace | undefined =>
  links[linkName({ from, to })]

/** Moves the links between neighbouring sites to a height. They have no room for a label. */
export function withLinksAt(layout: SceneLayout, y: number): SceneLayout {
  const links = { ...layout.links }
  for (const from in layout.sites) {
    for (const to in layout.sites) {
      const link = linkBetween(layout, from, to)
      if (!link || isBypass(layout, from, to)) continue
      const [start, end] = link.points.map(({ x }) => ({ x, y }))
      links[linkName({ from, to })] = { ...straightLink(start, end), label: undefined }
    }
  }
  return { ...layout, links }
}
