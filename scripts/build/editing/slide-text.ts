/** Changes one slide of a Markdown file and no other byte. Slidev would print the whole file again. */
import { parseSync } from '@slidev/parser'
import type { SlidePatch, SourceSlideInfo } from '@slidev/types'
import { parseDocument } from 'yaml'
import { causeOfYamlError } from '../../../sim/formats/yaml-file.ts'
import { withPlainSpaces } from '../../../sim/formats/yaml-spaces.ts'
import { setYamlKeys } from './yaml-keys.ts'

/** An edit that must not be saved. The speaker reads the message. */
export class RefusedEdit extends Error {}

const BOM = '\uFEFF'

/** The slides of a file, as their author wrote them. Line endings become `\n`. */
export const parseSlides = (file: string): SourceSlideInfo[] => parseSync(file, '').slides

/**
 * @param index the slide's position in the file, from 0
 * @throws RefusedEdit if the file would not read back as the same slides with this change
 */
export function patchSlide(file: string, index: number, patch: SlidePatch): string {
  const slides = parseSlides(file)
  const slide = slides[index]
  const content = patch.content === undefined ? slide.content : normalize(patch.content)
  // `-->` would end the comment that holds the note. Markdown shows the entity as `>`.
  const note = patch.note === undefined ? (slide.note ?? '') : normalize(patch.note).replaceAll('-->', '--&gt;')
  const yaml = patchedYaml(slide, patch)

  const { head, body } = splitHead(slide)
  const raw = patchHead(slide, head, yaml) + patchBody(slide, body, content, note)
  const lines = file.replace(/^\uFEFF/, '').split(/\r?\n/)
  lines.splice(slide.start, slide.end - slide.start, ...raw.split('\n'))
  const patched = withLineEndingsOf(file, lines.join('\n'))

  const reread = parseSlides(patched)
  const isAsIntended = (other: SourceSlideInfo, i: number) =>
    i === index ? other.content === content && (other.note ?? '') === note : other.raw === slides[i].raw
  if (reread.length !== slides.length || !reread.every(isAsIntended))
    throw new RefusedEdit(
      'ce texte déplacerait les limites de la diapositive. Cherchez une ligne --- en trop, ou un bloc ``` ou <!-- resté ouvert.',
    )
  return patched
}

/** Gives `text`, whose lines end with `\n`, the byte order mark and the line endings of the file that it replaces. */
export function withLineEndingsOf(file: string, text: string): string {
  const bom = file.startsWith(BOM) ? BOM : ''
  const oldLines = file.slice(bom.length).split(/(?<=\n)/)
  const newLines = text.split(/(?<=\n)/)
  const isSame = (at: number) => oldLines.at(at)?.replace(/\r\n$/, '\n') === newLines.at(at)
  // A file may mix both endings, so the lines around the change are copied.
  const shortest = Math.min(oldLines.length, newLines.length)
  let [before, after] = [0, 0]
  while (before < shortest && isSame(before)) before++
  while (before + after < shortest && isSame(-1 - after)) after++
  const isCrlf = oldLines.filter(line => line.endsWith('\r\n')).length * 2 >= oldLines.length
  const changed = newLines.slice(before, newLines.length - after).join('')
  return [
    bom,
    ...oldLines.slice(0, before),
    isCrlf ? changed.replaceAll('\n', '\r\n') : changed,
    ...oldLines.slice(oldLines.length - after),
  ].join('')
}

const normalize = (text: string) => text.replaceAll('\r\n', '\n').trim()

function patchedYaml(slide: SourceSlideInfo, { frontmatterRaw, frontmatter }: SlidePatch): string {
  const current = normalize(slide.frontmatterRaw ?? '')
  const typed = frontmatterRaw === undefined ? current : withPlainSpaces(normalize(frontmatterRaw))
  if (typed === current && !frontmatter) return current
  const document = parseDocument(typed)
  const [error] = document.errors
  if (error) throw new RefusedEdit(`l’en-tête n’est pas du YAML : ${causeOfYamlError(error.code)}`)
  if (typeof document.toJSON() !== 'object') throw new RefusedEdit('l’en-tête attend des lignes « clé: valeur ».')
  return frontmatter ? setYamlKeys(typed, frontmatter).trim() : typed
}

/** `head` is the frontmatter with its fences. */
function splitHead({ raw, frontmatterRaw = '', frontmatterStyle }: SourceSlideInfo): { head: string; body: string } {
  if (!frontmatterStyle) return { head: '', body: raw }
  const opening = frontmatterStyle === 'yaml' ? /^\s*```ya?ml/ : /^---.*\n/
  const end = opening.exec(raw)![0].length + frontmatterRaw.length + '---'.length
  return { head: raw.slice(0, end), body: raw.slice(end) }
}

function patchHead(slide: SourceSlideInfo, head: string, yaml: string): string {
  const current = normalize(slide.frontmatterRaw ?? '')
  if (yaml === current) return head
  // Between two slides, the line that opens the frontmatter is also the separator.
  const startsFile = slide.start === 0
  if (!head) return `${startsFile ? '---\n' : ''}${yaml}\n---\n`
  if (!yaml) return startsFile || slide.frontmatterStyle === 'yaml' ? '' : '---\n'
  const at = current ? head.lastIndexOf(current) : head.length - '---'.length
  return head.slice(0, at) + (current ? yaml : `${yaml}\n`) + head.slice(at + current.length)
}

function patchBody(slide: SourceSlideInfo, body: string, content: string, note: string): string {
  if (content === slide.content && note === (slide.note ?? '')) return body
  // An empty slide has only blank lines, which must stay on both sides of its text.
  const [, before, text, after] = body.trim() ? /^(\s*)([^]*?)(\s*)$/.exec(body)! : ['', '\n', '', body || '\n']
  const [, gap, comment] = /^(\s*)([^]*)$/.exec(text.slice(slide.content.length))!
  // The last comment is the note, so one that ends the content needs another after it.
  const newComment = note || content.endsWith('-->') ? commentWith(note, slide.note ? comment : '') : ''
  return before + [content, newComment].filter(Boolean).join(gap || '\n\n') + after
}

/** Keeps the spacing of the current comment, which may be on one line. */
function commentWith(note: string, current: string): string {
  if (!note) return '<!-- -->'
  const [, opening, closing] = /^(<!--\s*)[^]*?(\s*-->)$/.exec(current) ?? ['', '<!--\n', '\n-->']
  return opening + note + closing
}
