/** Tests that the commands refuse an older Node, and that npm's `prepare` script does not build in a checkout. */
import { execFileSync } from 'node:child_process'
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { describe, expect, it } from 'vitest'
import manifest from '../package.json' with { type: 'json' }
import { createProject, runNode, START } from '../tests/support/node-project.ts'

it.each(['26.0.0', '28.1.0'])('npm start under Node %s keeps its arguments and exit code', version => {
  const { stdout, status } = runNode(createProject(version), [...START, '--url', 'a b'])
  expect([JSON.parse(stdout), status]).toEqual([{ args: ['--url', 'a b'] }, 3])
})

describe.each([
  ['npm start', START],
  ['npm ci', ['scripts/prepare.js']],
  ['the package’s command', Object.values(manifest.bin)],
])('%s', (_, args) => {
  it.each(['20.20.2', '25.9.0'])('stops under Node %s, and names both versions', version => {
    expect(runNode(createProject(version), args)).toMatchObject({
      status: 1,
      stdout: '',
      stderr: expect.stringContaining(`Node 26 or later is needed, and this is v${version}.`),
    })
  })
})

it('asks npm to refuse an older Node for every other script', () => {
  expect(manifest.devEngines.runtime).toEqual({ name: 'node', version: manifest.engines.node, onFail: 'error' })
})

it('installs before `npm test` and before each command of the speakers’ guides', () => {
  const guides = globSync('docs/orateurs/*.md').map(file => readFileSync(file, 'utf8'))
  const names = guides.flatMap(text => text.match(/(?<=npm run (?:--silent )?)[a-z][\w:]*/g) ?? [])
  expect(names).toContain('outline')
  for (const name of new Set(['start', 'test', ...names]))
    expect(manifest.scripts).toHaveProperty([name], expect.stringContaining('-r ./scripts/ensure-installed.cjs'))
})

it('the package’s command starts under Node 26', () => {
  const project = createProject('26.0.0')
  mkdirSync(join(project.cwd, 'lib'))
  writeFileSync(join(project.cwd, 'lib/command.js'), 'console.log("started")')
  expect(runNode(project, Object.values(manifest.bin))).toMatchObject({ status: 0, stdout: 'started\n', stderr: '' })
})

it.each([
  ['npm ci', { npm_command: 'ci', npm_config_local_prefix: process.cwd() }],
  ['pnpm or Yarn', { npm_command: undefined, npm_config_local_prefix: undefined, INIT_CWD: process.cwd() }],
])('%s in a checkout does not build the package', (_, variables) => {
  const env = { ...process.env, npm_config_global: '', ...variables }
  expect(execFileSync(process.execPath, ['scripts/prepare.js'], { env, encoding: 'utf8' })).toBe('')
})
