import { spawn } from 'node:child_process'
import process from 'node:process'
import { expect, it } from 'vitest'

const MODULE_URL = new URL('exit-with-npm.ts', import.meta.url).href
const SERVER_CODE = `import(${JSON.stringify(MODULE_URL)}).then(({ exitWithNpm }) => { exitWithNpm(); setInterval(() => {}, 1000); console.log('up') })`
/** Stands for npm's shell: it starts the server and does not forward signals. */
const SHELL_CODE = `require('node:child_process').spawn(process.execPath, ['-e', process.argv[1]], { stdio: 'inherit' })`

it('stops the server when its parent dies without forwarding the signal', async () => {
  const shell = spawn(process.execPath, ['-e', SHELL_CODE, SERVER_CODE], {
    env: { ...process.env, npm_lifecycle_event: 'start' },
  })
  await new Promise(done => shell.stdout.once('data', done))
  shell.kill('SIGTERM')
  // The server inherits the output pipe, so `close` fires only once it has exited.
  await new Promise(done => shell.once('close', done))
  expect(shell.signalCode).toBe('SIGTERM')
})
