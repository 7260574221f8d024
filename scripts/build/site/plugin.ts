/**
 * Gives each page and each slide of the site its own HTML file, with its title, description and text. A static host
 * then answers 200, links get a preview, and the page shows before its scripts arrive.
 */
import type { Plugin, ResolvedConfig, Rolldown } from 'vite'
import { KEY_FRAMES_FILE } from '../../../core/article/key-frames.ts'
import { canFollowReader } from '../../../core/theme/reader-scheme.ts'
import { readDeck } from '../deck.ts'
import { HASH_ROUTER_TAG } from '../server.ts'
import { siteUrl } from './address.ts'
import { pageHtml, type Site } from './html.ts'
import { keyFramesSvg } from './key-frames.ts'
import { sitePages } from './pages.ts'
import { withRenderer } from './renderer.ts'

/** The file that nearly all text uses. Fetched early, it arrives before the text is drawn in another font. */
const TEXT_FONT = /next-latin-wght-normal.*\.woff2$/

export function prerenderedSite(): Plugin {
  let config: ResolvedConfig
  return {
    name: 'deck:site',
    apply: 'build',
    configResolved: resolved => void (config = resolved),
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const index = bundle['index.html']
        if (index?.type !== 'asset') return
        const deck = await readDeck()
        const followsReader = canFollowReader(deck.headmatter.colorSchema, deck.slides)
        const site = { shell: String(index.source), base: config.base, url: siteUrl(deck.headmatter), followsReader }
        const isOnePage = String(config.define?.__SLIDEV_HASH_ROUTE__) === 'true' || !site.base.startsWith('/')
        const [home, ...others] = await sitePages(deck)
        if (isOnePage) {
          index.source = pageHtml(site, home, { head: markRouter(config) })
          return
        }
        const font = Object.keys(bundle).find(name => TEXT_FONT.test(name))
        const fontTag = `<link rel="preload" as="font" crossorigin href="${site.base}${font}">`
        await withRenderer(deck, site.base, async render => {
          for (const page of [home, ...others]) {
            const head = [font ? fontTag : '', styleTags(bundle, page.module, site)].join('')
            const source = pageHtml(site, page, { head, body: await page.body?.(render) })
            // Every static host serves a folder's index; only some add “.html” to a path.
            if (page === home) index.source = source
            else this.emitFile({ type: 'asset', fileName: `${page.path}/index.html`, source })
          }
          // Like link previews, these only serve a published site, and they would add a tenth to the size of any other.
          if (site.url)
            this.emitFile({ type: 'asset', fileName: KEY_FRAMES_FILE, source: await keyFramesSvg(deck, render) })
        })
      },
    },
  }
}

const markRouter = ({ define }: ResolvedConfig): string =>
  String(define?.__SLIDEV_HASH_ROUTE__) === 'true' ? HASH_ROUTER_TAG : ''

/**
 * The styles that a lazily loaded page needs, in the order in which Vite would add them. As a dozen links, they would
 * delay the first paint by several round trips. Vite would load them again unless the page links to them, so each gets
 * a link of a type that browsers do not fetch.
 */
function styleTags(bundle: Rolldown.OutputBundle, module: string | undefined, { shell, base }: Site): string {
  const chunks = Object.values(bundle).filter(file => file.type === 'chunk')
  const visited = new Set<Rolldown.OutputChunk>()
  const stylesOf = (chunk?: Rolldown.OutputChunk): string[] =>
    !chunk || visited.has(chunk) || !visited.add(chunk)
      ? []
      : [
          ...chunk.imports.flatMap(name => stylesOf(chunks.find(({ fileName }) => fileName === name))),
          ...(chunk.viteMetadata?.importedCss ?? []),
        ]
  const pageChunk = module ? chunks.find(({ moduleIds }) => moduleIds.some(id => id.endsWith(module))) : undefined
  const files = stylesOf(pageChunk).filter(name => !shell.includes(name))
  const css = files.map(name => String((bundle[name] as Rolldown.OutputAsset).source)).join('')
  const links = files.map(name => `<link rel="stylesheet" type="text/plain" href="${base}${name}">`).join('')
  return css && `<style>${css}</style>${links}`
}
