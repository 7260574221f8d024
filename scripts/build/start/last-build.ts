/** Remembers the last build of `npm start`, so that an unchanged deck is neither checked nor built again. */
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { inputFingerprint, outputFingerprint } from './fingerprint.ts'

interface LastBuild {
  input: string
  output: string
  /** What the check of the slides printed. */
  messages: string[]
}

/**
 * Calls `build`, unless `folder` is exactly what an earlier call built from the same files, options and environment.
 *
 * @param args options of the build
 * @param build writes `folder`, and returns the messages to repeat when it is skipped
 * @returns those messages if the build was skipped
 */
export async function buildIfChanged(
  root: string,
  folder: string,
  args: string[],
  build: () => Promise<string[]>,
): Promise<string[] | undefined> {
  // Outside `folder`, which may be published. Copies of the project may share `node_modules`.
  const file = join(root, 'node_modules/.cache', `start-${createHash('sha256').update(folder).digest('hex')}.json`)
  const readInput = () => attempt(() => inputFingerprint(root, args))
  const readOutput = () => attempt(() => outputFingerprint(folder))
  const last = attempt(() => JSON.parse(readFileSync(file, 'utf8')) as LastBuild | null)
  const input = readInput()
  if (input && input === last?.input && last.output === readOutput()) return last.messages
  const messages = await build()
  const output = readOutput()
  // If a file was saved during the build, `folder` may have either version of it.
  if (input && output && input === readInput())
    attempt(() => {
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(file, JSON.stringify({ input, output, messages } satisfies LastBuild))
    })
  return undefined
}

/** A file that cannot be read or written costs a build, and must not keep the talk from starting. */
function attempt<T>(action: () => T): T | undefined {
  try {
    return action()
  } catch {
    return undefined
  }
}
