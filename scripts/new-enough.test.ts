/** Tests that the scripts start under an older Node, and that npm's `prepare` script does not build in a checkout. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { describe, expect, it } from 'vitest'
import manifest from '../package.json' with { type: 'json' }
import { createProject, runNode, START, WORKING_NODE } from '../tests/support/node-project.ts'

// The installed Node is played by a shell script.
describe.skipIf(process.platform === 'win32')('npm start', () => {
  it.each([
    ['20.20.2', 'yes'],
    ['24.1.0', 'yes'],
    ['24.2.0', undefined],
    ['26.0.0', undefined],
  ])('under Node %s keeps its arguments and exit code; uses the installed Node: %s', (version, installed) => {
    const { stdout, status } = runNode(createProject(version, WORKING_NODE), [...START, '--url', 'a b'])
    expect([JSON.parse(stdout), status]).toEqual([{ installed, args: ['--url', 'a b'] }, 3])
  })

  it('gives the installed Node to the programs that it starts by name', () => {
    const code = `import { execSync } from 'node:child_process'
      execSync('unset INSTALLED; node -p process.env.INSTALLED', { stdio: 'inherit' })`
    expect(runNode(createProject('22.18.0', WORKING_NODE, code), START).stdout).toBe('yes\n')
  })

  it('stops when npm’s shell dies, although the older Node stays', async () => {
    const code = `import { exitWithNpm } from '../exit-with-npm.ts'
      exitWithNpm()
      setInterval(() => {}, 1000)
      console.log('up')`
    const project = createProject('20.20.2', WORKING_NODE, code)
    const shell = spawn('sh', ['-c', '"$@"; exit', 'sh', process.execPath, ...START], project)
    await once(shell.stdout, 'data')
    shell.kill('SIGKILL')
    // The script inherits the output pipe, so `close` fires only once it has exited.
    expect(await once(shell, 'close')).toEqual([null, 'SIGKILL'])
  })

  it.each([
    ['is missing', undefined, '“npm ci” brings one'],
    ['is for another system', '#!/no/such/loader\n', 'does not start'],
  ])('says what to do when the installed Node %s', (_, installedNode, advice) => {
    const { stderr, status } = runNode(createProject('20.20.2', installedNode), START)
    expect(stderr).toMatch(/^Node 24\.2 or later is needed.* this is v20\.20\.2\./)
    expect([stderr, status]).toEqual([expect.stringContaining(advice), 1])
  })
})

it('every npm script goes through the version check', () => {
  const commands = Object.values(manifest.scripts).flatMap(line => line.split(' && '))
  const unchecked = commands.filter(line => !/^(?:node -r \.\/scripts\/new-enough\.cjs|npm run) /.test(line))
  // This one is plain JavaScript, and checks before it builds.
  expect(unchecked).toEqual([manifest.scripts.prepare])
})

it.each([
  ['18.20.0', expect.stringMatching(/^Node 20 or later is needed.* this is v18\.20\.0\./)],
  ['20.0.0', ''],
])('the package’s command checks Node %s', (version, message) => {
  const project = createProject(version)
  mkdirSync(join(project.cwd, 'lib'))
  writeFileSync(join(project.cwd, 'lib/command.js'), '')
  expect(runNode(project, Object.values(manifest.bin)).stderr).toEqual(message)
})

it.each([
  ['npm ci', { npm_command: 'ci', npm_config_local_prefix: process.cwd() }],
  ['pnpm or Yarn', { npm_command: undefined, npm_config_local_prefix: undefined, INIT_CWD: process.cwd() }],
])('%s in a checkout does not build the package', (_, variables) => {
  const env = { ...process.env, npm_config_global: '', ...variables }
  expect(execFileSync(process.execPath, ['scripts/prepare.js'], { env, encoding: 'utf8' })).toBe('')
})

it.each([
  ['20.18.3', 1],
  ['20.19.0', 0],
  ['21.7.3', 1],
  ['22.11.0', 1],
  ['22.12.0', 0],
])('npm ci under Node %s ends with code %i', (version, code) => {
  const env = { npm_command: 'ci', INIT_CWD: process.cwd(), npm_config_user_agent: `npm/10.9.0 node/v${version} linux` }
  const { status, stderr } = spawnSync(process.execPath, ['scripts/prepare.js'], { env, encoding: 'utf8' })
  expect([status, stderr.includes(version)]).toEqual([code, code === 1])
})
