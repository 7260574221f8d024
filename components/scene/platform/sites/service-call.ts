import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { centreOf } from '../../kit/layout.ts'
import { areLinked, drawnPrimaryOf, isSiteLost } from '../contents.ts'
import type { PlatformLayout } from './layout.ts'

/** The Service's arrow to the database's primary: from the nearest caller on another site, or else on its own. */
export function serviceCallOf(view: PlatformView, { siteLayouts }: PlatformLayout) {
  const primary = drawnPrimaryOf(view)
  const places = siteLayouts.flatMap(({ site, pods }) =>
    pods.map(({ name, box }) => ({ site, name, ...centreOf(box) })),
  )
  const to = places.find(({ name }) => name === primary)
  if (!to) return undefined
  const callers = places
    .filter(({ name, site }) => !isSiteLost(view, site) && view.service?.endpoints.some(each => each.name === name))
    .sort((a, b) => Math.abs(a.x - to.x) - Math.abs(b.x - to.x))
  const from = callers.find(({ site }) => site !== to.site) ?? callers.at(0)
  if (!from) return undefined
  const isDead = !view.pods.some(pod => pod.name === primary && pod.alive)
  const isBroken = isDead || !areLinked(view, from.site, to.site)
  const label = `Service : vise ${primary}${isDead ? ', qui est mort' : isBroken ? ', qui est injoignable' : ''}`
  const attributes = { 'class': { service: true, dead: isBroken }, 'role': 'img', 'aria-label': label }
  return { from, to, isBroken, attributes }
}
