/** What needs the deck and the settings that Slidev has loaded. The other plugins are in `vite.config.ts`. */
import process from 'node:process'
import { defineVitePluginsSetup, type SlidevConfig } from '@slidev/types'
import { sourceEditing } from '../scripts/build/editing/plugin.ts'
import { trimSlideData } from '../scripts/build/privacy/slide-data.ts'
import { remoteAccess } from '../scripts/build/remote-access.ts'
import { slidevPatches } from '../scripts/build/slidev-patches.ts'

/** Slidev allows 30 seconds, in which its development server cannot always load every simulation. */
const EXPORT_TIMEOUT_MS = 600_000

/** Slidev's exporter would look only for Playwright's own browser, which is never downloaded. */
async function chooseExportBrowser(config: SlidevConfig): Promise<void> {
  const { findBrowsers } = await import('../scripts/build/browser.ts')
  // Finding none is no error here, since `--executable-path` may name one.
  const first = await findBrowsers()
    .next()
    .catch(() => undefined)
  const browser = first?.done === false ? first.value : undefined
  Object.assign(process.env, browser?.env)
  config.export = { executablePath: browser?.executablePath, timeout: EXPORT_TIMEOUT_MS, ...config.export }
}

export default defineVitePluginsSetup(async options => {
  const { data, mode, remote: password } = options
  // Slidev would send it to every device.
  options.remote = undefined
  if (mode !== 'dev') trimSlideData(data)
  if (mode === 'export' || (mode === 'build' && data.config.download)) await chooseExportBrowser(data.config)
  if (mode === 'export')
    console.warn('Cet export peut échouer ou laisser des pages blanches. Préférez `npm run export`, qui les vérifie.')
  return [...slidevPatches(data.config, mode), remoteAccess(password), sourceEditing(data)]
})
