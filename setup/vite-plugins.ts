/** What needs the deck and the settings that Slidev has loaded. The others are in `scripts/build/vite-config.ts`. */
import process from 'node:process'
import { defineVitePluginsSetup, type SlidevConfig } from '@slidev/types'
import { sourceEditing } from '../scripts/build/editing/plugin.ts'
import { trimSlideData } from '../scripts/build/privacy/slide-data.ts'
import { remoteAccess } from '../scripts/build/remote-access.ts'
import { remoteAddress, remotePassword } from '../scripts/build/remote-address.ts'
import { slidevPatches } from '../scripts/build/patches/index.ts'

/** Slidev allows 30 seconds, in which its development server cannot always load every simulation. */
const EXPORT_TIMEOUT_MS = 600_000

/** Slidev's exporter would look only for Playwright's own browser, which is never downloaded. */
async function chooseExportBrowser(config: SlidevConfig): Promise<void> {
  const { findBrowsers } = await import('../scripts/deck/browser.ts')
  // Finding none is no error here, since `--executable-path` may name one.
  const first = await findBrowsers()
    .next()
    .catch(() => undefined)
  const browser = first?.done === false ? first.value : undefined
  Object.assign(process.env, browser?.env)
  config.export = { executablePath: browser?.executablePath, timeout: EXPORT_TIMEOUT_MS, ...config.export }
}

/** Shiki throws on a language that it lacks, such as `cfg`, and Slidev has no option for a fallback. */
const orPlainText =
  <Options, Result>(render: (code: string, options: Options) => Promise<Result>) =>
  (code: string, options: Options) =>
    render(code, options).catch(error =>
      /Language .+ not included/.test(error) ? render(code, { ...options, lang: 'text' }) : Promise.reject(error),
    )

export default defineVitePluginsSetup(async options => {
  const { data, mode, utils } = options
  const password = remotePassword(options.remote)
  // Slidev would ask for it again on each of the speaker's pages.
  options.remote = undefined
  utils.shiki.codeToHtml = orPlainText(utils.shiki.codeToHtml)
  utils.shiki.codeToTokens = orPlainText(utils.shiki.codeToTokens)
  if (mode !== 'dev') trimSlideData(data)
  if (mode === 'export' || (mode === 'build' && data.config.download)) await chooseExportBrowser(data.config)
  if (mode === 'export')
    console.warn('Cet export peut échouer ou laisser des pages blanches. Préférez `npm run export`, qui les vérifie.')
  const address = password ? [remoteAddress(password, { hasHashRouter: data.config.routerMode === 'hash' })] : []
  return [...slidevPatches(data.config, mode), remoteAccess(password), ...address, sourceEditing(data)]
})
