/** The state of network links and its French labels, for all simulations. Latency is displayed as a round trip. */
import { latencyText } from '../../../sim/ui/numbers.ts'
import type { LinkView } from '../../../sim/ui/topology.ts'

/**
 * `normal` is the one-way latency before any slowdown. Not every simulation models direction, latency and bandwidth
 * (bytes/s).
 */
export interface AnyLink
  extends Pick<LinkView, 'from' | 'to'>, Partial<Pick<LinkView, 'latency' | 'roundTrip' | 'normal'>> {
  readonly cut: LinkView['cut'] | boolean
  readonly bandwidth?: number
  readonly normalBandwidth?: number
}

export const isCut = ({ cut }: AnyLink) => cut !== 'none' && cut !== false
/** In whichever direction the view lists it. */
export const linkBetween = <L extends AnyLink>(links: readonly L[], a?: string, b?: string) =>
  links.find(({ from, to }) => (from === a && to === b) || (from === b && to === a))
export const areLinked = (links: readonly AnyLink[], a: string, b: string) => !linkBetween(links.filter(isCut), a, b)
export const isSaturated = ({ bandwidth = 0, normalBandwidth = 0 }: AnyLink) => bandwidth < normalBandwidth
export const isSlowed = ({ roundTrip, normal }: AnyLink) => normal !== undefined && roundTrip !== 2 * normal

/** Returns the blocked direction of a one-way cut as [from, to], otherwise null. */
export const blockedDirection = ({ cut, from, to }: AnyLink) =>
  cut === 'forward' ? [from, to] : cut === 'backward' ? [to, from] : null

export function isBlocked(links: readonly AnyLink[], from?: string, to?: string): boolean {
  const link = linkBetween(links, from, to)
  return link !== undefined && isCut(link) && blockedDirection(link)?.[0] !== to
}

/** Returns the link's visible label, which may be empty. */
export function linkLabel(link: AnyLink): string {
  if (isCut(link)) return 'coupé'
  if (isSaturated(link)) return 'saturé'
  return link.latency === undefined ? '' : latencyText(link.roundTrip ?? 2 * link.latency)
}

export function describeLinkState(link: AnyLink): string {
  const [label, blocked] = [linkLabel(link), blockedDirection(link)]
  if (blocked) {
    const [from, to] = blocked
    return `coupé de ${from} vers ${to}`
  }
  if (label === '') return 'ouvert'
  if (isCut(link) || isSaturated(link)) return label
  return `${label} aller-retour${isSlowed(link) ? `, au lieu de ${latencyText(2 * link.normal!)}` : ''}`
}

export const describeLinkWithEnds = (link: AnyLink) => `De ${link.from} à ${link.to} : ${describeLinkState(link)}.`

/** The first formatter of a page is slow to create, so none is created while this module loads. */
export const listText = (items: readonly string[]) => new Intl.ListFormat('fr').format(items)
