/** Reads a scene's markup as a tree of shapes with their places on the canvas. A DOM would be too slow for a film. */
import { measureText } from '../../../components/scene/kit/text.ts'

export interface Bounds {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

export interface Shape {
  readonly tag: string
  readonly attributes: Readonly<Record<string, string>>
  readonly classes: readonly string[]
  readonly parent?: Shape
  readonly children: Shape[]
  /** Its origin on the canvas. Rotations are ignored. */
  readonly x: number
  readonly y: number
  readonly scale: number
  text: string
}

/** Shapes are measured as boxes, so round ones seem to touch by this much before they do. */
export const TOUCH = 4
/** The part of an icon's square of 256 units that it fills. */
const ICON_BOX = [24, 24, 208, 208]

export function parseShapes(markup: string): Shape {
  let open: Shape = { tag: '', attributes: {}, classes: [], children: [], x: 0, y: 0, scale: 1, text: '' }
  for (const [, closes, tag, source, text] of markup
    .replace(/<!--.*?-->/gs, '')
    .matchAll(/<(\/?)(\w+)([^>]*)>([^<]*)/g)) {
    if (closes) {
      open = open.parent!
      continue
    }
    const attributes: Record<string, string> = {}
    const parts = source.split('"')
    for (let i = 1; i < parts.length; i += 2)
      attributes[parts[i - 1].slice(parts[i - 1].lastIndexOf(' ') + 1, -1)] = parts[i]
    let { x, y, scale } = open
    for (const [, kind, a, b] of (attributes.transform ?? '').matchAll(/(translate|scale)\(([^ ,)]+)[ ,]*([^)]*)\)/g)) {
      if (kind === 'scale') scale *= Number(a)
      else [x, y] = [x + scale * Number(a), y + scale * Number(b)]
    }
    const shape: Shape = {
      tag,
      attributes,
      classes: attributes.class?.split(' ') ?? [],
      parent: open,
      children: [],
      x,
      y,
      scale,
      text: text.trim(),
    }
    open.children.push(shape)
    open = shape
  }
  return open
}

export const nameOf = ({ attributes }: Shape) => attributes['data-name']
export const radiusOf = ({ children, scale }: Shape) =>
  scale * Math.min(...children.filter(({ tag }) => tag === 'circle').map(({ attributes }) => Number(attributes.r)))

export const hasClass = ({ classes }: Shape, name: string) => classes.includes(name)
export const isWithin = (shape: Shape | undefined, name: string): boolean =>
  shape !== undefined && (hasClass(shape, name) || isWithin(shape.parent, name))

/** Leaves out what a slide shows only under the pointer. */
export function findAll(root: Shape, matches: (shape: Shape) => boolean, found: Shape[] = []): Shape[] {
  if (hasClass(root, 'pointer-only')) return found
  if (matches(root)) found.push(root)
  for (const child of root.children) findAll(child, matches, found)
  return found
}

/** The rules search each picture many times, and few of its shapes have a class. */
const classedShapes = new WeakMap<Shape, Shape[]>()

export function byClass(root: Shape, name: string): Shape[] {
  if (!classedShapes.has(root))
    classedShapes.set(
      root,
      findAll(root, ({ classes }) => classes.length > 0),
    )
  return classedShapes.get(root)!.filter(shape => hasClass(shape, name))
}

export const textsIn = (root: Shape) => findAll(root, ({ tag, text }) => text !== '' && tag !== 'title')

/** Of its rectangles, circles, pods, icons and texts. */
export function boundsOf(root: Shape): Bounds {
  const all = findAll(root, () => true).flatMap(shape => {
    const box = ownBox(shape)?.map(length => length * shape.scale)
    return box ? [[shape.x + box[0], shape.y + box[1], shape.x + box[0] + box[2], shape.y + box[1] + box[3]]] : []
  })
  const side = (i: number) => all.map(sides => sides[i])
  return {
    left: Math.min(...side(0)),
    top: Math.min(...side(1)),
    right: Math.max(...side(2)),
    bottom: Math.max(...side(3)),
  }
}

/** x, y, width and height. */
function ownBox({ tag, attributes, parent, text }: Shape): number[] | undefined {
  const [x, y, width, height, cx, cy, r] = ['x', 'y', 'width', 'height', 'cx', 'cy', 'r'].map(name =>
    Number(attributes[name] ?? 0),
  )
  if (tag === 'rect') return [x, y, width, height]
  if (tag === 'circle') return [cx - r, cy - r, 2 * r, 2 * r]
  if (tag === 'path') return attributes.transform?.includes('scale') ? ICON_BOX : hexagonBox(attributes.d)
  if (text === '') return undefined
  const { style = '', 'text-anchor': anchor } = tag === 'tspan' ? parent!.attributes : attributes
  const size = Number(/font-size:\s*([\d.]+)/.exec(style)?.[1] ?? 24)
  const length = measureText(text, size, style.includes('font-code'))
  return [x - length * (anchor === 'middle' ? 0.5 : anchor === 'end' ? 1 : 0), y - 0.7 * size, length, 0.7 * size]
}

function hexagonBox(path = ''): number[] | undefined {
  const [, radius, halfWidth] = /^M0 -([\d.]+)L([\d.]+) .*Z$/.exec(path)?.map(Number) ?? []
  return radius ? [-halfWidth, -radius, 2 * halfWidth, 2 * radius] : undefined
}

/** How deep two boxes reach into each other; negative if they are apart. */
export const overlapOf = (a: Bounds, b: Bounds) =>
  Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top)

export const distanceTo = ({ left, top, right, bottom }: Bounds, { x, y }: Pick<Shape, 'x' | 'y'>) =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom))
