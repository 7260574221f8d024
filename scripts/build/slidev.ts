/** Runs Slidev's CLI in the project's folder with the current Node executable. */
import { spawn } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { deckUrl } from './site/address.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const slidevBin = fileURLToPath(new URL('../../node_modules/@slidev/cli/bin/slidev.mjs', import.meta.url))

/**
 * Runs `slidev` to completion with inherited output. It is killed if this process exits.
 *
 * @param env extra environment variables
 * @throws Error when it fails or `DECK_URL` is invalid
 */
export async function runSlidev(args: string[], env: Record<string, string> = {}): Promise<void> {
  // Validate here: inside Slidev the error would come with a stack trace.
  deckUrl({ ...process.env, ...env })
  await new Promise<void>((resolve, reject) => {
    const child = spawn(process.execPath, [slidevBin, ...args], {
      cwd: root,
      env: environment(env),
      // A program that prints JSON cannot share its output with Slidev's banner.
      stdio: ['ignore', process.argv.includes('--json') ? 'ignore' : 'inherit', 'inherit'],
    })
    const stop = (): void => {
      child.kill()
    }
    process.once('exit', stop)
    child.once('error', reject)
    child.once('exit', (code, signal) => {
      process.off('exit', stop)
      if (code === 0) resolve()
      else reject(new Error(`“slidev ${args[0]}” ended with ${signal ?? `code ${code}`}.`))
    })
  })
}

/** Drops NODE_ENV, as a test runner's value would produce a development build. */
function environment(extraEnv: Record<string, string>): NodeJS.ProcessEnv {
  const { NODE_ENV: _, ...inherited } = process.env
  return { ...inherited, ...extraEnv } as NodeJS.ProcessEnv
}
