/** A small project in which to test `scripts/ensure-installed.cjs`, under any version of Node. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { onTestFinished } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }

const PRINT_ARGUMENTS = `
  const args: string[] = process.argv.slice(2)
  console.log(JSON.stringify({ args }))
  process.exitCode = 3`

/**
 * An installed project whose `npm start` runs `code`.
 *
 * @param version what the system's Node claims to be
 */
export function createProject(version: string, code = PRINT_ARGUMENTS) {
  const cwd = mkdtempSync(join(tmpdir(), 'mon exposé (1) '))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  for (const path of ['ensure-installed.cjs', 'prepare.js', 'bin'])
    cpSync(join('scripts', path), join(cwd, 'scripts', path), { recursive: true })
  const write = (folder: string, name: string, content: string) => {
    mkdirSync(join(cwd, folder), { recursive: true })
    writeFileSync(join(cwd, folder, name), content, { mode: 0o755 })
  }
  write('.', 'package.json', JSON.stringify({ type: 'module', engines: manifest.engines }))
  write('scripts/build', 'serve.ts', code)
  write('node_modules', '.package-lock.json', '{}')
  const claim = `Object.defineProperties(process, {
    version: { value: 'v${version}' },
    versions: { value: { ...process.versions, node: '${version}' } },
  })`
  write('.', 'claim.cjs', claim)
  return { cwd, env: { ...process.env, NODE_OPTIONS: '-r ./claim.cjs', npm_lifecycle_event: 'start' } }
}

export const START = manifest.scripts.start.split(' ').slice(1)

export const runNode = (project: ReturnType<typeof createProject>, args: string[]) =>
  spawnSync(process.execPath, args, { ...project, encoding: 'utf8' })
