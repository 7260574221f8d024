/** Finds the tags and the `{{ }}` on which Vue, which compiles each slide, would stop the build. */
import { compileTemplate } from 'vue/compiler-sfc'
import { blankComments } from '../deck/comments.ts'
import type { Problem } from '../deck/deck.ts'
import { splitWritten } from '../deck/reading/written.ts'
import { sourceOfSlide, type AllSlides } from '../deck/all-slides.ts'
import { blankOut, placeOf } from '../deck/source-lines.ts'
import { templateOf, type Piece } from './slide-template.ts'

/** Slidev takes them out of the template. */
const STYLE_OR_SCRIPT = /<(style|script)\b[^]*?<\/\1>/g
/** These show or use their text as it is written. */
const VERBATIM = /<(style|script|pre)\b[^]*?<\/\1>/g
const FENCE = /^[ \t]*```/m

const MALFORMED =
  'une balise ou un {{ }} est mal formé : corrigez-le ou, si c’est du texte, écrivez-le entre accents graves, comme `<node>`'
const FENCE_AFTER_TAG = 'ce bloc de code suit une balise sans ligne vide, et serait lu comme du HTML : sautez une ligne'

export function checkSlideMarkup({ shown }: AllSlides, root: string): Problem[] {
  return shown.flatMap(slide => {
    const { file, line } = placeOf(sourceOfSlide(slide, root), slide.raw.indexOf(slide.content))
    const pieces = templateOf(splitWritten(blankComments(slide.content)).shown)
    const errorLine = findErrorLine(pieces)
    const fenceLine = findUnreadFenceLine(pieces)
    const compiles = errorLine === undefined
    // Vue would name a consequence of the fence, several lines away.
    if (fenceLine !== undefined) return { file, line: line + fenceLine, message: FENCE_AFTER_TAG, advisory: compiles }
    return compiles ? [] : { file, line: line + errorLine, message: MALFORMED }
  })
}

function findErrorLine(pieces: Piece[]): number | undefined {
  let offset = findErrorOffset(pieces.map(({ html }) => html).join(''))
  if (offset === undefined) return undefined
  for (const piece of pieces) {
    if (offset < piece.html.length) return lineIn(piece, offset)
    offset -= piece.html.length
  }
  return pieces.at(-1)!.line
}

function findErrorOffset(template: string): number | undefined {
  const isTS = /<script\b[^>]*\blang=["']ts["']/.test(template)
  const source = blankOut(template, STYLE_OR_SCRIPT)
  try {
    const [error] = compileTemplate({ id: 'slide', filename: 'slide.vue', source, compilerOptions: { isTS } }).errors
    if (error === undefined) return undefined
    return typeof error === 'string' ? 0 : (error.loc?.start.offset ?? 0)
  } catch {
    // Vue throws, without a position, on a slot that starts inside an HTML element.
    return Math.max(0, source.search(/<template (?:#|v-slot)/))
  }
}

function findUnreadFenceLine(pieces: Piece[]): number | undefined {
  for (const piece of pieces.filter(({ isRawHtml }) => isRawHtml)) {
    const offset = blankOut(piece.html, VERBATIM).search(FENCE)
    if (offset >= 0) return lineIn(piece, offset)
  }
  return undefined
}

const lineIn = ({ html, line }: Piece, offset: number) => line + html.slice(0, offset).split('\n').length - 1
