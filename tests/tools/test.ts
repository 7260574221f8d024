/**
 * `npm test`: lints, type-checks and builds the fixture deck and the talk in parallel, then tests both.
 * Editorial checks of the talk only warn, so that speakers can edit it freely; with `--long` they must pass.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'

const PREPARATION = ['lint', 'typecheck', 'build:fixture', 'build:talk']
const WARNINGS = '--silent test:warnings'

/** The scripts of a group run together. Browser tests wait for animations, which leaves time to the others. */
const GROUPS = [PREPARATION, ['test:unit', 'test:browser', WARNINGS]]
/** The long browser tests build decks of their own, and need the processors to themselves. */
const LONG_GROUPS = [PREPARATION, ['test:built'], ['test:editorial'], ['explore']]

/** @returns its output too, unless it was streamed */
async function runNpmScript(script: string, env: NodeJS.ProcessEnv, streamsOutput: boolean) {
  const stdio = streamsOutput ? 'inherit' : 'pipe'
  const child = spawn(`npm run ${script}`, { shell: true, env, stdio })
  const output: Buffer[] = []
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk: Buffer) => output.push(chunk))
  const [code] = await once(child, 'close')
  return { script, hasPassed: code === 0, output: Buffer.concat(output) }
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
for (const group of values.long ? LONG_GROUPS : GROUPS) {
  // One script shows its progress. The others' output follows it, in order.
  const results = await Promise.all(group.map((script, i) => runNpmScript(script, env, i === 0)))
  for (const { script, hasPassed, output } of results) {
    process.stdout.write(output)
    if (!hasPassed && script !== WARNINGS) failedScripts.push(script)
  }
  // The long suite runs unattended, so one run must report every failure.
  if (failedScripts.length > 0 && !values.long) break
}
for (const script of failedScripts) console.error(`“npm run ${script}” failed.`)
if (failedScripts.length > 0) process.exitCode = 1
