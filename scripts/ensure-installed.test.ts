/** Tests the installation that the first command starts, and what the next command makes of it. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { describe, expect, it } from 'vitest'
import manifest from '../package.json' with { type: 'json' }
import { createProject, runNode, START } from '../tests/support/node-project.ts'

/** Its `npm ci` is a shell script that puts `node_modules` in place, then runs `ending`. */
function createFreshClone(version: string, ending = '') {
  const { cwd, env } = createProject(version)
  renameSync(join(cwd, 'node_modules'), join(cwd, 'packages'))
  writeFileSync(join(cwd, 'npm'), `#!/bin/sh\necho "called with $*"\nmv packages node_modules\n${ending}`, {
    mode: 0o755,
  })
  return { cwd, env: { ...env, PATH: `${cwd}:${process.env.PATH}` } }
}

// npm is played by a shell script.
describe.skipIf(process.platform === 'win32')('npm start', () => {
  it('installs a fresh clone once, and goes on', () => {
    const project = createFreshClone('26.0.0')
    const [first, second] = ['a', 'b'].map(arg => runNode(project, [...START, arg]))
    expect([first.stderr, second.stderr]).toEqual([
      expect.stringMatching(/npm ci.*\ncalled with ci --loglevel=error\n$/),
      '',
    ])
    expect([first, second].map(({ stdout }) => JSON.parse(stdout).args)).toEqual([['a'], ['b']])
  })

  it('installs nothing under an older Node', () => {
    const project = createFreshClone('24.21.0')
    expect(runNode(project, START).status).toBe(1)
    expect(existsSync(join(project.cwd, 'node_modules'))).toBe(false)
  })

  it('leaves nothing of an installation that fails, so that the next command tries again', () => {
    const project = createFreshClone('26.0.0', 'exit 7')
    expect(runNode(project, START)).toMatchObject({ status: 1, stdout: '' })
    expect(existsSync(join(project.cwd, 'node_modules'))).toBe(false)
  })

  it('leaves nothing of an installation that Ctrl+C stops', async () => {
    // Like a terminal, this signals the whole process group. `detached` gives the command a group of its own.
    const project = createFreshClone('26.0.0', 'kill -INT 0')
    const command = spawn(process.execPath, START, { ...project, detached: true, stdio: 'ignore' })
    expect(await once(command, 'exit')).toEqual([1, null])
    expect(existsSync(join(project.cwd, 'node_modules'))).toBe(false)
  })

  it('asks for npm ci after a killed installation', () => {
    const project = createProject('26.0.0')
    rmSync(join(project.cwd, 'node_modules/.package-lock.json'))
    const result = runNode(project, START)
    expect(result).toMatchObject({ status: 1, stdout: '' })
    expect(result.stderr).toMatch(/node_modules.*npm ci/)
    expect(existsSync(join(project.cwd, 'node_modules'))).toBe(true)
  })

  it('asks for npm ci when an update needs a new package', () => {
    const project = createProject('26.0.0', 'import "new-package"')
    const updated = { ...manifest, devDependencies: { 'new-package': '1' } }
    writeFileSync(join(project.cwd, 'package.json'), JSON.stringify(updated))
    expect(runNode(project, START).stderr.match(/new-package.*npm ci/g)).toHaveLength(1)
  })

  it('accepts what another package manager installed', () => {
    const project = createProject('26.0.0')
    rmSync(join(project.cwd, 'node_modules/.package-lock.json'))
    mkdirSync(join(project.cwd, 'node_modules/.bin'))
    expect(runNode(project, START)).toMatchObject({ status: 3, stderr: '' })
  })
})
