/**
 * Generates `virtual:deck-reading`: the talk as an article, the slides' own text, the summary and the glossary. The
 * cover and the print page must not download all that, so each has a small module of its own.
 */
import type { Reading, Section } from 'virtual:deck-reading'
import type { Plugin } from 'vite'
import { GLOSSARY_FILE, readDocument, SUMMARY_FILE } from '../../deck/source-lines.ts'
import { renameInMarkup } from '../../deck/application.ts'
import { readDeck, ROOT } from '../../deck/deck.ts'
import { earlierClicksOf } from '../export/earlier-clicks.ts'
import { exportedClicksOf } from '../../deck/export-key.ts'
import { hasFlag } from '../../deck/options.ts'
import { loadDiagram } from '../../deck/drawings/diagrams.ts'
import { picturesOf } from '../../deck/figures.ts'
import { oncePerBuild } from '../../deck/once-per-build.ts'
import { GUIDE_FILE, guideSource, RECOVERY_SCRIPT } from '../recovery-guide.ts'
import { parseSummary, summarySource } from '../summary.ts'
import { articleOf } from './article.ts'
import { durationsOf } from './durations.ts'
import { glossaryOf } from './glossary.ts'
import { aliasesBySlide, linkGlossary, linkSummary } from '../../deck/reading/links.ts'
import { componentAlts, slideHtml } from './slide-html.ts'
import { plainTitle } from '../../deck/plain-text.ts'

const MODULES: Readonly<Record<string, () => Promise<unknown>>> = {
  '\0virtual:deck-reading': () => readingOf(ROOT),
  '\0virtual:deck-earlier-clicks': async () => (await readDeck(ROOT)).slides.map(earlierClicksOf),
  '\0virtual:deck-exported-clicks': async () =>
    (await readDeck(ROOT)).slides.map(({ frontmatter }) => exportedClicksOf(frontmatter)),
  '\0virtual:deck-durations': async () =>
    durationsOf((await readDeck()).slides, (await readingOf(ROOT)).article, hasNotes()),
}

const hasNotes = () => !hasFlag('without-notes')

export const readingOf = oncePerBuild(computeReading)

async function computeReading(root: string): Promise<Reading> {
  const deck = await readDeck(root)
  const aliases = aliasesBySlide(deck.slides)
  const rename = (markup: string) => renameInMarkup(markup, root)
  const glossary = linkGlossary(glossaryOf(rename(readDocument(ROOT, GLOSSARY_FILE))), aliases)
  const [summary, guide] = [summarySource(), guideSource()].map(source =>
    linkSummary(parseSummary(rename(source)), aliases),
  )
  const slides = deck.slides.map(({ title, content, file }, index) => ({
    // The cover shows the deck's own title.
    title: plainTitle(title?.includes('configs.title') ? String(deck.headmatter.title) : title, index + 1),
    html: slideHtml(content, { root, file }, title),
    alts: [...pictureAlts(content).map(rename), ...componentAlts(content)],
    uprightRatio: uprightRatioOf(content),
  }))
  const terms = glossary
    .flatMap(group => group.terms)
    .sort((a, b) => a.term.localeCompare(b.term, 'fr', { ignorePunctuation: true }))
  const article = articleOf(deck, slides, glossary, hasNotes())
  await drawDiagrams(summary.flat(), SUMMARY_FILE)
  await drawDiagrams(guide.flat(), GUIDE_FILE)
  await drawDiagrams(
    [{ blocks: article.shortAnswer }, ...article.chapters.flatMap(({ sections }) => sections)],
    'pages',
  )
  return { slides, article, summary, guide, glossary: terms }
}

/** Adds its rendering to each Mermaid block. One that cannot be rendered is reported, and shown as text. */
async function drawDiagrams(sections: readonly Pick<Section, 'blocks'>[], file: string): Promise<void> {
  for (const block of sections.flatMap(({ blocks }) => blocks)) {
    if (block.kind !== 'diagram') continue
    const { diagram, problems } = await loadDiagram(file, block.source)
    for (const { line, message } of problems) console.warn(`attention : ${file}, ligne ${line} du schéma : ${message}`)
    Object.assign(block, { drawn: diagram })
  }
}

function pictureAlts(content: string): string[] {
  return picturesOf(content).flatMap(({ picture, hasAlt }) => (hasAlt ? [] : [picture.alt]))
}

function uprightRatioOf(content: string): number | undefined {
  const [first] = picturesOf(content)
  const [width, height] = (first?.picture.portrait ?? first?.picture)?.size ?? []
  return first && width! / height!
}

export function readingPage(): Plugin {
  return {
    name: 'deck:reading-page',
    resolveId: id => (`\0${id}` in MODULES ? `\0${id}` : undefined),
    // Without this, the development server would keep the text and order that the slides had at startup.
    handleHotUpdate({ file, server: { moduleGraph } }) {
      if (!/\.(?:md|ya?ml)$/.test(file) && !file.endsWith(RECOVERY_SCRIPT)) return
      for (const module of Object.keys(MODULES).flatMap(id => moduleGraph.getModuleById(id) ?? []))
        moduleGraph.invalidateModule(module)
    },
    async load(id) {
      if (id in MODULES) return `export default ${JSON.stringify(await MODULES[id]())}`
    },
  }
}
