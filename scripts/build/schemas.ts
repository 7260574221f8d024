/**
 * `npm run schemas`: renders each Mermaid source to an SVG beside it.
 *
 * The SVGs are committed so that visitors need not download Mermaid, which weighs megabytes. Each records a hash of its
 * source, and a test fails when it is stale.
 */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Page } from 'playwright-chromium'
import { runMain } from '../main.ts'
import { launchBrowser } from './browser.ts'

export const DIAGRAMS_FOLDER = fileURLToPath(new URL('../../components/figure/mermaid/', import.meta.url))

const MODULES = new URL('../../node_modules/', import.meta.url)
const FONT = 'Atkinson Hyperlegible Next Variable'
const FONT_FILE =
  '@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2'
const TEXT_COLOUR = '#1b1f2a'

/** In SVG units; `schemas.test.ts` checks the size once scaled to a slide. */
export const FONT_SIZE = 20

/** Mermaid's configuration: plain SVG text, the deck's font, ids that do not change. */
const CONFIG = {
  startOnLoad: false,
  deterministicIds: true,
  deterministicIDSeed: 'deck',
  securityLevel: 'strict',
  // HTML labels would inherit the slide's styles after being measured without them.
  htmlLabels: false,
  fontFamily: `'${FONT}', sans-serif`,
  fontSize: FONT_SIZE,
  look: 'classic',
  layout: 'dagre',
  theme: 'base',
  themeVariables: {
    fontFamily: `'${FONT}', sans-serif`,
    fontSize: `${FONT_SIZE}px`,
    lineColor: TEXT_COLOUR,
    textColor: TEXT_COLOUR,
    primaryTextColor: TEXT_COLOUR,
    primaryColor: '#ffffff',
    primaryBorderColor: TEXT_COLOUR,
  },
  flowchart: {
    htmlLabels: false,
    curve: 'basis',
    minNodeWidth: 0,
    padding: 12,
    nodeSpacing: 14,
    rankSpacing: 38,
    useMaxWidth: true,
  },
}

export function diagramNames(): string[] {
  return readdirSync(DIAGRAMS_FOLDER)
    .filter(file => file.endsWith('.mmd'))
    .map(file => file.slice(0, -'.mmd'.length))
    .sort()
}

/** Hashes everything that affects a rendering: the source, the configuration and Mermaid's version. */
export function diagramHash(source: string): string {
  const { version } = JSON.parse(readFileSync(new URL('mermaid/package.json', MODULES), 'utf8')) as { version: string }
  return createHash('sha256')
    .update(JSON.stringify([source, CONFIG, version]))
    .digest('hex')
}

async function renderDiagrams(): Promise<string[]> {
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage()
    await loadMermaid(page)
    const changed: string[] = []
    for (const name of diagramNames()) {
      const source = readFileSync(join(DIAGRAMS_FOLDER, `${name}.mmd`), 'utf8')
      const svg = await renderDiagram(page, name, source)
      const file = join(DIAGRAMS_FOLDER, `${name}.svg`)
      if (!existsSync(file) || svg !== readFileSync(file, 'utf8')) {
        writeFileSync(file, svg)
        changed.push(name)
      }
    }
    return changed
  } finally {
    await browser.close()
  }
}

/** Loads Mermaid, and the font it measures text with, without a network. */
async function loadMermaid(page: Page): Promise<void> {
  const font = readFileSync(new URL(FONT_FILE, MODULES)).toString('base64')
  await page.setContent('<!doctype html><html lang="fr"><body></body></html>')
  await page.addStyleTag({
    content: `@font-face { font-family: '${FONT}'; font-weight: 200 800; src: url(data:font/woff2;base64,${font}) format('woff2-variations') }`,
  })
  await page.addScriptTag({ path: fileURLToPath(new URL('mermaid/dist/mermaid.min.js', MODULES)) })
  await page.evaluate(
    async ([family, config]) => {
      await Promise.all([400, 700].map(weight => document.fonts.load(`${weight} 20px '${family}'`)))
      const { mermaid } = window as unknown as { mermaid: { initialize: (options: unknown) => void } }
      mermaid.initialize(config)
    },
    [FONT, CONFIG] as const,
  )
}

async function renderDiagram(page: Page, name: string, source: string): Promise<string> {
  const svg = await page.evaluate(
    async ([id, text]) => {
      const { mermaid } = window as unknown as {
        mermaid: { render: (id: string, text: string) => Promise<{ svg: string }> }
      }
      return (await mermaid.render(id, text)).svg
    },
    [`schema-${name}`, source] as const,
  )
  const svgWithHash = svg.replace('<svg ', `<svg data-source-hash="${diagramHash(source)}" `)
  return `${roundNumbers(svgWithHash).trim()}\n`
}

/** Rounds to two decimals, because finer text measurements differ between machines. */
function roundNumbers(svg: string): string {
  return svg.replace(/-?\d+\.\d{3,}/g, number => String(Math.round(Number(number) * 100) / 100))
}

async function main(): Promise<void> {
  const changed = await renderDiagrams()
  console.log(changed.length === 0 ? 'Every schema is up to date.' : `Drawn: ${changed.join(', ')}.`)
}

if (import.meta.main) await runMain(main)
