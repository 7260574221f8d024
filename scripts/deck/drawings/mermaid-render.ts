/** Renders Mermaid text to SVG in a browser, without a network. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Mermaid, MermaidConfig } from 'mermaid'
import { DIAGRAM_ID, type Diagram } from '../../../core/drawing/diagram.ts'
import { moveLabelsOffArrows } from '../../../core/drawing/mermaid-labels.ts'
import { mermaidLook } from '../../../core/drawing/mermaid-look.ts'
import { launchBrowser } from '../browser.ts'

const MODULES = new URL('../../../node_modules/', import.meta.url)
const FONT = 'Atkinson Hyperlegible Next Variable'
const FONT_FILE =
  '@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2'
const COLOURS = readFileSync(new URL('../../../styles/colours.css', import.meta.url), 'utf8')

const CONFIG = {
  ...mermaidLook(`'${FONT}', sans-serif`, token => new RegExp(`--${token}: (#\\w+)`).exec(COLOURS)![1]),
  startOnLoad: false,
  deterministicIds: true,
  deterministicIDSeed: 'deck',
  securityLevel: 'strict',
  // HTML labels would inherit the slide's styles after being measured without them.
  htmlLabels: false,
} as const

/** A phone has less width than height. */
const UPRIGHT_CONFIG = { ...CONFIG, flowchart: { ...CONFIG.flowchart, wrappingWidth: 190, nodeSpacing: 20 } }

/**
 * Mermaid draws U+00A0 as "&nbsp;", and breaks lines at U+202F. It lays out these signs instead, which are about as
 * wide and which French does not use.
 */
const SPACE_STAND_INS = [
  ['\u00A0', '¦'],
  ['\u202F', '¸'],
]
const hideSpaces = (source: string) =>
  SPACE_STAND_INS.reduce(
    (text, [space, sign]) => text.replace(new RegExp(`(?<=\\S)${space}(?=\\S)`, 'g'), sign),
    source,
  )
const restoreSpaces = (svg: string) =>
  SPACE_STAND_INS.reduce((text, [space, sign]) => text.replaceAll(sign, space), svg)

/** Raise it when `renderInPage` gives another result, so that stored renderings are made again. */
const RETOUCH_VERSION = 1

/** Hashes everything that affects a rendering: the source, the configuration, Mermaid's version and ours. */
export function diagramHash(source: string): string {
  const { version } = JSON.parse(readFileSync(new URL('mermaid/package.json', MODULES), 'utf8')) as { version: string }
  return createHash('sha256')
    .update(JSON.stringify([hideSpaces(source), CONFIG, UPRIGHT_CONFIG, version, RETOUCH_VERSION]))
    .digest('hex')
}

/**
 * Returns the diagram, or Mermaid's message if it refuses the source.
 *
 * @throws Error if no browser starts
 */
export async function renderMermaid(text: string): Promise<Diagram | { refusal: string }> {
  const source = hideSpaces(text)
  const versions = [
    { source, config: CONFIG },
    { source: source.replace(/^(\s*(?:flowchart|graph)\s+)(?:LR|RL)\b/m, '$1TB'), config: UPRIGHT_CONFIG },
  ]
  await using browser = await launchBrowser()
  const page = await browser.newPage()
  await page.setContent('<!doctype html><html lang="fr"><body></body></html>')
  await page.addStyleTag({ content: fontFace() })
  await page.addScriptTag({ content: `window.moveLabels = ${moveLabelsOffArrows.toString()}` })
  await page.addScriptTag({ path: fileURLToPath(new URL('mermaid/dist/mermaid.min.js', MODULES)) })
  const result = await page.evaluate(renderInPage, { versions, font: FONT, id: DIAGRAM_ID })
  if (!Array.isArray(result)) return result
  const [wide, upright] = result.map(svg => restoreSpaces(roundNumbers(svg)))
  return { wide, upright }
}

/** Embeds the deck's text font under this name. */
export function fontFace(family = `'${FONT}'`): string {
  const font = readFileSync(new URL(FONT_FILE, MODULES)).toString('base64')
  return `@font-face { font-family: ${family}; font-weight: 200 800; src: url(data:font/woff2;base64,${font}) }`
}

/** Runs in the page, so it can use nothing else of this module. */
async function renderInPage(job: { versions: { source: string; config: MermaidConfig }[]; font: string; id: string }) {
  const { mermaid, moveLabels } = window as unknown as { mermaid: Mermaid; moveLabels: typeof moveLabelsOffArrows }
  await document.fonts.load(`20px '${job.font}'`)

  /** A node of class `click2` appears at the second click, and an arrow with the later of its ends. */
  function markClicks(svg: Element): void {
    const clicks = new Map<string, number>()
    for (const node of svg.querySelectorAll('.node, .cluster')) {
      const click = Number(/\bclick(\d+)\b/.exec(node.classList.value)?.[1] ?? 0)
      clicks.set(node.id.replace(`${job.id}-`, '').replace(/^flowchart-(.*)-\d+$/, '$1'), click)
      if (click > 0) node.setAttribute('data-click', String(click))
    }
    for (const part of svg.querySelectorAll('[data-id^="L_"]')) {
      const ends = part.getAttribute('data-id')!.replace(/_\d+$/, '')
      const pairs = [...clicks].flatMap(from => [...clicks].map(to => [from, to]))
      const [from, to] = pairs.find(([[a], [b]]) => ends === `L_${a}_${b}`) ?? []
      const click = Math.max(from?.[1] ?? 0, to?.[1] ?? 0)
      if (click > 0) part.setAttribute('data-click', String(click))
    }
  }

  /** Most of what Mermaid writes serves other diagrams, and every reader would download it. */
  function removeUnused(svg: Element): void {
    for (const marker of svg.querySelectorAll('marker, filter, linearGradient'))
      if (!svg.outerHTML.includes(`#${marker.id})`)) marker.remove()
    for (const style of svg.querySelectorAll('style')) {
      const rules = [...style.sheet!.cssRules].filter(rule => rule instanceof CSSStyleRule)
      const used = rules.filter(({ selectorText }) => document.querySelector(selectorText))
      style.textContent = used.map(({ cssText }) => cssText).join('')
      // The DOM of the component tests drops what follows a style sheet in an SVG.
      svg.append(style)
    }
    for (const part of svg.querySelectorAll('[data-points]')) part.removeAttribute('data-points')
  }

  /** In SVG text, Mermaid decodes only `&amp;`, `&lt;` and `&gt;`. */
  function decodeEntities(svg: Element): void {
    const decode = (entity: string) => new DOMParser().parseFromString(entity, 'text/html').body.textContent
    for (const word of svg.querySelectorAll('.text-inner-tspan'))
      word.textContent = word.textContent.replace(/&#?\w+;/g, decode)
  }

  const drawn: string[] = []
  for (const { source, config } of job.versions) {
    mermaid.initialize(config)
    try {
      document.body.innerHTML = (await mermaid.render(job.id, source)).svg
    } catch (error) {
      return { refusal: (error as Error).message }
    }
    const svg = document.querySelector('svg')!
    markClicks(svg)
    decodeEntities(svg)
    moveLabels(svg)
    removeUnused(svg)
    for (const attribute of ['style', 'role', 'aria-roledescription']) svg.removeAttribute(attribute)
    drawn.push(new XMLSerializer().serializeToString(svg))
  }
  return drawn
}

/** Rounds to two decimals, because finer text measurements differ between machines. A label keeps its numbers. */
function roundNumbers(svg: string): string {
  const round = (number: string) => String(Math.round(Number(number) * 100) / 100)
  return svg.replace(/<[^>]+>/g, tag => tag.replace(/-?\d+\.\d{3,}/g, round))
}
