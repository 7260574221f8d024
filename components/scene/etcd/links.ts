/** Looks up the links of the etcd scene. */
import type { EtcdView, LinkView } from '../../../sim/ui/etcd.ts'
import { linkBetween } from '../topology/menu-items.ts'

export function isSiteTrafficBlocked(view: EtcdView, from?: string, to?: string): boolean {
  return view.links.some(
    l =>
      l.kind === 'site' &&
      ((l.from === from && l.to === to && (l.cut === 'both' || l.cut === 'forward')) ||
        (l.from === to && l.to === from && (l.cut === 'both' || l.cut === 'backward'))),
  )
}

/** Finds a site or member link. Undefined for members whose sites are partitioned, as its own state is unknown. */
export function linkOf(view: EtcdView, from: string, to: string): LinkView | undefined {
  const link = linkBetween(view.links, { from, to })
  return link?.kind === 'member' && crossesPartition(view, link) ? undefined : link
}

/** In whichever direction the view lists it. */
export const memberLinkOf = ({ links }: EtcdView, a: string, b: string) =>
  links.find(({ kind, from, to }) => kind === 'member' && ((from === a && to === b) || (from === b && to === a)))

/** Whether the sites of two members are cut off from each other, in either direction. */
export function crossesPartition(view: EtcdView, { from, to }: LinkView): boolean {
  const [a, b] = [from, to].map(name => view.members.find(m => m.name === name)?.site)
  return isSiteTrafficBlocked(view, a, b) || isSiteTrafficBlocked(view, b, a)
}

export const membersReachableFrom = (view: EtcdView, site?: string) =>
  view.members.filter(m => m.status !== 'down' && !isSiteTrafficBlocked(view, site, m.site))
