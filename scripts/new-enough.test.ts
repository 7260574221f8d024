/**
 * Tests that the launchers refuse an old Node version, and that npm's `prepare` script does not build in a checkout.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import process from 'node:process'
import { createContext, runInContext } from 'node:vm'
import { expect, it } from 'vitest'

/** Runs a script with a fake Node version. Returns its error output, or null when there is none. */
function errorOutputOf(file: string, version: string): string | null {
  const errors: string[] = []
  const fakeProcess = {
    version: `v${version}`,
    versions: { node: version },
    exit: (code: number) => {
      throw new Error(`ended with ${code}`)
    },
  }
  const run = () =>
    runInContext(
      readFileSync(file, 'utf8').replace(/^#!.*|^import\(.*$/gm, ''),
      createContext({ process: fakeProcess, console: { error: (text: string) => errors.push(text) } }),
    )
  try {
    run()
  } catch (error) {
    expect((error as Error).message).toBe('ended with 1')
  }
  return errors.length > 0 ? errors.join('\n') : null
}

it.each([
  ['scripts/new-enough.cjs', ['8.0.0', '20.20.2', '22.18.0', '24.1.0'], ['24.2.0', '24.21.0', '26.0.0']],
  ['scripts/bin/deux-sites-trois-voix.cjs', ['8.0.0', '18.20.0'], ['20.0.0', '24.1.0']],
])('%s reports the required and the installed version', (file, oldVersions, supportedVersions) => {
  for (const version of oldVersions)
    expect(errorOutputOf(file, version)).toMatch(
      new RegExp(`^Node (?:24\\.2|20) or later is needed.* this is v${version}\\.`),
    )
  for (const version of supportedVersions) expect(errorOutputOf(file, version)).toBeNull()
})

it('npm ci in a checkout does not build the package', () => {
  const env = { ...process.env, npm_command: 'ci', npm_config_global: '', npm_config_local_prefix: process.cwd() }
  expect(execFileSync(process.execPath, ['scripts/prepare.js'], { env, encoding: 'utf8' })).toBe('')
})
