/** Compares each drawn message's sender and receiver with the simulated state. */
import { ADMINISTRATOR, CUSTOMERS } from '../../../components/scene/kit/message-ends.ts'
import { boundsOf, byClass, distanceTo, nameOf, radiusOf, TOUCH, type Shape } from './shapes.ts'

interface Picture {
  readonly root: Shape
  readonly view: unknown
}
type Rule = (picture: Picture) => string[]

const STOPPED_STATUSES = ['down', 'paused', 'lost', 'stuck', 'booting']

/** The other rules could not judge an end that the view does not name. */
export const messagesHaveEnds: Rule = ({ root, view }) => {
  const names = [CUSTOMERS, ADMINISTRATOR, ...byClass(root, 'site').map(nameOf)]
  return byClass(root, 'message')
    .map(endsOf)
    .filter(({ from, to }) => [from, to].some(end => !end || !(names.includes(end) || findNamed(view, end))))
    .map(({ from, to }) => `a message from ${from} to ${to} has an unknown end`)
}

export const deadSendNothing: Rule = ({ root, view }) =>
  byClass(root, 'message').flatMap(message => {
    const { from } = endsOf(message)
    const sender = findNamed(view, from)
    const isSiteDark = byClass(root, 'off').some(site => nameOf(site) === siteOf(view, from))
    const isDead = isSiteDark || sender?.alive === false || STOPPED_STATUSES.includes(sender?.status)
    return isDead ? [`${from} sends while it is stopped`] : []
  })

export const nothingCrossesCut: Rule = ({ root, view }) =>
  byClass(root, 'message').flatMap(message => {
    const { from, to } = endsOf(message)
    const receiver = byClass(root, 'voter').find(voter => nameOf(voter) === to)
    const isInFarSite = isInSiteOf({ root, view }, to, message)
    const touchesReceiver = receiver && distanceTo(boundsOf(message), receiver) < radiusOf(receiver) + TOUCH
    const hasCrossed =
      (isCut(view, siteOf(view, from), siteOf(view, to)) && isInFarSite) || (isCut(view, from, to) && touchesReceiver)
    return hasCrossed ? [`a message from ${from} to ${to} is past a cut`] : []
  })

export const endsOf = ({ attributes }: Shape) => ({ from: attributes['data-from'], to: attributes['data-to'] })

/** Undefined if `name` is on no drawn site. */
export function isInSiteOf({ root, view }: Picture, name: string, message: Shape): boolean | undefined {
  const site = byClass(root, 'site').find(each => nameOf(each) === siteOf(view, name))
  return site && distanceTo(boundsOf(site.children[0]), message) === 0
}

/** Every world's view lists its machines and its sites by name. */
const findNamed = (view: unknown, name?: string) =>
  name
    ? Object.values(view as object)
        .flat()
        .find(item => item?.name === name)
    : undefined

function siteOf(view: unknown, name?: string): string | undefined {
  const thing = findNamed(view, name)
  return thing?.site ?? findNamed(view, thing?.node)?.site ?? name
}

function isCut(view: unknown, from?: string, to?: string): boolean {
  const { links = [] } = view as { links?: { from: string; to: string; cut: string | boolean }[] }
  return links.some(
    link =>
      (link.from === from && link.to === to && [true, 'both', 'forward'].includes(link.cut)) ||
      (link.from === to && link.to === from && [true, 'both', 'backward'].includes(link.cut)),
  )
}
