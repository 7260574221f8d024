/** Finds the tags and the `{{ }}` on which Vue, which compiles each slide, would stop the build. */
import { blankComments } from '../deck/comments.ts'
import type { Problem } from '../deck/deck.ts'
import { splitWritten } from '../deck/reading/written.ts'
import { sourceOfSlide, type AllSlides } from '../deck/all-slides.ts'
import { blankOut, placeOf, withoutCode } from '../deck/source-lines.ts'
import { parseMarkdownTags } from '../deck/template.ts'

/** What Vue does not get as a template: styles, scripts and formulas. */
const NOT_TEMPLATE = /<(style|script)\b[^]*?<\/\1>|\$\$[^]*?\$\$|\$[^$\n"]+\$(?!\w)/gi

export function checkSlideMarkup({ shown }: AllSlides, root: string): Problem[] {
  return shown.flatMap(slide => {
    const template = blankOut(withoutCode(splitWritten(blankComments(slide.content)).shown), NOT_TEMPLATE)
    const { errorOffset } = parseMarkdownTags(template)
    if (errorOffset === undefined) return []
    return {
      ...placeOf(sourceOfSlide(slide, root), slide.raw.indexOf(slide.content) + errorOffset),
      message:
        'une balise ou un {{ }} est mal formé : corrigez-le ou, si c’est du texte, écrivez-le entre accents graves, comme `<node>`',
    }
  })
}
