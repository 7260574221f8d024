/** Chooses the text on a site's roof, for the room it has. */
import { siteLabel, siteName } from '../../../composables/site-names.ts'
import { fitsUncut, fitText, measureText } from './text.ts'

/** A heading is shortened rather than drawn smaller than this. A name given by the speakers may be a little smaller. */
const MIN_SIZE = 24
const MIN_NAMED_SIZE = 21
/** Fewer letters would not identify a name. */
const MIN_NAME_LENGTH = 4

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

/**
 * A long name takes two lines. A longer one is cut, then left out, before the status is, which changes in a run. On
 * paper, two lines would be too small, so a name that needs them is left out: the cover gives it.
 */
export function fitHeading(
  heading: Heading,
  width: number,
  isOnPaper = false,
): { text: string; size?: number; lines?: number } {
  const { site, title = site, status } = heading
  const name = [...siteName(site)]
  const parts = headingParts(heading)
  const onTwoLines = { size: MIN_NAMED_SIZE, lines: 2 }
  if (name.length === 0 && !fitsUncut(parts[0], width)) return { text: title, ...onTwoLines }
  if (name.length === 0)
    return { text: measureText(joinParts(...parts), MIN_SIZE) <= width ? joinParts(...parts) : parts[0] }
  if (isOnPaper) {
    const unnamed = heading.title ?? `Site ${site}`
    const texts = [joinParts(...parts), joinParts(unnamed, status), parts[0], unnamed]
    return { text: texts.find(each => measureText(each, MIN_NAMED_SIZE) <= width) ?? title }
  }
  const names = [name.join('')]
  for (let length = name.length - 1; length >= MIN_NAME_LENGTH; length--)
    names.push(
      `${name
        .slice(0, length)
        .join('')
        .replace(/[\s-]+$/, '')}…`,
    )
  const candidates = [status, undefined].flatMap(end => [...names, ''].map(each => joinParts(title, each, end)))
  const text = candidates.find(each => fitText(each, { ...onTwoLines, width }).size === MIN_NAMED_SIZE) ?? title
  return measureText(text, MIN_NAMED_SIZE) <= width ? { text } : { text, ...onTwoLines }
}

/** A drawing's title may already be the site's name. */
const joinParts = (...parts: (string | undefined)[]) => [...new Set(parts)].filter(Boolean).join(' · ')
