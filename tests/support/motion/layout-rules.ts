/** What a picture needs to be read, whatever the simulated state. */
import {
  boundsOf,
  byClass,
  distanceTo,
  findAll,
  isWithin,
  nameOf,
  overlapOf,
  radiusOf,
  textsIn,
  TOUCH,
  type Bounds,
  type Shape,
} from './shapes.ts'

type Rule = (picture: { readonly root: Shape }) => string[]

const GOLD = 'var(--gold)'
const MAX_GOLD = 2

export const showsSites: Rule = ({ root }) => (byClass(root, 'site').length === 0 ? ['no site is drawn'] : [])

export const messagesHideNothing: Rule = ({ root }) => {
  const messages = byClass(root, 'message')
  if (messages.length === 0) return []
  const obstacles = [
    ...labelsIn(root),
    ...['terminal', 'setting'].flatMap(kind =>
      byClass(root, kind).map(shape => ({ name: `a ${kind}`, bounds: boundsOf(shape) })),
    ),
  ]
  const [voters, highlights] = [byClass(root, 'voter'), highlightsIn(root)]
  return messages
    .map(boundsOf)
    .flatMap(bounds => [
      ...obstacles.filter(each => overlapOf(each.bounds, bounds) > TOUCH).map(({ name }) => `a message covers ${name}`),
      ...voters
        .filter(voter => distanceTo(bounds, voter) < radiusOf(voter) - TOUCH)
        .map(voter => `a message overlaps ${nameOf(voter)}`),
      ...highlights.filter(highlight => covers(bounds, highlight)).map(() => 'a message covers a highlight'),
    ])
}

export const labelsAreApart: Rule = ({ root }) =>
  labelsIn(root).flatMap((label, i, labels) =>
    labels
      .slice(i + 1)
      .filter(other => overlapOf(label.bounds, other.bounds) > TOUCH)
      .map(other => `${label.name} overlaps ${other.name}`),
  )

/** Shapes under the same `data-group`, such as the pods of one application, are one thing. */
export const littleIsGold: Rule = ({ root }) => {
  const groupOf = (shape?: Shape): string | undefined =>
    shape && (shape.attributes['data-group'] ?? groupOf(shape.parent))
  const { size } = new Set(highlightsIn(root).map(shape => groupOf(shape) ?? shape.parent))
  return size > MAX_GOLD ? [`${size} things are gold`] : []
}

const labelsIn = (root: Shape) =>
  textsIn(root)
    .filter(text => !isWithin(text, 'message'))
    .map(label => ({ name: `“${label.text}”`, bounds: boundsOf(label) }))

const highlightsIn = (root: Shape) =>
  findAll(root, ({ attributes }) => attributes.fill === GOLD || attributes.stroke === GOLD).filter(
    shape => !isWithin(shape, 'message'),
  )

/** A message may travel inside a frame. A highlighted link has no bounds, since it is the messages' own lane. */
function covers(message: Bounds, highlight: Shape): boolean {
  const { left, top, right, bottom } = boundsOf(highlight)
  if (highlight.tag === 'circle')
    return distanceTo(message, { x: (left + right) / 2, y: (top + bottom) / 2 }) < (right - left) / 2 - TOUCH
  const isInside = Math.min(message.left - left, message.top - top, right - message.right, bottom - message.bottom) > 0
  return overlapOf({ left, top, right, bottom }, message) > TOUCH && !(isInside && highlight.attributes.fill !== GOLD)
}
