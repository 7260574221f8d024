/** Finds the pages that Slidev would silently read otherwise than their author meant. */
import { isUtf8 } from 'node:buffer'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { SourceSlideInfo } from '@slidev/types'
import { uniqBy } from 'es-toolkit/array'
import { FENCED_CODE, INLINE_CODE } from '../../core/markdown-code.ts'
import { parseNote } from '../../core/notes/parse.ts'
import { isFields } from '../../sim/catalogue/merge.ts'
import { withPlainSpaces } from '../../sim/formats/yaml-spaces.ts'
import type { Problem } from '../deck/deck.ts'
import { SLIDE_KEYS } from '../../core/frontmatter.ts'
import { sourceOfSlide, type AllSlides } from '../deck/all-slides.ts'
import { ANSWERS_FILE, blankOut, placeOf, PUBLISHED_DOCUMENTS, withoutCode, type Source } from '../deck/source-lines.ts'

interface Finding extends Pick<Problem, 'message' | 'fatal'> {
  /** In the text that was searched; -1 if it has no such mistake. */
  offset: number
}

const COMMENT = /<!--[^]*?-->/g
/** Where headers and the ends of comments are only text: comments, code, `<style>`, `<script>` and `<pre>`. */
const VERBATIM = new RegExp(
  String.raw`${COMMENT.source}|${FENCED_CODE}|${INLINE_CODE}|<(?<tag>style|script|pre)\b[^]*?</\k<tag>>|\n\n(?: {4}.*\n?)+`,
  'gm',
)

/** `<<<<<<< HEAD` or `>>>>>>> main`. */
const CONFLICT_MARK = /^(?:<{7}|>{7}) /m
/** « Ã©tÃ© » or « lâ€™API »: UTF-8 that was read as Windows-1252, then saved. */
const GARBLED_ACCENT = /\uFFFD|Ã[©¨]|â€™/

/** `layout: split` or `minutes: 1.5`, which no sentence looks like. A formatter may write `## minutes: 1.5`. */
const HEADER_LINE =
  /^(?:## | {0,3})(?:src: .*\.md\b.*|(?:routeAlias|layout|scenario): \S+|(?:minutes|clicks): [\d.]+|(?:hide|disabled): true) *$/m
/** `title: Le quorum`: any known key, but only on the first line. */
const STARTS_WITH_KEY = new RegExp(String.raw`^(?:## )?(?:${SLIDE_KEYS.join('|')}):\s`)
/** `clé: valeur`, whatever the key, after any YAML comments. */
const STARTS_AS_HEADER = /^(?:\s*#.*\r?\n)*\s*[a-z]\w*\s*:/
/** `<!--` or `::texte::`, which no header holds. */
const NOTES_OR_WRITTEN_TEXT = /^(?:<!--|::texte::)/m
/** Within a comment: a `---` line, then the `<!--` of a later slide, whose `-->` closes this one. */
const NEXT_SLIDE_NOTES = /^---[^]*<!--/m
/** `-->` at either end of a line, or the `<!—` that an autocorrection makes of `<!--`. */
const STRAY_COMMENT_MARK = /--> *$|^ *-->|<![–—]/m
/** `::text::`, `:texte:`, `::Textes::` or an indented `::texte::`, but not the mark itself. */
const MISTYPED_TEXT_MARK = /^(?!::[ \t]*texte[ \t]*::[ \t]*$)[ \t]*:+[ \t]*text(?:es?)?[ \t]*:*[ \t]*$/im
/** `# Titre`, with a no-break space after the `#`. */
const NO_BREAK_HEADING = /^#+[\u00A0\u202F]/m

/** After a fatal problem, the other checks would only describe its consequences. */
export function checkPageSyntax({ shown, imports, hidden }: AllSlides, root: string): Problem[] {
  const slides = [...imports, ...shown]
  const pages = new Set(['slides.md', ...slides.map(slide => sourceOfSlide(slide, root).file)])
  const fileProblems = [...pages, ...PUBLISHED_DOCUMENTS, ANSWERS_FILE].flatMap(file => checkFile(file, root))
  if (fileProblems.some(({ fatal }) => fatal)) return fileProblems
  // A hidden slide can swallow the next one.
  const neighbours = hidden.filter(slide => pages.has(sourceOfSlide(slide, root).file))
  const slideProblems = [...slides, ...neighbours].flatMap(slide =>
    firstProblemOf(sourceOfSlide(slide, root), findingsOf(slide)),
  )
  // A formatter breaks every header of a file in the same way.
  return [...fileProblems, ...uniqBy(slideProblems, ({ file, message }) => `${file}: ${message}`)]
}

function checkFile(file: string, root: string): Problem[] {
  if (!existsSync(join(root, file))) return []
  const bytes = readFileSync(join(root, file))
  const raw = bytes.toString()
  const encodedAs = (name: string) => `ce fichier est en ${name} : enregistrez-le en UTF-8`
  const findings: Finding[] = [
    {
      offset: raw.trim() === '' && !file.startsWith('docs/') ? 0 : -1,
      message: 'ce fichier est vide, et donne une diapositive blanche',
    },
    { offset: raw.indexOf('\0'), message: encodedAs('UTF-16, ou contient un caractère nul'), fatal: true },
    {
      offset: isUtf8(bytes) ? -1 : raw.indexOf('\uFFFD'),
      message: encodedAs('Windows-1252 (ANSI) ou dans un codage voisin'),
      fatal: true,
    },
    {
      offset: raw.search(/\r(?!\n)/),
      message: 'une ligne finit par un CR seul : enregistrez ce fichier avec des fins de ligne LF ou CRLF',
      fatal: true,
    },
    {
      offset: withoutCode(raw).search(CONFLICT_MARK),
      message:
        'un conflit de Git est resté ici : gardez le bon texte, et effacez les lignes <<<<<<<, ======= et >>>>>>>',
      fatal: true,
    },
    {
      offset: file.startsWith('docs/') ? blankOut(raw, VERBATIM).indexOf('<!--') : -1,
      message: '« <!-- » n’est pas refermé : terminez ce commentaire par « --> »',
    },
    {
      offset: withoutCode(raw).search(GARBLED_ACCENT),
      message:
        'les accents sont abîmés, car ce texte a été ouvert dans un autre codage : reprenez sa version précédente',
    },
  ]
  return firstProblemOf({ file, line: 1, raw }, findings)
}

function firstProblemOf(source: Source, findings: readonly Finding[]): Problem[] {
  const finding = findings.find(({ offset }) => offset >= 0)
  return finding ? [{ ...placeOf(source, finding.offset), message: finding.message, fatal: finding.fatal }] : []
}

/**
 * Only the first finding is reported, so a cause comes before its symptoms: an unclosed comment or block of code also
 * turns the next header into text.
 */
function findingsOf(slide: SourceSlideInfo): Finding[] {
  const { raw, content, frontmatter, frontmatterRaw = '', frontmatterStyle, frontmatterDoc } = slide
  const contentStart = raw.indexOf(content, raw.indexOf(frontmatterRaw) + frontmatterRaw.length)
  const inContent = (offset = -1) => (offset < 0 ? -1 : contentStart + offset)
  const text = blankOut(content, VERBATIM)
  const comments = [...withoutCode(content).matchAll(COMMENT)]
  const unclosedComment = '« <!-- » n’est pas refermé, et masque la suite : terminez les notes par « --> »'
  const isUnreadable = !hasKeysOnly(slide) || Boolean(frontmatterDoc?.errors.length)
  return [
    // `minutes : 2`, whose space is a no-break one, and which would otherwise be taken for text.
    ...(isUnreadable && STARTS_AS_HEADER.test(frontmatterRaw) ? [{ ...findNoBreakSpace(slide), fatal: true }] : []),
    {
      offset: hasTextInHeader(slide) ? 0 : -1,
      message:
        'du texte est lu comme un en-tête : écrivez des lignes « clé: valeur » puis une ligne ---, ou laissez une ligne vide après ce ---',
      fatal: true,
    },
    {
      offset: [...withoutCode(raw).matchAll(COMMENT)].find(([comment]) => NEXT_SLIDE_NOTES.test(comment))?.index ?? -1,
      message: unclosedComment,
      fatal: true,
    },
    { offset: inContent(text.indexOf('<!--')), message: unclosedComment, fatal: true },
    {
      offset: inContent(unclosedCodeOffset(content)),
      message: 'ce bloc de code n’est pas refermé : terminez-le par une ligne ```',
    },
    {
      offset: inContent(!frontmatterStyle && STARTS_WITH_KEY.test(text) ? 0 : text.search(HEADER_LINE)),
      message:
        'cet en-tête s’afficherait comme du texte : il lui faut une ligne --- juste avant, sans ligne vide, et une autre après. ' +
        'Si un formateur comme Prettier a récrit ce fichier, annulez sa modification',
      fatal: true,
    },
    {
      offset: inContent(strayEndOffset(text, comments)),
      message:
        'un « --> » est de trop, ou son « <!-- » manque, et les notes ne sont plus lues comme telles : dans une note, écrivez une flèche « → »',
      fatal: true,
    },
    // Notes that are followed by text, or by a second comment.
    {
      offset: inContent(comments.find(([comment]) => parseNote(comment).length > 1)?.index),
      message: 'ces notes sont ignorées : elles doivent former un seul commentaire, tout à la fin de la diapositive',
    },
    {
      offset: inContent(text.search(MISTYPED_TEXT_MARK)),
      message: 'le texte à lire commence par une ligne « ::texte:: », écrite ainsi',
    },
    {
      offset: inContent(text.search(NO_BREAK_HEADING)),
      message:
        'ce titre s’afficherait avec son « # » : remplacez l’espace insécable qui le suit par une espace ordinaire',
    },
    {
      offset: frontmatter.src && text.trim() !== '' ? contentStart : -1,
      message:
        'ce texte suit un bloc « src », et ne s’affiche pas : écrivez avant lui une ligne ---, puis une ligne vide',
    },
    // In a header that is still valid YAML, such a space changes a key or a value.
    findNoBreakSpace(slide),
  ]
}

/** Reads the YAML itself: Slidev empties a `frontmatter` that is a text or a list. */
const hasKeysOnly = ({ frontmatterDoc }: SourceSlideInfo): boolean => isFields(frontmatterDoc?.toJSON() || {})

/** `# Titre` right under a `---`, without an empty line: Slidev reads the whole slide as a header. */
function hasTextInHeader(slide: SourceSlideInfo): boolean {
  const { content, frontmatter, frontmatterRaw = '', frontmatterStyle } = slide
  if (frontmatterStyle !== 'frontmatter') return false
  // To YAML, a title is a comment, so the header may be valid and leave the slide empty.
  const hasLostTitle = content === '' && /^# /m.test(frontmatterRaw) && !frontmatter.src
  return !hasKeysOnly(slide) || NOTES_OR_WRITTEN_TEXT.test(frontmatterRaw) || hasLostTitle
}

/** Slidev parses the headers itself, so these spaces can only be reported. */
function findNoBreakSpace({ raw, frontmatterRaw = '' }: SourceSlideInfo): Finding {
  const corrected = withPlainSpaces(frontmatterRaw)
  const index = frontmatterRaw.split('').findIndex((character, i) => character !== corrected[i])
  return {
    offset: index < 0 ? -1 : raw.indexOf(frontmatterRaw) + index,
    message: 'cette ligne de l’en-tête a une espace insécable hors d’un texte : remplacez-la par une espace ordinaire',
  }
}

/** Where the notes end too early, or end without a start. An arrow within a line of the slide is only text. */
function strayEndOffset(text: string, comments: readonly RegExpExecArray[]): number {
  const offset = text.search(STRAY_COMMENT_MARK)
  const ended = comments.findLast(({ index }) => index < offset)
  return ended ? ended.index + ended[0].length : offset
}

/** Such a block goes on to the code of a later slide, if there is one. A block of Markdown may show a header. */
function unclosedCodeOffset(content: string): number {
  const blocks = new RegExp(FENCED_CODE, 'gm')
  const holdsSlide = ([code]: string[]) => /^---\nrouteAlias:/m.test(code) && !/^\s*`+(?:md|markdown)/.test(code)
  return [...content.matchAll(blocks)].find(holdsSlide)?.index ?? blankOut(content, blocks).search(/^```[^`\n]*$/m)
}
