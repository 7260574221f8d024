/** Removes from the deck that Slidev has loaded what it would bundle although no page reads it. */
import { extractImagesUsage } from '@slidev/parser/core'
import type { SlidevData } from '@slidev/types'
import { noteWithoutAbsentSlides } from '../../../core/notes/conditions.ts'
import { isPublic } from '../../deck/audience.ts'
import { findWithheldSlides } from '../../deck/withheld.ts'

/** Only the build reads these keys of the headmatter, and they name slides and files that are not published. */
export const BUILD_KEYS = ['article', 'publish', 'withhold']

/** The preparser cannot: it gets one slide at a time, and only its text and header. */
export function trimSlideData({ slides, config, headmatter }: SlidevData): void {
  // Slidev's print page knows no `draft`.
  for (const { frontmatter } of findWithheldSlides({ slides, headmatter })) frontmatter.export = false
  const aliases = new Set(slides.map(({ frontmatter }) => String(frontmatter.routeAlias)))
  for (const key of BUILD_KEYS) Reflect.deleteProperty(config, key)
  for (const slide of slides) {
    // The header as it was typed, with its comments.
    delete slide.frontmatterRaw
    for (const key of BUILD_KEYS) delete slide.frontmatter[key]
    // Slidev has listed the images of the comments too.
    slide.images = extractImagesUsage(slide.content, slide.frontmatter)
    if (isPublic()) slide.note &&= noteWithoutAbsentSlides(slide.note, aliases)
  }
}
