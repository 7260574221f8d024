/** The drawn links between sites, as messages use them. */
import { linkName } from '../../../core/drawing/link-name.ts'
import { linkAll, straightLink, type LinkPlace, type SceneLayout } from '../kit/layout.ts'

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
  const names = Object.keys(layout.sites)
  const links = linkAll(names, (i, j) => {
    const link = linkBetween(layout, names[i], names[j])!
    const [start, end] = link.points.map(({ x }) => ({ x, y }))
    return isBypass(layout, names[i], names[j]) ? link : { ...straightLink(start, end), label: undefined }
  })
  return { ...layout, links }
}
