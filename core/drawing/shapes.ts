/**
 * Shorthands for the data of a picture. A shape takes its centre (x, y), then its size or width. A box is
 * [left, top, width, height].
 */
import type { IconName } from '../../core/drawing/icon-names.ts'
import type { Choose } from './orientation.ts'
import type { Bounds, Shape, Zone } from './picture.ts'

type Options = Partial<Shape>

const around = (x: number, y: number, width: number, height = width): Bounds => [
  x - width / 2,
  y - height / 2,
  width,
  height,
]

export function icon(name: IconName, x: number, y: number, size: number, options?: Options): Shape {
  return { kind: 'icon', icon: name, label: '', at: around(x, y, size), ...options }
}

export function member(label: string, x: number, y: number, radius: number, options?: Options): Shape {
  return { kind: 'member', label, at: around(x, y, 2 * radius), ...options }
}

export function pod(x: number, y: number, options?: Options): Shape {
  return { kind: 'pod', label: '', at: around(x, y, 96), ...options }
}

/** Wraps on two lines if it is wider than `width`. */
export function text(label: string, x: number, y: number, width: number, options?: Options): Shape {
  return { kind: 'text', label, at: around(x, y, width, 0), ...options }
}

export function box(kind: Shape['kind'], label: string, at: Bounds, options?: Options): Shape {
  return { kind, label, at, ...options }
}

/** Sites A and B side by side, centred on x = 265 and 903, or 129 and 471 in portrait. */
export function twoSites(choose: Choose, height: number): Zone[] {
  const width = choose(530, 258)
  return [
    { id: 'A', at: [0, 0, width, height], tone: 'a' },
    { id: 'B', at: [choose(638, 342), 0, width, height], tone: 'b' },
  ]
}

export const siteLink = (choose: Choose, y: number): Shape =>
  box('link', '', [choose(522, 250), y - 4, choose(124, 100), 8])
