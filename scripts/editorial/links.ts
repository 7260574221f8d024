/** Finds links to slides that do not exist. A link to a slide that is hidden or cut becomes plain text. */
import { parseFrontmatter } from '../../core/frontmatter.ts'
import { aliasesOf } from '../../core/aliases.ts'
import { nearestName, suggestName } from '../../sim/kernel/nearest-name.ts'
import type { Problem, SourceSlide } from '../deck/deck.ts'
import { mapMarkdownImages } from '../deck/image-references.ts'
import { linkedAlias } from '../deck/reading/links.ts'
import { planOf } from '../deck/reading/order.ts'
import type { AllSlides } from '../deck/all-slides.ts'
import { placeOf, PUBLISHED_DOCUMENTS, readSource, SUMMARY_FILE, withoutCode } from '../deck/source-lines.ts'

/** What precedes the target in `[words](target)` and `[label]: target`. A footnote, `[^1]: text`, has none. */
const MARKDOWN_LINK_START = String.raw`(?:\]\(\s*|^\[(?!\^)[^\]\n]+\]:[ \t]*)`

/** The target of a Markdown link, `<a href="target">` or `<Link to="target">`. */
const LINK = new RegExp(
  [
    // A bare target ends at a space, or at a parenthesis that it did not open.
    String.raw`(?<=${MARKDOWN_LINK_START})[#/](?:[^\s()]|\([^\s()]*\))+`,
    // The others end at their own closing delimiter.
    String.raw`(?<=${MARKDOWN_LINK_START}<)[#/][^\n>]+`,
    ...['"', "'"].flatMap(quote => [
      String.raw`(?<=<a\b[^>]*\shref=${quote})[#/][^\n${quote}]+`,
      String.raw`(?<=<Link\b[^>]*\sto=${quote})[^${quote}]+`,
    ]),
  ].join('|'),
  'gm',
)

/** The sheet that we ship links to these slides. A speaker may delete them and keep the sheet as it is. */
const OPTIONAL_IN_SUMMARY = ['deja-etire', 'vers-deux-clusters', 'kafka-trois-sites']

const aliasesIn = (slides: AllSlides['shown']) => slides.flatMap(each => aliasesOf(parseFrontmatter(each.frontmatter)))

export function checkLinks(slides: readonly SourceSlide[], { shown, hidden }: AllSlides, root: string): Problem[] {
  const [known, hiddenAliases] = [shown, hidden].map(aliasesIn)
  const sources = [...slides, ...PUBLISHED_DOCUMENTS.map(file => readSource(root, file))]
  return sources.flatMap(source =>
    [...withoutImages(withoutCode(source.raw)).matchAll(LINK)].flatMap(({ 0: target, index }) => {
      const alias = linkedAlias(target, root)
      if (alias === undefined || known.includes(alias)) return []
      const place = placeOf(source, index)
      const advisory = hiddenAliases.includes(alias)
      if (!advisory && place.file === SUMMARY_FILE && OPTIONAL_IN_SUMMARY.includes(alias)) return []
      const cause = advisory
        ? 'mène à une diapositive masquée : il n’en reste que les mots, relisez sa phrase'
        : `ne mène à aucune diapositive : ${adviceFor(alias, known)}`
      return { ...place, message: `le lien « ${target} » ${cause}`, advisory }
    }),
  )
}

/** Checks the main path that `article:` chooses. It may name a hidden slide, which the article skips. */
export function checkArticlePlan(headmatter: Record<string, unknown>, all: AllSlides, root: string): Problem[] {
  const source = readSource(root, 'slides.md')
  const place = { ...placeOf(source, source.raw.search(/^article\s*:/m)), advisory: true }
  const plan = planOf(headmatter)
  if (headmatter.article && plan.length === 0)
    return [
      { ...place, message: '« article » a une ligne par chapitre : son titre, puis ses diapositives entre crochets' },
    ]
  const known = aliasesIn([...all.shown, ...all.hidden])
  return plan
    .flatMap(([, aliases]) => aliases)
    .filter(alias => !known.includes(alias))
    .map(alias => ({
      ...place,
      message: `« article » nomme « ${alias} », qui n’est pas une diapositive${suggestName(alias, known)}`,
    }))
}

/** Keeps the offsets. An image's path may hold spaces, and its first word would be taken for an alias. */
const withoutImages = (markdown: string): string => mapMarkdownImages(markdown, path => '_'.repeat(path.length))

function adviceFor(alias: string, known: readonly string[]): string {
  const nearest = nearestName(alias, known)
  return nearest ? `le nom le plus proche est « ${nearest} »` : 'retirez-le, et relisez sa phrase'
}
