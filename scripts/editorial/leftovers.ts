/** Finds what a slide asks for and nothing shows: clicks without an effect, and markup in its written version. */
import type { Problem, SourceSlide } from '../deck/deck.ts'
import { findUnshownMarkup } from './unshown-markup.ts'
import { CLICK_MARKUP } from './click-count.ts'
import { adviceAt } from '../deck/source-lines.ts'

/** Any component but those that ignore clicks, an expression that reads them, or code that is highlighted in steps. */
const CLICK_READER =
  /<(?!(?:InlineIcon|Speakers|Link|Arrow|Toc|Youtube|SlidevVideo)\b)(?:[A-Z]|run\b|\w+-\w)|\$(?:clicks|nav|slidev\.nav)|\{.*\|.*\}|magic-move/

export function checkDeadClicks(slides: readonly SourceSlide[]): Problem[] {
  return slides.flatMap(slide => {
    const { clicks, question, layout } = slide.frontmatter
    // The last click replaces the question by the title.
    const usefulClicks = question === undefined ? 0 : 1
    const readsClicks = layout === 'chapter' || CLICK_MARKUP.test(slide.content) || CLICK_READER.test(slide.content)
    if (readsClicks || typeof clicks !== 'number' || clicks <= usefulClicks) return []
    const remedy = usefulClicks === 0 ? 'retirez cette ligne' : 'écrivez « clicks: 1 », pour « question »'
    const message = `« clicks: ${clicks} » laisse des clics sans effet : ${remedy}, et revoyez les [click] des notes`
    return adviceAt(slide, slide.raw.search(/^clicks:/m), message)
  })
}

export function checkWrittenMarkup(slides: readonly SourceSlide[]): Problem[] {
  return slides.flatMap(slide =>
    findUnshownMarkup(slide.written ?? '').map(markup => {
      const message =
        `le texte à lire ne peut pas montrer « ${markup.replace(/^<.*/, '$&>')} » : placez-le sur la diapositive, ` +
        'et écrivez [image] ici ; la vidéo de la conférence va sous « videoUrl »'
      return adviceAt(slide, slide.raw.indexOf(markup, slide.raw.search(/^::\s*texte/im)), message)
    }),
  )
}
