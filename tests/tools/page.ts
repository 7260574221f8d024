/**
 * Runs one module in a browser page, for benchmarks and tests. It is bundled in memory and needs no server or network.
 */
import vue from '@vitejs/plugin-vue'
import { build, type Rolldown } from 'vite'
import { frozenScenarios } from '../support/frozen-scenarios-plugin.ts'
import { withoutSlidev } from '../support/slidev-alias.ts'
import type { Browser, Page } from 'playwright-chromium'
import { namedBreakpoints } from '../../scripts/build/breakpoints.ts'

export interface StandalonePage {
  page: Page
  /** Uncaught errors and attempted requests; all requests are blocked. */
  browserErrors: string[]
  close: () => Promise<void>
}

/** Playwright intercepts this URL, so no server is needed. */
const PAGE_URL = 'http://localhost/'

const htmlByEntry = new Map<string, Promise<string>>()

export async function openEntry(browser: Browser, entry: string): Promise<StandalonePage> {
  const html = await (htmlByEntry.get(entry) ?? htmlByEntry.set(entry, bundle(entry)).get(entry)!)
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 } })
  const browserErrors: string[] = []
  context.on('weberror', error => browserErrors.push(`exception: ${error.error().stack || error.error().message}`))
  await context.route('**', async route => {
    if (route.request().url() === PAGE_URL) {
      // Cross-origin isolation gives `performance.now()` microsecond precision.
      const headers = { 'Cross-Origin-Opener-Policy': 'same-origin', 'Cross-Origin-Embedder-Policy': 'require-corp' }
      return route.fulfill({ contentType: 'text/html; charset=utf-8', headers, body: html })
    }
    browserErrors.push(`request outside the page: ${route.request().url()}`)
    await route.abort()
  })
  const page = await context.newPage()
  await page.goto(PAGE_URL)
  return { page, browserErrors, close: () => context.close() }
}

/** These pages never use the exports missing from the stub, nor a package's `import.meta`. */
const IGNORED_LOG_CODES = ['SHIMMED_EXPORT', 'EMPTY_IMPORT_META']
const filterLog: Rolldown.InputOptions['onLog'] = (level, log, defaultHandler) => {
  if (!IGNORED_LOG_CODES.includes(log.code ?? '')) defaultHandler(level, log)
}

/** Bundles `entry` into one HTML page; its exports become `window.page`. */
export async function bundle(entry: string): Promise<string> {
  const [{ output }] = (await build({
    configFile: false,
    logLevel: 'warn',
    plugins: [vue(), frozenScenarios()],
    css: { postcss: { plugins: [namedBreakpoints] } },
    resolve: withoutSlidev,
    define: { 'process.env.NODE_ENV': '"production"' },
    build: {
      write: false,
      minify: false,
      lib: { entry, formats: ['iife'], name: 'page' },
      rolldownOptions: { shimMissingExports: true, onLog: filterLog },
    },
  })) as Rolldown.RolldownOutput[]
  const script = output.find(file => file.type === 'chunk')!.code
  const styles = output.flatMap(file => (file.type === 'asset' ? [String(file.source)] : []))
  // `</script` would close the element, even inside a string.
  const inline = script.replaceAll('</script', '<\\/script')
  return (
    `<!doctype html><html lang="fr"><head><link rel="icon" href="data:,"><style>${styles.join('\n')}</style></head>` +
    `<body><div id="app"></div><script>${inline}</script></body></html>`
  )
}
