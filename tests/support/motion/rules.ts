/** What must hold at every frame of every world. The rules compare the drawn shapes with the simulated state. */
import type { FilmFrame } from './film.ts'
import {
  boundsOf,
  byClass,
  distanceTo,
  findAll,
  isWithin,
  overlapOf,
  parseShapes,
  textsIn,
  type Shape,
} from './shapes.ts'

type Picture = FilmFrame & { readonly root: Shape }
type Rule = (picture: Picture, earlier: readonly Picture[]) => string[]

/** Shapes are measured as boxes, so round ones seem to touch by this much before they do. */
const TOUCH = 4
/** A verdict that lasts less, between two identical ones, cannot be read. */
const MIN_VERDICT_MS = 700
const STOPPED_STATUSES = ['down', 'paused', 'lost', 'stuck', 'booting']

/** One line per fault and click, at its first frame. */
export function findMotionFaults(frames: readonly FilmFrame[]): string[] {
  const pictures = frames.map(frame => ({ ...frame, root: parseShapes(frame.markup) }))
  const faults = new Map<string, string>()
  for (const [i, picture] of pictures.entries()) {
    for (const fault of RULES.flatMap(rule => rule(picture, pictures.slice(0, i)))) {
      const key = `click ${picture.click}: ${fault}`
      if (!faults.has(key)) faults.set(key, `${key}, at ${picture.ms} ms`)
    }
  }
  return [...faults.values()]
}

const crownHasVisibleMajority: Rule = ({ root, view }, earlier) => {
  // The store without a quorum is there to break this rule.
  if (earlier.length === 0 || 'note' in (view as object)) return []
  const wasCrowned = (name: string) => crownedIn(earlier.at(-1)!.root).includes(name)
  const majorities = byClass(root, 'tally')
    .map(countMarks)
    .filter(({ ticks, gaps }) => ticks > gaps)
  return crownedIn(root)
    .filter(name => !wasCrowned(name))
    .flatMap(name => {
      if (majorities.length === 0) return [`${name} is crowned without a majority of ticks`]
      const sinceLastCrown = earlier.slice(earlier.findLastIndex(each => crownedIn(each.root).includes(name)) + 1)
      const votes = sinceLastCrown.flatMap(each => byClass(each.root, 'granted-vote'))
      const isAlone = majorities.some(({ ticks }) => ticks === 1)
      return isAlone || votes.some(vote => endsOf(vote).to === name)
        ? []
        : [`${name} is crowned, but no vote reached it`]
    })
}

const deadSendNothing: Rule = ({ root, view }) =>
  byClass(root, 'message').flatMap(message => {
    const { from } = endsOf(message)
    const sender = findNamed(view, from)
    const isSiteDark = byClass(root, 'off').some(site => nameOf(site) === siteOf(view, from))
    const isDead = isSiteDark || sender?.alive === false || STOPPED_STATUSES.includes(sender?.status)
    return from && isDead ? [`${from} sends while it is stopped`] : []
  })

const nothingCrossesCut: Rule = ({ root, view }) =>
  byClass(root, 'message').flatMap(message => {
    const { from, to } = endsOf(message)
    const farSite = byClass(root, 'site').find(site => nameOf(site) === siteOf(view, to))
    const receiver = byClass(root, 'voter').find(voter => nameOf(voter) === to)
    const isInFarSite = farSite && distanceTo(boundsOf(farSite.children[0]), message) === 0
    const touchesReceiver = receiver && distanceTo(boundsOf(message), receiver) < radiusOf(receiver) + TOUCH
    const hasCrossed =
      (isCut(view, siteOf(view, from), siteOf(view, to)) && isInFarSite) || (isCut(view, from, to) && touchesReceiver)
    return hasCrossed ? [`a message from ${from} to ${to} is past a cut`] : []
  })

const messagesHideNothing: Rule = ({ root }) => {
  const messages = byClass(root, 'message')
  if (messages.length === 0) return []
  const labels = textsIn(root)
    .filter(text => !isWithin(text, 'message'))
    .map(label => ({ text: label.text, bounds: boundsOf(label) }))
  const voters = byClass(root, 'voter')
  return messages
    .map(boundsOf)
    .flatMap(bounds => [
      ...labels
        .filter(label => overlapOf(label.bounds, bounds) > TOUCH)
        .map(({ text }) => `a message covers “${text}”`),
      ...voters
        .filter(voter => distanceTo(bounds, voter) < radiusOf(voter) - TOUCH)
        .map(voter => `a message overlaps ${nameOf(voter)}`),
    ])
}

const verdictDoesNotFlicker: Rule = (picture, earlier) =>
  ['consequence', 'outcome', 'faces', 'tally', 'verdict'].flatMap(part => {
    const recent = earlier.filter(({ click, ms }) => click === picture.click && picture.ms - ms <= MIN_VERDICT_MS)
    if (recent.length < 2) return []
    const [now, before] = [picture, recent.at(-1)!].map(each => verdictOf(each, part))
    const isBack = now !== before && recent.some(each => verdictOf(each, part) === now)
    return isBack ? [`the ${part} flickers through “${before}”`] : []
  })

const RULES = [crownHasVisibleMajority, deadSendNothing, nothingCrossesCut, messagesHideNothing, verdictDoesNotFlicker]

const nameOf = ({ attributes }: Shape) => attributes['data-name']
const endsOf = ({ attributes }: Shape) => ({ from: attributes['data-from'], to: attributes['data-to'] })
const radiusOf = ({ children, scale }: Shape) =>
  scale * Math.min(...children.filter(({ tag }) => tag === 'circle').map(({ attributes }) => Number(attributes.r)))

const crownedIn = (root: Shape) =>
  byClass(root, 'voter')
    .filter(voter => byClass(voter, 'crown').length > 0)
    .map(nameOf)

const countMarks = ({ children }: Shape) => ({
  ticks: children.filter(({ tag }) => tag === 'path').length,
  gaps: children.filter(({ tag }) => tag === 'circle').length,
})

/** Its words and colours. A running count or clock is the same verdict. */
const verdictOf = ({ root }: Picture, part: string) =>
  byClass(root, part)
    .flatMap(shape => findAll(shape, ({ tag, text }) => tag === 'path' || text !== ''))
    .map(({ text, attributes }) => text.replace(/\d[\d\s,]*/g, '#') || attributes.fill)
    .join(' ')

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
