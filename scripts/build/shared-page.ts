/** Adds Open Graph tags to the built page, so that shared links get a preview. */
import process from 'node:process'
import type { Plugin } from 'vite'
import { normalizePublicUrl } from '../../composables/public-address.ts'
import { readDeck } from './deck.ts'
import { HASH_ROUTER_TAG } from './server.ts'

/** In `public/`, at the standard preview size of 1200 × 630. */
const PREVIEW_IMAGE = 'apercu.png'
/**
 * Routes that get their own HTML file. Hosts such as GitHub Pages serve unknown routes with status 404, which prevents
 * a preview.
 */
const SHARED_ROUTES = ['labo', 'lire']

export function deckUrl({ DECK_URL: rawUrl = '' }: NodeJS.ProcessEnv = process.env): string {
  return normalizePublicUrl(rawUrl) ?? throwInvalidUrl('DECK_URL', rawUrl)
}

function throwInvalidUrl(name: string, rawUrl: string): never {
  throw new Error(`${name} is “${rawUrl}”, which is no address of a site: write it like https://example.org/talk.`)
}

/** Slidev writes the description as a JSON string. Removes the quotes and “\n” that a preview would show. */
export function plainDescription(html: string): string {
  return html.replaceAll(
    / content="&quot;([^"]*)&quot;"/g,
    (_, json: string) =>
      ` content="${json.replaceAll(/\\(n|\\)/g, (_, character: string) => (character === 'n' ? ' ' : character)).trim()}"`,
  )
}

export function sharedPage(): Plugin {
  let [base, usesHashRouter] = ['/', false]
  return {
    name: 'deck:shared-page',
    apply: 'build',
    configResolved(config) {
      base = config.base
      usesHashRouter = String(config.define?.__SLIDEV_HASH_ROUTE__) === 'true'
    },
    async transformIndexHtml(html) {
      const { themeConfig } = (await readDeck()).headmatter as { themeConfig?: { publicUrl?: string } }
      const rawUrl = themeConfig?.publicUrl ?? ''
      const siteUrl = deckUrl() || (normalizePublicUrl(rawUrl) ?? throwInvalidUrl('publicUrl, in slides.md,', rawUrl))
      const openGraph: Record<string, string> = {
        'og:type': 'website',
        'og:locale': 'fr_FR',
        // Some sites require an absolute image URL.
        'og:image': siteUrl ? `${siteUrl}/${PREVIEW_IMAGE}` : base + PREVIEW_IMAGE,
        'og:image:width': '1200',
        'og:image:height': '630',
        ...(siteUrl ? { 'og:url': `${siteUrl}/` } : {}),
      }
      const tags = [
        ...Object.entries(openGraph).map(([name, content]) => `<meta property="${name}" content="${content}">`),
        '<meta name="twitter:card" content="summary_large_image">',
      ]
      return plainDescription(html).replace(
        '</head>',
        () => `${[...tags, ...(usesHashRouter ? [HASH_ROUTER_TAG] : [])].join('\n')}\n</head>`,
      )
    },
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const page = bundle['index.html']
        if (usesHashRouter || page?.type !== 'asset') return
        for (const name of SHARED_ROUTES)
          this.emitFile({ type: 'asset', fileName: `${name}.html`, source: page.source })
      },
    },
  }
}
