/** Compares the `[click]` marks of the notes with the slide's clicks, so that the speech follows the picture. */
import { countWords } from '../../core/notes/click-durations.ts'
import { isBulletNote } from '../../core/notes/markdown.ts'
import { parseNote } from '../../core/notes/parse.ts'
import type { Problem, SourceSlide } from '../build/deck.ts'
import { CLICK_MARKUP, isOrdinary } from './running-order.ts'
import { noteOf, placedPassages, placeOf, withoutCode } from './source-lines.ts'

const LIST_BY_CLICKS = /<v-clicks>\s*\n((?:(?:[-*+]|\d+\.) .*\n+(?: .*\n+)*)+)<\/v-clicks>/g
const ONE_CLICK = /[<\s]v-click(?=\s*\/?>)/g
const CODE_STEPS = /\{.*\|.*\}|magic-move/

export function checkNoteClicks(slides: readonly SourceSlide[]): Problem[] {
  return slides.flatMap(slide => {
    const { note = '' } = slide
    const clicks = clickCountOf(slide)
    const marked = parseNote(note).at(-1)!.click
    const needsNoMarks = isOrdinary(slide) || isBulletNote(note) || countWords(note) === 0
    if (clicks === undefined || marked === clicks || (marked === 0 && needsNoMarks)) return []
    const source = noteOf(slide)
    const extra = marked > clicks ? placedPassages(source).find(({ click }) => click > clicks) : undefined
    const remedy = `${extra ? 'retirez' : 'ajoutez'} ${Math.abs(marked - clicks)} [click]`
    return {
      ...placeOf(source, extra?.offset ?? source.raw.search(/\S/)),
      message: `la diapositive a ${clicks} ${clicks > 1 ? 'clics' : 'clic'}, et ses notes en marquent ${marked} : ${remedy}`,
    }
  })
}

/** Undefined if only Slidev can count them, or if the header has a mistake that another check reports. */
function clickCountOf({ frontmatter: { clicks, scenario }, content }: SourceSlide): number | undefined {
  if (clicks !== undefined || scenario !== undefined) return typeof clicks === 'number' ? clicks : undefined
  const parts = withoutCode(content)
    .replaceAll(LIST_BY_CLICKS, (_, items: string) => items.replaceAll(/^\S/gm, '<v-click>'))
    .replaceAll(/<\/v-click>|<!--[^]*?-->/g, '')
    .split(ONE_CLICK)
  return CODE_STEPS.test(content) || parts.some(part => CLICK_MARKUP.test(part)) ? undefined : parts.length - 1
}
