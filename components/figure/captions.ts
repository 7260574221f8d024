/** The caption of a static figure. The slide's `captions` map a click to its caption. */
import type { Frontmatter } from '../../core/frontmatter.ts'

/**
 * Returns the last caption set at or before a click.
 *
 * @param defaults the figure's own captions, by click
 */
export function captionAt(click: number, defaults: readonly (string | undefined)[], frontmatter: Frontmatter): string {
  // On a slide with a simulation, `captions` are those of the simulation.
  const overrides = frontmatter.scenario || typeof frontmatter.captions !== 'object' ? {} : frontmatter.captions
  const captions: Record<string, unknown> = { ...defaults }
  for (const [at, caption] of Object.entries(overrides ?? {})) captions[at] = caption ?? captions[at]
  return String(Object.entries(captions).findLast(([at, text]) => Number(at) <= click && text != null)?.[1] ?? '')
}
