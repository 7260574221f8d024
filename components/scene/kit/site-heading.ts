/** Chooses the text on a site's roof, for the room it has. */
import { siteLabel, siteName } from '../../../composables/site-names.ts'
import { fitsUncut, fitText, measureText } from './text.ts'

/** A heading is shortened rather than drawn smaller than this. A name given by the speakers may be a little smaller. */
const MIN_SIZE = 24
const MIN_NAMED_SIZE = 21
const ON_TWO_LINES = { size: MIN_NAMED_SIZE, lines: 2 }

interface Heading {
  readonly site: string
  /** Replaces « Site A ». The site's name follows it. */
  readonly title?: string
  readonly status?: string
}

export function headingParts({ site, title, status }: Heading): string[] {
  const fullTitle = title === undefined ? siteLabel(site) : joinParts(title, siteName(site))
  return status ? [fullTitle, status] : [fullTitle]
}

/** Whether a name given by the speakers would have to shrink in this width. */
export const isNameCramped = (heading: Heading, width: number) =>
  siteName(heading.site) !== '' &&
  fitText(joinParts(...headingParts(heading)), { ...ON_TWO_LINES, width }).size < MIN_NAMED_SIZE

/**
 * A name is whole or absent. A long one takes two lines, then shrinks, then takes the place of the status. On paper,
 * two lines would be too small, so a name that needs them is left out: the cover gives it.
 */
export function fitHeading(
  heading: Heading,
  width: number,
  isOnPaper = false,
): { text: string; size?: number; lines?: number } {
  const { site, title = site, status } = heading
  const name = siteName(site)
  const parts = headingParts(heading)
  if (!name && !fitsUncut(parts[0], width)) return { text: title, ...ON_TWO_LINES }
  if (!name) return { text: measureText(joinParts(...parts), MIN_SIZE) <= width ? joinParts(...parts) : parts[0] }
  if (isOnPaper) {
    const unnamed = heading.title ?? `Site ${site}`
    const texts = [joinParts(...parts), joinParts(unnamed, status), parts[0], unnamed]
    return { text: texts.find(each => measureText(each, MIN_NAMED_SIZE) <= width) ?? title }
  }
  const candidates = [joinParts(title, name, status), joinParts(title, name), joinParts(title, status)]
  const text = candidates.find(each => fitsUncut(each, width, ON_TWO_LINES.lines)) ?? title
  return measureText(text, MIN_NAMED_SIZE) <= width ? { text } : { text, ...ON_TWO_LINES }
}

/** A drawing's title may already be the site's name. */
const joinParts = (...parts: (string | undefined)[]) => [...new Set(parts)].filter(Boolean).join(' · ')
