/** Advice about text that readers get and that the speakers may not have meant, or that an edit has left behind. */
import { spawnSync } from 'node:child_process'
import { basename } from 'node:path'
import { parseSync } from '@slidev/parser/core'
import { uniqBy } from 'es-toolkit/array'
import { countWords } from '../../core/notes/click-durations.ts'
import type { Problem, SourceDeck, SourceSlide } from '../deck/deck.ts'
import { speechByClick } from '../../core/notes/by-click.ts'
import { isPublic } from '../deck/audience.ts'
import { splitWritten } from '../deck/reading/written.ts'
import { isOrdinary } from './running-order.ts'
import type { AllSlides } from '../deck/all-slides.ts'
import { adviceAt, readSource, SUMMARY_FILE } from '../deck/source-lines.ts'

/** Each has its slides, its section of the summary and a mention in the short answer. */
const PRODUCTS = ['Kafka', 'Elasticsearch']

/** Without a written version, the reading page and the booklet show a slide's notes. */
export function checkPublishedNotes(slides: readonly SourceSlide[]): Problem[] {
  return slides
    .filter(slide => isPublic() || !isOrdinary(slide))
    .filter(({ written, note = '' }) => written === undefined && countWords(speechByClick(note).join(' ')) > 0)
    .map(slide =>
      adviceAt(
        slide,
        slide.raw.lastIndexOf('<!--'),
        'ces notes seront publiées dans /lire et dans le livret : écrivez avant elles une ligne ::texte::, puis le texte à lire, ou rien',
      ),
    )
}

/** A product that no slide's title names any more should not stay in the summary or the short answer. */
export function checkRemovedProducts([cover]: readonly SourceSlide[], { shown }: AllSlides, root: string): Problem[] {
  const summary = readSource(root, SUMMARY_FILE)
  const removed = PRODUCTS.filter(product => !shown.some(({ title }) => String(title).includes(product)))
  return removed.flatMap(product => {
    const message = (subject: string) => `${subject} parle encore de « ${product} », qui n’a plus de diapositive`
    const headingOffset = summary.raw.search(new RegExp(`^##+ .*${product}`, 'm'))
    const isInShortAnswer = cover?.frontmatter.layout === 'cover' && cover.written?.includes(product)
    return [
      ...(headingOffset < 0 ? [] : [adviceAt(summary, headingOffset, message('la fiche'))]),
      ...(isInShortAnswer ? [adviceAt(cover, cover.raw.indexOf(product), message('la réponse courte'))] : []),
    ]
  })
}

/** The opening announces the chapters. A speaker's own `cut` or `hide` can leave one without a slide. */
export function checkCutChapters({ slides, cutSlides }: SourceDeck): Problem[] {
  const kept = slides.map(({ frontmatter }) => frontmatter.chapter)
  const lost = cutSlides.filter(
    ({ frontmatter: { chapter, appendix } }) => chapter && !appendix && !kept.includes(chapter),
  )
  return uniqBy(lost, ({ frontmatter }) => frontmatter.chapter).map(({ file, line, frontmatter }) => {
    const message = `le chapitre « ${frontmatter.chapter} » n’a plus de diapositive dans cette version : gardez-en une, ou relisez les notes qui l’annoncent`
    return { file, line, message, advisory: true }
  })
}

/** Chapter files are numbered in the order for which their transitions were written. */
export function checkChapterOrder(root: string): Problem[] {
  const entry = readSource(root, 'slides.md')
  const chapters = [...entry.raw.matchAll(/^src:.*\/((\d+)-.*\.md)/gm)]
  return chapters.flatMap(({ 1: file, 2: no, index }, i) => {
    if (i === 0 || Number(no) >= Number(chapters[i - 1][2])) return []
    const message =
      `« ${file} » vient maintenant après « ${chapters[i - 1][1]} » : relisez les transitions, ` +
      'au début et à la fin des chapitres déplacés, puis renumérotez leurs fichiers'
    return adviceAt(entry, index, message)
  })
}

/** Finds the slides whose title and notes changed since the last commit, but not their written version. */
export function checkRewrittenSlides({ shown }: AllSlides, root: string): Problem[] {
  const files = git(root, 'diff', '--name-only', '--relative', '-z', 'HEAD', '--', '*.md').split('\0').filter(Boolean)
  return files.flatMap(file => {
    const edited = shown.filter(({ filepath }) => filepath.replaceAll('\\', '/').endsWith(`/${file}`))
    const committed = edited.length > 0 ? parseSync(git(root, 'show', `HEAD:./${file}`), basename(file)).slides : []
    return edited.flatMap(({ frontmatter, title, note, content, raw, start }) => {
      const before = committed.find(slide => slide.frontmatter.routeAlias === (frontmatter.routeAlias ?? null))
      const { written } = splitWritten(content)
      if (!before || !written || before.title === title || before.note === note) return []
      if (splitWritten(before.content).written !== written) return []
      const message = `le titre et les notes de « ${title} » ont changé depuis le dernier commit, mais pas son ::texte::, que montrent /lire et le livret`
      return adviceAt({ file, line: start + 1, raw }, raw.search(/^::\s*texte/m), message)
    })
  })
}

/** Empty outside a repository, or without Git. */
function git(root: string, ...args: string[]): string {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
  return status === 0 ? stdout : ''
}
