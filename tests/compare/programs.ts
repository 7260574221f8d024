/** Finds the real programs that a check runs, and reads their versions. */
import { execFileSync } from 'node:child_process'
import { existsSync, realpathSync } from 'node:fs'
import { delimiter, resolve } from 'node:path'
import process from 'node:process'

/**
 * Returns each program's real path, looking in `binFolder` and then on `PATH`.
 *
 * @throws Error naming the missing programs, followed by `advice`
 */
export function findPrograms<Name extends string>(
  names: readonly Name[],
  binFolder: string | undefined,
  advice: string,
): Record<Name, string> {
  const folders = [binFolder, ...(process.env.PATH ?? '').split(delimiter)].filter(folder => !!folder)
  const find = (name: string) => folders.map(folder => resolve(folder!, name)).find(path => existsSync(path))
  const missing = names.filter(name => !find(name))
  if (missing.length > 0) throw new Error(`Cannot find ${missing.join(', ')}. ${advice}`)
  return Object.fromEntries(names.map(name => [name, realpathSync(find(name)!)])) as Record<Name, string>
}

export function versionOf(program: string, ...args: string[]): string {
  return /\d+\.\d+\.\d+/.exec(execFileSync(program, args, { encoding: 'utf8' }))![0]
}
