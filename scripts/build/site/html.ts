/** Fills Slidev's `index.html` with one page's title, link preview and prerendered content. */
import { escapeHtml } from '../../../core/html.ts'
import { PRERENDERED_PAGE_ID, SITE_PAGES } from '../../../core/site-pages.ts'
import type { Snapshot } from './snapshots.ts'
import type { Page } from './pages.ts'

/** In `public/`, at the standard preview size of 1200 × 630. */
export const DEFAULT_PREVIEW = 'apercu.png'

/** Replaces each still picture by its description, gives a run's picture its shape, and hides the controls. */
const WITHOUT_SCRIPTS = `<noscript><style>
.still { height: auto !important; aspect-ratio: auto !important; contain: none !important; margin: 0 !important }
.run-figure .drawing { aspect-ratio: 1168 / 540 !important }
.undrawn { outline: none !important }
.run-figure .drawing:empty { display: none }
.still:not(.crop-run)::before { content: attr(aria-label) }
.site-page :is(button, .try, .lire-frame .buttons, .board-figure fieldset, .remedies-figure, .comparison-figure :is(input, .conditions), .lire-search) { display: none !important }
</style></noscript>`

export interface Site {
  /** Slidev's `index.html`. */
  shell: string
  base: string
  /** The public URL, or an empty string. */
  url: string
  /** Whether its pages follow the reader's dark mode. */
  followsReader?: boolean
  /** The bundled `head-script.ts`. */
  headCode?: string
}

/** What `head-script.ts` is told. A `tool` is the lab or the audit; the root counts as a `slide`. */
export interface PageFacts extends Pick<Site, 'base' | 'followsReader'> {
  path: string
  kind: 'slide' | 'text' | 'tool'
}

export interface Content {
  head: string
  /** Undefined in a site of one page. */
  body?: string
  snapshots?: Snapshot[]
  /** The tag that runs `first-script.ts`. */
  firstScript?: string
}

export function pageHtml(site: Site, page: Page, { head, body, snapshots = [], firstScript = '' }: Content): string {
  // Some sites require an absolute image URL.
  const root = site.url ? `${site.url}/` : site.base
  const openGraph = {
    type: 'website',
    locale: 'fr_FR',
    title: page.title,
    description: page.description,
    image: root + DEFAULT_PREVIEW,
    ...(site.url && { url: root + (page.path && `${page.path}/`) }),
  }
  // Slidev writes what `seoMeta` sets. Titles and descriptions stay those of each page.
  const isSetByAuthor = (tag: string) => site.shell.includes(`="${tag}"`)
  const tags = [
    `<title>${escapeHtml(page.title)}</title>`,
    `<meta name="description" content="${escapeHtml(page.description)}">`,
    ...Object.entries(openGraph)
      .filter(([name]) => name === 'title' || name === 'description' || !isSetByAuthor(`og:${name}`))
      .map(([name, text]) => `<meta property="og:${name}" content="${escapeHtml(text)}">`),
    isSetByAuthor('twitter:card') ? '' : '<meta name="twitter:card" content="summary_large_image">',
    head,
    page.module ? WITHOUT_SCRIPTS : '',
  ]
  const html = withoutScriptComments(site.shell)
    .replaceAll(
      /<title>.*?<\/title>|<meta (?:name="description"|property="og:(?:title|description)") content="[^"]*">/g,
      '',
    )
    .replace('</head>', () => `${tags.join('\n')}\n</head>`)
  if (body === undefined) return html
  // Scripts would compete with the style sheets for the connection, and a deferred one delays the scroll to an anchor.
  const [script] = /<script type="module".*?<\/script>/.exec(html)!
  const shell = html
    // Above the style sheets, for which a script would wait, and below the tag that gives a phone its width.
    .replace(/<meta name="viewport".*?>/, tag => tag + headScript(site, page))
    .replaceAll(/ *<link rel="modulepreload".*\n/g, '')
    .replace(script, '')
    .replace('<html', tag => (page.path in SITE_PAGES ? `${tag} data-page="${page.path}"` : tag))
  const end = `${firstScript}${script.replace(' src', ' async src')}</body>`
  if (page.module)
    return shell
      .replace('</body>', () => end)
      .replace('<div id="app">', app => `<div id="${PRERENDERED_PAGE_ID}">${body}</div>${app}`)
  const title = snapshots.length === 0 ? (page.placeholder ?? '') : ''
  const placeholder = `<div id="prerendered" data-reworded>${title}${body}${snapshots.map(templateOf).join('')}</div>`
  // After the application, whose elements are then the first to have their ids.
  return shell.replace('</body>', () => placeholder + end)
}

const templateOf = ({ media, layout, html }: Snapshot) =>
  `<template data-media="${media}" data-layout="${layout}">${html}</template>`

/** Vite leaves inline scripts as they are, and the shell is copied for every slide. */
const withoutScriptComments = (shell: string) =>
  shell.replaceAll(/<script>.*?<\/script>/gs, script => script.replaceAll(/^ *\/\/ .*\n/gm, ''))

function headScript({ base, followsReader, headCode = '' }: Site, { path, module }: Page): string {
  const kindOfSitePage = module ? 'text' : 'tool'
  const facts: PageFacts = { base, followsReader, path, kind: path in SITE_PAGES ? kindOfSitePage : 'slide' }
  return `<script data-facts="${escapeHtml(JSON.stringify(facts))}">${headCode}</script>`
}
