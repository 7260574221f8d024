/**
 * Checks that another browser engine computes the same runs as Node (`tests/e2e/pages/hashes.ts`) and can present the
 * talk. It is not part of `npm test`, because npm provides neither Firefox nor WebKit.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { isDeepStrictEqual } from 'node:util'
import { fingerprints, playAll, RATES } from '../e2e/pages/hashes.ts'
import { withBuiltDeck } from '../../scripts/build/build.ts'
import { serveDist } from '../../scripts/build/server.ts'
import { checkTallSlides } from './engine-fit.ts'
import { checkDrag, checkEveryClick, checkReloadAndClose } from './engine-talk.ts'
import type { Engine } from './engine.ts'
import { bundle } from './page.ts'

const ENTRY = fileURLToPath(new URL('../e2e/pages/hashes.ts', import.meta.url))
/** Fewer than the twenty of `tests/e2e/rates.long.test.ts`, to keep the check short. */
const SEED_COUNT = 4
const MAX_REPORTED = 10

/** Prints a line for each check, then closes the browser. A failure sets the exit code. */
export async function checkEngine(engine: Engine): Promise<void> {
  console.log(engine.version)
  await withBuiltDeck(['--single-file'], async folder => {
    writeFileSync(join(folder, 'runs.html'), await bundle(ENTRY))
    const server = await serveDist(folder, { port: 0 })
    const file = pathToFileURL(join(folder, 'index.html')).href
    try {
      await report('The same runs as in Node', compareRuns(engine, `${server.url}runs.html`))
      await report('Every click of the single file, in two windows', checkEveryClick(engine, file))
      await report('Dragging a control plane', checkDrag(engine, file))
      await report('Reloading and closing windows of the single file', checkReloadAndClose(engine, file))
      await report('Reloading and closing windows on localhost', checkReloadAndClose(engine, server.url))
      await report('Slides that are too tall or too wide', checkTallSlides(engine))
    } finally {
      await server.close()
    }
  }).finally(engine.close)
}

async function report(name: string, check: Promise<string[]>): Promise<void> {
  const failures = await check.catch((error: Error) => [error.message])
  console.log(`${failures.length === 0 ? '✓' : '✗'} ${name}`)
  for (const each of failures.slice(0, MAX_REPORTED)) console.error(`  ${each}`)
  if (failures.length > 0) process.exitCode = 1
}

/** @returns the runs that differ */
async function compareRuns(engine: Engine, url: string): Promise<string[]> {
  const tab = await engine.open(url)
  // As JSON, since a driver may convert values in its own way.
  const compute = async (call: string) =>
    JSON.parse((await tab.evaluate(`${call}.then(JSON.stringify)`)) as string) as Record<string, unknown>
  const mismatches = differences('', ...(await Promise.all([compute('page.fingerprints()'), fingerprints()])))
  for (const rate of RATES) {
    const played = await Promise.all([compute(`page.playAll(${rate}, ${SEED_COUNT})`), playAll(rate, SEED_COUNT)])
    mismatches.push(...differences(` at ${rate} frames a second`, ...played))
  }
  await tab.close()
  return mismatches
}

function differences(
  suffix: string,
  inBrowser: Readonly<Record<string, unknown>>,
  inNode: Readonly<Record<string, unknown>>,
): string[] {
  const names = [...new Set([...Object.keys(inNode), ...Object.keys(inBrowser)])]
  return names.filter(name => !isDeepStrictEqual(inBrowser[name], inNode[name])).map(name => `${name}${suffix}`)
}
