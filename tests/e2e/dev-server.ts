/** Serves the fixture deck with Slidev's development server. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import process from 'node:process'
import { createServer, type AddressInfo } from 'node:net'
import type { Browser } from 'playwright-chromium'
import { expect } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { launchBrowser } from '../../scripts/build/browser.ts'
import { deckOutline } from '../../scripts/editorial/outline.ts'
import { FIXTURE_DECK, FIXTURE_PROJECT } from '../support/project.ts'
import { openContext, type Deck } from './support.ts'
import { TIMEOUT_MS } from '../support/deadline.ts'
import { waitFor } from '../support/wait-for.ts'

/** What `npm run dev` passes to Node. Through npm, stopping the server would leave it running. */
const DEV_ARGUMENTS = manifest.scripts.dev.split(' ').slice(1)

/** @param root a copy of the project, if the test changes its files */
export async function startDevDeck(root?: string, env: Record<string, string> = {}): Promise<Deck> {
  const { rows } = await deckOutline(root ?? FIXTURE_DECK)
  const port = await freePort()
  const url = `http://localhost:${port}/`
  const server = spawn(process.execPath, [...DEV_ARGUMENTS, '--port', String(port)], {
    cwd: root ?? FIXTURE_PROJECT,
    env: { ...process.env, NODE_ENV: 'development', ...env },
    stdio: 'ignore',
  })
  const exit = once(server, 'exit')
  const stop = async () => {
    server.kill()
    await exit
  }
  try {
    await waitFor(async () => expect((await fetch(url)).ok).toBe(true), { interval: 500 })
    const browser = await launchBrowser()
    await warmUp(browser, url, rows.find(slide => slide.scenario)!.no)
    return {
      url,
      browser,
      slides: rows,
      open: options => openContext(browser, url, options),
      close: async () => {
        await browser.close()
        await stop()
      },
    }
  } catch (error) {
    await stop()
    throw error
  }
}

async function freePort(): Promise<number> {
  const probe = createServer().listen(0, 'localhost')
  await once(probe, 'listening')
  const { port } = probe.address() as AddressInfo
  await once(probe.close(), 'close')
  return port
}

/**
 * Loads both views once, ignoring errors: Vite reloads the page whenever it discovers a dependency to bundle.
 *
 * @param no a slide with a simulation, which sets `data-digest` once it is drawn
 */
async function warmUp(browser: Browser, url: string, no: number): Promise<void> {
  const page = await browser.newPage()
  page.setDefaultTimeout(TIMEOUT_MS)
  const deadline = Date.now() + 2 * TIMEOUT_MS
  for (const path of [`presenter/${no}`, `${no}`]) {
    const tryLoad = () =>
      page
        .goto(url + path)
        .then(() =>
          page.locator(`#slideshow .slidev-page-${no} .run[data-digest]:not([data-digest=""])`).first().waitFor(),
        )
        .then(() => page.waitForLoadState('networkidle'))
        .then(
          () => true,
          () => false,
        )
    while (!(await tryLoad()))
      if (Date.now() > deadline) throw new Error(`The development server does not come to show slide ${no}.`)
  }
  await page.close()
}
