/** What the checks' command lines share: their entry point, common options, and running several cases at once. */
import { resolve } from 'node:path'
import process from 'node:process'
import { exitWithNpm } from '../../scripts/exit-with-npm.ts'

const MAX_ATTEMPTS = 3

/** The machine was too busy for a run's times to mean anything. The run may be tried again. */
export class InvalidRunError extends Error {}

/** A failure exits at once, since the real programs would keep the process alive. */
export function runCheck(main: () => Promise<void>): void {
  exitWithNpm()
  main().catch((error: Error) => {
    console.error(error.message)
    process.exit(1)
  })
}

/** npm runs scripts from the project's root, and INIT_CWD is where the user typed the command. */
export const userPath = (path: string) => resolve(process.env.INIT_CWD ?? '', path)

export function parseJobs(text: string, max: number): number {
  const jobs = Number(text)
  if (!Number.isInteger(jobs) || jobs < 1 || jobs > max)
    throw new Error(`--jobs takes a number from 1 to ${max}, not "${text}".`)
  return jobs
}

export function parseSeeds(flag: string, range: string, max: number): number[] {
  const [from, to] = /^(\d{1,9})\.\.(\d{1,9})$/.exec(range)?.slice(1).map(Number) ?? []
  if (from === undefined || to < from || to - from >= max)
    throw new Error(`${flag} takes at most ${max} seeds, such as 1..20, not "${range}".`)
  return Array.from({ length: to - from + 1 }, (_, i) => from + i)
}

export function requireCase(name: string, known: readonly string[]): void {
  if (!known.includes(name)) throw new Error(`Unknown case "${name}". Known: ${known.join(', ')}.`)
}

/** Runs `task` on each item, `jobs` at a time. */
export async function runQueue<T>(items: readonly T[], jobs: number, task: (item: T) => Promise<void>): Promise<void> {
  const queue = [...items]
  const work = async () => {
    while (queue.length > 0) await task(queue.shift()!)
  }
  await Promise.all(Array.from({ length: jobs }, work))
}

/** Retries only if the machine was too busy. Prints the error and returns null if the case could not be played. */
export async function playWithRetries<T>(name: string, notice: string, play: () => Promise<T>): Promise<T | null> {
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    console.log(`${name}: ${notice}`)
    try {
      return await play()
    } catch (error) {
      console.error(`${name}: ${(error as Error).message}`)
      if (!(error instanceof InvalidRunError)) break
    }
  }
  console.error(`${name}: not compared.`)
  return null
}
