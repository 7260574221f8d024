/** The Markdown that the speakers edit, with the file and line of a place in it. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { FENCED_CODE, INLINE_CODE } from '../../core/markdown-code.ts'
import { parseNote, sourceOf, type Passage } from '../../core/notes/parse.ts'
import { withoutComments } from './comments.ts'
import type { Problem, SourceSlide } from './deck.ts'
import { readText } from './read-text.ts'

/** A slide, or a whole file. */
export type Source = Pick<SourceSlide, 'file' | 'line' | 'raw'>

export const SUMMARY_FILE = 'docs/fiche.md'
export const GLOSSARY_FILE = 'docs/glossaire.md'
export const ANSWERS_FILE = 'docs/orateurs/questions-prevues.md'
/** The Markdown that the site shows besides the slides. */
export const PUBLISHED_DOCUMENTS = [SUMMARY_FILE, 'docs/reprise.md', GLOSSARY_FILE]

const CODE = new RegExp(`${FENCED_CODE}|${INLINE_CODE}`, 'gm')

/** Empty if the project has no such file. */
export function readSource(root: string, file: string): Source {
  const path = join(root, file)
  return { file, line: 1, raw: existsSync(path) ? readText(path) : '' }
}

/** What a build takes from a Markdown file other than the slides. */
export const readDocument = (root: string, file: string): string => withoutComments(readText(join(root, file)))

/** @param offset in `raw`; a failed search (-1) gives the first line */
export function placeOf({ file, line, raw }: Source, offset: number): Pick<Problem, 'file' | 'line'> {
  return { file, line: line + raw.slice(0, Math.max(0, offset)).split('\n').length - 1 }
}

export function adviceAt(source: Source, offset: number, message: string): Problem {
  return { ...placeOf(source, offset), message, advisory: true }
}

/** The notes of a slide that has some, as they are written: Slidev takes its last comment. */
export function noteOf(slide: Source): Source {
  const comment = [...slide.raw.matchAll(/<!--([^]*?)-->/g)].at(-1)
  return { ...placeOf(slide, comment?.index ?? 0), raw: comment?.[1] ?? '' }
}

/** Each passage of a note, with the offset of its mark. */
export const placedPassages = ({ raw }: Source): (Passage & { offset: number })[] =>
  parseNote(raw).map((passage, i, all) => ({ ...passage, offset: sourceOf(all.slice(0, i)).length }))

/** Replaces the matches of a global pattern with spaces, so that offsets and lines do not change. */
export const blankOut = (text: string, pattern: RegExp): string =>
  text.replaceAll(pattern, match => match.replaceAll(/[^\n]/g, ' '))

/** Replaces fenced and inline code with spaces, so that offsets do not change. */
export const withoutCode = (markdown: string): string => markdown.replaceAll(CODE, code => ' '.repeat(code.length))
