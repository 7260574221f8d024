/** Finds what a public build would hold although the talk does not show it. */
import { placeOf, PUBLISHED_DOCUMENTS, readSource, withoutCode, type Source } from '../../deck/source-lines.ts'
import { blankComments } from '../../deck/comments.ts'
import type { Problem, SourceSlide } from '../../deck/deck.ts'
import { findHiding, findWindowCondition } from '../../deck/hidden-elements.ts'
import { offsetOf, parseMarkdownTags, type TemplateNode } from '../../deck/template.ts'
import { checkFrontmatterKeys, layoutSource } from '../../editorial/frontmatter-keys.ts'
import { findReadKeys } from './read-keys.ts'

const SLOT_LINE = /^::\s*(?!texte\b|default\b)([\w.-]+)\s*::\s*$/gim
/** One character of `{{`, `<title>`, `<textarea>` and `</template>`: a written version need not balance them. */
const STOPS_PARSER = /\{(?=\{)|(?<=<\/?)t(?=itle|extarea|emplate)/g

/** @param slides those that are published */
export function findUnshown(slides: readonly SourceSlide[], root: string): Problem[] {
  const sources = [...slides, ...PUBLISHED_DOCUMENTS.map(file => readSource(root, file))]
  return [
    ...checkIgnoredKeys(slides, root),
    ...slides.flatMap(slide => checkSlots(slide, root)),
    ...sources.flatMap(checkHiddenElements),
    ...sources.flatMap(checkCommentsReadAsText),
  ]
}

/** Such as `hidden: true` or `todo: …`. */
function checkIgnoredKeys(slides: readonly SourceSlide[], root: string): Problem[] {
  const read = findReadKeys(slides, root)
  const keyAt = ({ file, line }: Problem) => /\w+/.exec(readSource(root, file).raw.split('\n')[line - 1])?.[0] ?? ''
  return checkFrontmatterKeys(slides, root)
    .filter(problem => !read.includes(keyAt(problem)))
    .map(problem => ({ ...problem, message: `${problem.message}. Corrigez cette ligne, ou commentez-la par un #` }))
}

function checkSlots(slide: SourceSlide, root: string): Problem[] {
  const layout = layoutSource(slide, root)
  return [...withoutCode(slide.content).matchAll(SLOT_LINE)]
    .filter(([, name]) => layout !== '' && !layout.includes(`name="${name}"`))
    .map(([line, name]) => ({
      ...placeOf(slide, slide.raw.indexOf(line.trim())),
      message: `cette mise en page n’affiche pas ce qui suit ::${name}:: : effacez-le, ou mettez-le en commentaire`,
    }))
}

function checkCommentsReadAsText(source: Source): Problem[] {
  return [...withoutCode(blankComments(source.raw)).matchAll(/(?<![\\"'])<!(?:--|[–—])/g)].map(({ index }) => ({
    ...placeOf(source, index),
    message: 'ce commentaire est lu comme du texte : écrivez <!-- … -->, sans retrait en début de ligne',
  }))
}

/** What only some windows show is in the scripts of all. */
function checkHiddenElements(source: Source): Problem[] {
  const check = (nodes: readonly TemplateNode[]): Problem[] =>
    nodes
      .filter(node => 'tag' in node)
      .flatMap((element, i, siblings) => {
        const cause = findHiding(element) ?? findWindowCondition(element, siblings.at(i + 1))
        if (cause === undefined) return check(element.children)
        const message = `« ${cause} » cache cet élément sans le retirer : effacez-le, ou mettez-le en commentaire`
        return { ...placeOf(source, offsetOf(element)), message }
      })
  return check(parseMarkdownTags(blankComments(source.raw).replaceAll(STOPS_PARSER, 'x')).nodes)
}
