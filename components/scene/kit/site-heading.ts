/** Chooses the text on a site's roof, for the room it has. */
import { isEqual } from 'es-toolkit'
import { siteName, SITES } from '../../../composables/site-names.ts'
import { fitsUncut, measureText } from './text.ts'

/** A heading is shortened rather than drawn smaller than this. A name given by the speakers may be a little smaller. */
const MIN_SIZE = 24
const MIN_NAMED_SIZE = 21
const ON_TWO_LINES = { size: MIN_NAMED_SIZE, lines: 2 }

export const LOST_STATUS = 'éteint'

interface Heading {
  readonly site: string
  /** The town that the speakers gave the site, or an empty string. */
  readonly name: string
  /** Replaces « Site A ». The name follows it. */
  readonly title?: string
  readonly status?: string
}

export function headingParts({ site, name, title, status }: Heading): string[] {
  const fullTitle = joinParts(title ?? (name ? site : `Site ${site}`), name)
  return status ? [fullTitle, status] : [fullTitle]
}

/** Whether the heading would lose a word, or wrap, if it had `narrower` instead of `width`. */
export const isNameCramped = (heading: Heading, width: number, narrower: number) =>
  heading.name !== '' && !isEqual(fitHeading(heading, width), fitHeading(heading, narrower))

/**
 * A name is whole or absent. Without room for both, it gives way to the status, unless the dark roof already says that.
 * Only a name that is too long by itself takes two lines.
 */
export function fitHeading(heading: Heading, width: number): { text: string; size?: number; lines?: number } {
  const { site, name, title = site, status } = heading
  const parts = headingParts(heading)
  if (!name && !fitsUncut(parts[0], width)) return { text: title, ...ON_TWO_LINES }
  if (!name) return { text: measureText(joinParts(...parts), MIN_SIZE) <= width ? joinParts(...parts) : parts[0] }
  const fits = (text: string) => measureText(text, MIN_NAMED_SIZE) <= width
  const named = joinParts(title, name)
  const unnamed = joinParts(title, status)
  if (status && status !== LOST_STATUS && fits(unnamed)) {
    // Sites may show such a status side by side, so they all keep their name or none does.
    const hasRoom = SITES.every(each => fits(joinParts(title, siteName(each), status)))
    return { text: hasRoom ? joinParts(named, status) : unnamed }
  }
  const line = [joinParts(named, status), named].find(fits)
  if (line) return { text: line }
  if (fitsUncut(named, width, ON_TWO_LINES.lines)) return { text: named, ...ON_TWO_LINES }
  return { text: fits(unnamed) ? unnamed : title }
}

/** A drawing's title may already be the site's name. */
const joinParts = (...parts: (string | undefined)[]) => [...new Set(parts)].filter(Boolean).join(' · ')
