/**
 * `npm run check:firefox`: checks that the system's Firefox computes the same runs as Node
 * (`tests/e2e/pages/hashes.ts`) and can present the single-file deck. It is not part of `npm test`, because npm
 * provides no Firefox. It uses Puppeteer (WebDriver BiDi), because Playwright only drives its own build.
 */
import { existsSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { isDeepStrictEqual } from 'node:util'
import { launch } from 'puppeteer-core'
import { fingerprints, playAll, RATES } from '../e2e/pages/hashes.ts'
import type * as Entry from '../e2e/pages/hashes.ts'
import { pathsOf } from '../../scripts/build/browser.ts'
import { exitWithNpm } from '../../scripts/exit-with-npm.ts'
import { runMain } from '../../scripts/main.ts'
import { checkSingleFile } from './firefox-file.ts'
import { bundle } from './page.ts'

declare const page: typeof Entry

const ENTRY = fileURLToPath(new URL('../e2e/pages/hashes.ts', import.meta.url))
/** Fewer than the twenty of `tests/e2e/rates.long.test.ts`, to keep the check short. */
const SEED_COUNT = 4
const MAX_REPORTED = 10

/** `DECK_FIREFOX`, or else the first Firefox in a standard location. Throws when there is none. */
function firefoxPath(): string {
  const configuredPath = process.env.DECK_FIREFOX
  if (configuredPath) return configuredPath
  const found = candidatePaths().find(path => existsSync(path))
  if (!found)
    throw new Error(
      'No Firefox found: install it (on Debian: apt-get install firefox-esr), or set DECK_FIREFOX to its path.',
    )
  return found
}

function candidatePaths(): string[] {
  if (process.platform === 'darwin') return ['/Applications/Firefox.app/Contents/MacOS/firefox']
  if (process.platform === 'win32') {
    return [process.env.PROGRAMFILES, process.env['PROGRAMFILES(X86)']].flatMap(folder =>
      folder ? [join(folder, 'Mozilla Firefox', 'firefox.exe')] : [],
    )
  }
  return pathsOf(['firefox', 'firefox-esr'])
}

function differences(
  suffix: string,
  inFirefox: Readonly<Record<string, unknown>>,
  inNode: Readonly<Record<string, unknown>>,
): string[] {
  const names = [...new Set([...Object.keys(inNode), ...Object.keys(inFirefox)])]
  return names.filter(name => !isDeepStrictEqual(inFirefox[name], inNode[name])).map(name => `${name}${suffix}`)
}

/**
 * @returns the browser's name and version, how many runs were compared, and those that differ
 * @throws Error when there is no Firefox, or the page fails
 */
async function compareFirefox(): Promise<{ version: string; compared: number; different: string[] }> {
  const html = await bundle(ENTRY)
  const server = createServer((_, response) => response.setHeader('Content-Type', 'text/html; charset=utf-8').end(html))
  await new Promise<void>(done => server.listen(0, 'localhost', done))
  // Lets the command exit when Firefox fails to start.
  server.unref()
  const browser = await launch({
    browser: 'firefox',
    executablePath: firefoxPath(),
    headless: true,
    protocolTimeout: 600_000,
  })
  try {
    const tab = await browser.newPage()
    await tab.goto(`http://localhost:${(server.address() as AddressInfo).port}/`)
    const [inFirefox, inNode] = await Promise.all([tab.evaluate(() => page.fingerprints()), fingerprints()])
    let comparedCount = Object.keys(inNode).length
    const mismatches = differences('', inFirefox, inNode)
    for (const rate of RATES) {
      console.log(`${comparedCount} runs compared; now as a screen of ${rate} frames a second plays them.`)
      const [playedInFirefox, playedInNode] = await Promise.all([
        tab.evaluate((r, seeds) => page.playAll(r, seeds), rate, SEED_COUNT),
        playAll(rate, SEED_COUNT),
      ])
      comparedCount += Object.keys(playedInNode).length
      mismatches.push(...differences(` at ${rate} frames a second`, playedInFirefox, playedInNode))
    }
    return { version: await browser.version(), compared: comparedCount, different: mismatches }
  } finally {
    await browser.close()
    server.close()
  }
}

async function check(): Promise<void> {
  const { version, compared, different } = await compareFirefox()
  console.log(`${version}: ${compared - different.length} of ${compared} runs as in Node.`)
  for (const each of different.slice(0, MAX_REPORTED)) console.error(`different: ${each}`)
  const { clicks, failures } = await checkSingleFile(firefoxPath())
  console.log(`The single file: ${clicks - failures.length} of ${clicks} clicks in two windows.`)
  for (const each of failures.slice(0, MAX_REPORTED)) console.error(each)
  process.exitCode = different.length + failures.length > 0 ? 1 : 0
}

if (import.meta.main) {
  exitWithNpm()
  await runMain(check)
}
