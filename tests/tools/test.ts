/**
 * `npm test`: lints, type-checks and builds the fixture deck and the talk in parallel, then tests both.
 * Editorial checks of the talk only warn, so that speakers can edit it freely; with `--long` they must pass.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'

const PARALLEL_GROUPS = [['lint', 'typecheck', 'build:fixture', 'build:talk'], ['test:built']]

/** Runs an npm script and returns whether it passed. Parallel scripts print their output when they end. */
async function runNpmScript(script: string, env: NodeJS.ProcessEnv, streamsOutput: boolean): Promise<boolean> {
  const stdio = streamsOutput ? 'inherit' : 'pipe'
  const child = spawn(`npm run ${script}`, { shell: true, env, stdio })
  const output: Buffer[] = []
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk: Buffer) => output.push(chunk))
  const [code] = await once(child, 'close')
  process.stdout.write(Buffer.concat(output))
  return code === 0
}

const { values } = parseArgs({ options: { long: { type: 'boolean', default: false } } })
const env = {
  ...process.env,
  // The tests start Node about a hundred times. The cache saves each from stripping types and compiling again.
  NODE_COMPILE_CACHE: fileURLToPath(new URL('../../node_modules/.cache/compiled', import.meta.url)),
  // The compilers and the simulator allocate many short-lived objects. More room for them means fewer collections.
  NODE_OPTIONS: `--max-semi-space-size=128 ${process.env.NODE_OPTIONS ?? ''}`,
  ...(values.long && { DECK_TESTS: 'long' }),
}
const failedScripts: string[] = []
for (const group of values.long ? [...PARALLEL_GROUPS, ['test:editorial'], ['explore']] : PARALLEL_GROUPS) {
  const passed = await Promise.all(group.map(script => runNpmScript(script, env, group.length === 1)))
  failedScripts.push(...group.filter((_, i) => !passed[i]))
  // The long suite runs unattended, so one run must report every failure.
  if (failedScripts.length > 0 && !values.long) break
}
for (const script of failedScripts) console.error(`“npm run ${script}” failed.`)
if (failedScripts.length > 0) process.exitCode = 1
else if (!values.long) await runNpmScript('--silent test:warnings', env, true)
