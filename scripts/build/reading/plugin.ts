/**
 * Generates `virtual:deck-reading`, the content of the reading page (the talk as an article): the slides' text as HTML,
 * their figure descriptions and the glossary. Speaker notes come from Slidev instead, so that `--without-notes` and
 * `DECK_PUBLIC` apply.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Reading } from 'virtual:deck-reading'
import type { Plugin } from 'vite'
import { readDeck, ROOT } from '../deck.ts'
import { picturesOf } from '../figures.ts'
import { listImages } from '../images/references.ts'
import { readSummary } from '../summary.ts'
import { glossaryOf } from './glossary.ts'
import { componentAlts, plainTitle, slideHtml } from './slide-html.ts'

const MODULE_ID = 'virtual:deck-reading'

export async function readingOf(root: string): Promise<Reading> {
  const { slides } = await readDeck(root)
  return {
    slides: await Promise.all(
      slides.map(async ({ title, content, frontmatter }, index) => ({
        title: plainTitle(title, index + 1),
        html: slideHtml(content),
        alts: [...(await pictureAlts(content)), ...componentAlts(content)],
        hasImage: listImages(content, frontmatter).length > 0 || /<img\b|!\[|^```mermaid/m.test(content),
      })),
    ),
    summary: readSummary(),
    glossary: glossaryOf(readFileSync(join(ROOT, 'docs/glossaire.md'), 'utf8')),
  }
}

async function pictureAlts(content: string): Promise<string[]> {
  return (await picturesOf(content)).flatMap(({ picture, hasAlt }) => (hasAlt ? [] : [picture.alt]))
}

export function readingPage(): Plugin {
  return {
    name: 'deck:reading-page',
    resolveId: id => (id === MODULE_ID ? `\0${MODULE_ID}` : undefined),
    // Without this, the development server would keep the text and order that the slides had at startup.
    handleHotUpdate({ file, server: { moduleGraph } }) {
      const module = moduleGraph.getModuleById(`\0${MODULE_ID}`)
      if (module && file.endsWith('.md')) moduleGraph.invalidateModule(module)
    },
    async load(id) {
      if (id !== `\0${MODULE_ID}`) return
      return `export default ${JSON.stringify(await readingOf(ROOT))}`
    },
  }
}
