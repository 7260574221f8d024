/** Installs the package from `npm pack` and from a git URL, and uses it. Needs the npm registry or a filled cache. */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, it } from 'vitest'
import { ROOT } from '../../scripts/deck/deck.ts'
import { runShell, createTempFolder, removeTempFolders, checkInstalledPackage } from './installed.ts'

afterAll(removeTempFolders)

it('works when installed from npm pack', async () => {
  const [target, folder] = [createTempFolder(), createTempFolder()]
  const file = (await runShell(ROOT, `npm pack --pack-destination "${target}"`)).trim().split('\n').at(-1)!
  await runShell(folder, `npm install --offline "${join(target, file)}"`)
  await checkInstalledPackage(folder)
})

it('works when installed from a git URL', async () => {
  const [repository, folder] = [createTempFolder(), createTempFolder()]
  const git = (cwd: string, ...args: string[]) =>
    execFileSync('git', args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 })
  // Include uncommitted changes.
  const files = git(ROOT, 'ls-files', '-z', '--cached', '--others', '--exclude-standard')
    .split('\0')
    .filter(file => file && existsSync(join(ROOT, file)))
  for (const file of files) cpSync(join(ROOT, file), join(repository, file), { recursive: true })
  git(repository, 'init', '--quiet')
  git(repository, 'add', '--all')
  git(
    repository,
    '-c',
    'user.name=test',
    '-c',
    'user.email=test@localhost',
    '-c',
    'commit.gpgsign=false',
    'commit',
    '--quiet',
    '--message',
    'As it stands',
  )
  await runShell(folder, `npm install --prefer-offline "git+${pathToFileURL(repository).href}"`)
  expect(existsSync(join(folder, 'node_modules/@slidev'))).toBe(false)
  await checkInstalledPackage(folder)
})
