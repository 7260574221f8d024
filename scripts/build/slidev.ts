/** Runs Slidev's CLI in the project's folder with the current Node executable. */
import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { PassThrough } from 'node:stream'
import { ROOT } from '../deck/deck.ts'
import { hasFlag } from '../deck/options.ts'
import { OWN_COMMAND_ENV } from '../deck/audience.ts'
import { deckUrl } from '../deck/address.ts'
import { REPORT_ENV, takeReport, type BuildReport } from './privacy/build-report.ts'

export const SLIDEV_BIN = join(ROOT, 'node_modules/@slidev/cli/bin/slidev.mjs')

/** Slidev's search for components reads these characters of a path as a pattern, and silently finds none. */
export function checkProjectFolder(folder = ROOT): void {
  const character = /[[\]{}*?]/.exec(folder)?.[0]
  if (character)
    throw new Error(`Slidev ne fonctionne pas dans ${folder}, à cause du « ${character} » : renommez ce dossier.`)
}

/** Runs beside Slidev, on another core. Its messages come first, and its failure is the only one reported. */
export type Check = () => Promise<void>

/**
 * Runs `slidev` to completion, and prints its output. It is killed if this process exits.
 *
 * @param env extra environment variables
 * @throws Error when it fails or `DECK_URL` is invalid
 */
export async function runSlidev(args: string[], env: Record<string, string> = {}, check?: Check): Promise<BuildReport> {
  checkProjectFolder()
  // Validate here: inside Slidev the error would come with a stack trace.
  deckUrl({ ...process.env, ...env })
  const reportFile = join(tmpdir(), `deck-report-${randomUUID()}.json`)
  const child = spawn(process.execPath, [SLIDEV_BIN, ...args], {
    cwd: ROOT,
    // A test runner's NODE_ENV would produce a development build.
    // Without JITI_TRY_NATIVE, Slidev would transpile the files of `setup/` and their imports each time it needs one.
    env: {
      ...process.env,
      NODE_ENV: undefined,
      JITI_TRY_NATIVE: '1',
      [OWN_COMMAND_ENV]: '1',
      [REPORT_ENV]: reportFile,
      ...env,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const [output, errors] = [child.stdout, child.stderr].map(stream => stream.pipe(new PassThrough()))
  const stop = () => void child.kill()
  process.once('exit', stop)
  const closed = once(child, 'close')
    .then(([code, signal]) => ({
      code: code as number | null,
      signal: signal as string | null,
      ...takeReport(reportFile),
    }))
    .finally(() => process.off('exit', stop))
  await check?.().catch((error: unknown) => {
    stop()
    throw error
  })
  // A program that prints JSON cannot share its output with Slidev's banner.
  output.on('data', (bytes: Buffer) => hasFlag('json') || process.stdout.write(bytes))
  errors.on('data', (bytes: Buffer) => process.stderr.write(bytes))
  const { code, signal, report, failure } = await closed
  if (code !== 0) throw new Error(failure ?? `“slidev ${args[0]}” ended with ${signal ?? `code ${code}`}.`)
  return report
}
