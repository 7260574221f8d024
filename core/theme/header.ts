/** A slide's chapter is on the source's line, and its title at the very top, unless the slide needs a header. */
import { chapterLabel, type Chapter } from '../chapters.ts'
import { textWidth } from '../drawing/text-width.ts'

/** What the chapter and the source can share, and the size of their text, px. */
const FOOTER = { width: 840, fontSize: 16 }

/** Logos, a template, a draft badge or a long source could collide with the title or the chapter. */
export function needsHeader(
  { background, draft, source }: Readonly<Record<string, unknown>>,
  chapter: Chapter | undefined,
  logos: unknown,
): boolean {
  if ([logos, background, draft].flat().some(Boolean)) return true
  const footer = `${chapter ? chapterLabel(chapter) : ''} Source\u00A0: ${String(source ?? '')}`
  return textWidth(footer, FOOTER.fontSize) > FOOTER.width
}
