/** Data model of a static illustration: its zones, shapes and arrows at each click. */
import type { IconName } from '../../core/drawing/icon-names.ts'
import type { TerminalLine } from '../../core/drawing/terminal-line.ts'
import type { Tone } from './tones.ts'

/** Left, top, width, height, in units of the picture's own `size`. */
export type Bounds = readonly [x: number, y: number, width: number, height: number]

/** A labelled area. Tones `a`, `b` and `c` are the sites, and `plain` is not a site. */
export interface Zone {
  readonly id: string
  readonly at: Bounds
  /** A site has its usual heading by default. */
  readonly label?: string
  readonly tone: 'a' | 'b' | 'c' | 'plain'
  readonly lost?: boolean
}

export interface Shape {
  /** Its name in the drawing's file. */
  readonly id?: string
  readonly at: Bounds
  /** A `group` is a labelled outline around other shapes, a `bar` a filled rectangle, and `code` a one-line chip. */
  readonly kind: 'box' | 'member' | 'vm' | 'pod' | 'icon' | 'text' | 'code' | 'terminal' | 'group' | 'bar' | 'link'
  readonly label: string
  /** Secondary label below the shape. */
  readonly sub?: string
  readonly state?: 'leader' | 'lost' | 'pending'
  readonly highlight?: boolean
  readonly tone?: Tone
  readonly icon?: IconName
  /** Font size of a text or a bar. */
  readonly size?: number
  /** A text that is not bold. */
  readonly regular?: boolean
  /** The most lines that a text wraps on. Defaults to 2. */
  readonly maxLines?: number
  /** Drawn over something lost, so in light colours. */
  readonly onDark?: boolean
  readonly lines?: readonly TerminalLine[]
}

/** `from` and `to` are ids of shapes or zones. */
export interface Arrow {
  readonly from?: string
  readonly to?: string
  readonly tone?: Tone
  readonly way: readonly [x1: number, y1: number, x2: number, y2: number]
  /** Its bends. */
  readonly via?: readonly (readonly [x: number, y: number])[]
  readonly label?: string
  /** Centre of the label. Defaults to just above the arrow's midpoint. */
  readonly labelAt?: readonly [x: number, y: number]
}

/** All that is drawn at one click. */
export interface Step {
  /** Above the drawing: one line, or two in portrait. */
  readonly caption?: string
  readonly zones: readonly Zone[]
  /** In drawing order: containers come before their contents. */
  readonly things: readonly Shape[]
  readonly arrows: readonly Arrow[]
}

export interface Picture extends Step {
  readonly alt: string
  readonly size: readonly [width: number, height: number]
  /** The n-th replaces the drawing at click n. */
  readonly steps?: readonly Step[]
  /** The same picture arranged for an upright phone. Without it, this one is scaled down. */
  readonly portrait?: Picture
}

/** Returns what is drawn after `clicks` steps. Extra clicks have no effect. */
export const frameAt = (picture: Picture, clicks: number): Step =>
  picture.steps?.slice(0, Math.max(0, clicks)).at(-1) ?? picture
