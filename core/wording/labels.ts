/** A slide's `labels`: each text that the slide draws, with its replacement. */

type Labels = ReadonlyMap<string, string>

/** Joins the parts of a heading, such as a site's name and its status. */
export const PART_SEPARATOR = ' · '

/** Ignores the case, the kind of space or apostrophe, and the plural that a portrait layout may use. */
export const labelKey = (text: string): string =>
  text.normalize().toLowerCase().replaceAll('’', "'").replace(/\s+/g, ' ').trim().replace(/s$/, '')

/** @param rename applies to the keys, so that a label written before the application was renamed still matches */
export function parseLabels(labels: object, rename: (text: string) => string): Labels {
  return new Map(Object.entries(labels).map(([text, value]) => [labelKey(rename(text)), String(value ?? '')]))
}

/** Replaces a whole text, keeping the spaces around it, or else each of its parts. An empty replacement removes it. */
export function applyLabels(text: string, labels: Labels): string {
  const replacement = text.trim() === '' ? undefined : labels.get(labelKey(text))
  if (replacement !== undefined)
    return /^(?:\s|$)/.test(replacement) ? replacement : text.replace(text.trim(), () => replacement)
  if (!text.includes(PART_SEPARATOR)) return text
  return text
    .split(PART_SEPARATOR)
    .map(part => applyLabels(part, labels))
    .filter(Boolean)
    .join(PART_SEPARATOR)
}
