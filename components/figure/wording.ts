/**
 * Rewords a static figure from its slide's frontmatter. `labels` maps a text of the figure to its replacement, and
 * `captions` maps a click to its caption.
 */
import type { Picture } from './picture.ts'

type Frontmatter = Record<string, unknown>

const LABEL_FIELDS = ['label', 'sub', 'text']

/** Ignores the case, the kind of space or apostrophe, and the plural that a portrait layout may use. */
export const labelKey = (text: string): string =>
  text.normalize().toLowerCase().replaceAll('’', "'").replace(/\s+/g, ' ').trim().replace(/s$/, '')

/** Returns the slide's replacement of a label, or the label itself. An empty value removes it. */
export function rewordLabel(label: string, { labels }: Frontmatter): string {
  const entry = Object.entries(labels ?? {}).find(([original]) => labelKey(original) === labelKey(label))
  return entry ? String(entry[1] ?? '') : label
}

export function mapLabels(picture: Picture, map: (label: string) => string): Picture {
  return JSON.parse(JSON.stringify(picture), (field, value: unknown) =>
    LABEL_FIELDS.includes(field) && typeof value === 'string' && value !== '' ? map(value) : value,
  ) as Picture
}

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
