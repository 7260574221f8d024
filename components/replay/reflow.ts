/** Decides which slides are laid out again for an upright phone. The others keep their shape and are scaled down. */
import type { Frontmatter } from '../../core/frontmatter.ts'

/** This project's layouts. Slidev's own assume a wide canvas. */
const REFLOWING_LAYOUTS = ['cover', 'chapter', 'default', 'scene', 'split']

export function canReflow(layout: string, frontmatter: Frontmatter): boolean {
  // Slidev stores the canvas coordinates of dragged elements in `dragPos`.
  return REFLOWING_LAYOUTS.includes(layout) && frontmatter.portrait !== false && frontmatter.dragPos === undefined
}
