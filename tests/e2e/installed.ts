/** Helpers that test the npm package once it is installed outside this checkout. */
import { execFile, spawn } from 'node:child_process'
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import process from 'node:process'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { expect } from 'vitest'
import { ROOT } from '../../scripts/deck/deck.ts'

const folders: string[] = []

export function createTempFolder(): string {
  // The temporary folder may be a symlink, and programs report real paths.
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'deck-installed-')))
  folders.push(folder)
  return folder
}

export function removeTempFolders(): void {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true })
}

/** An environment with this Node first on the PATH, without the variables of npm and Vitest. */
function environment(): NodeJS.ProcessEnv {
  const keptVariables = Object.entries(process.env).filter(
    ([name]) => !/^(?:npm_|INIT_CWD|NODE_ENV|NODE_OPTIONS|VITEST|PATH$)/i.test(name),
  )
  const pathFolders = (process.env.PATH ?? '').split(delimiter).filter(folder => !folder.includes('node_modules'))
  return {
    ...Object.fromEntries(keptVariables),
    PATH: [dirname(process.execPath), ...pathFolders].join(delimiter),
  } as NodeJS.ProcessEnv
}

/** Runs a shell command in a folder and returns its stdout. Rejects if it fails. */
export async function runShell(folder: string, line: string): Promise<string> {
  const shell = process.platform === 'win32' ? ['cmd', '/c'] : ['sh', '-c']
  const { stdout } = await promisify(execFile)(shell[0], [shell[1], line], {
    cwd: folder,
    env: environment(),
    maxBuffer: 2 ** 28,
  })
  return stdout
}

/** A user's script, compiled against the package's type declarations. */
const SCRIPT = `import { openRun, rejectScenario, scenarios, scenarioSchema } from 'deux-sites-trois-voix/sim'
import type { EtcdAction, EtcdView, Scenario } from 'deux-sites-trois-voix/sim'

const first: Scenario = scenarios[0]
const run = await openRun('election')
const { hash, events } = run.report()
const lost = run.act(run.end(), { type: 'crash', member: 'm1' })
const answer: { hash: string, differs: boolean, wrong: string | null, schema: boolean } = {
  hash, differs: lost.report().events.length > events.length, wrong: await rejectScenario(first), schema: '$schema' in scenarioSchema(),
}
// @ts-expect-error A wish is no action.
export const refused = () => run.act(0, { wish: 'crash' })
const typed = await openRun<EtcdView, EtcdAction>('election')
// @ts-expect-error No such action.
export const misspelt = () => typed.act(0, { type: 'crahs', member: 'm1' })
// @ts-expect-error A view counts microseconds.
export const wrongUnit = () => typed.frameAt(typed.frameAt(0).view.messages[0].sentAt)
// @ts-expect-error An action too.
export const wrongActionUnit = () => typed.act(0, { type: 'slow-disk', member: 'm1', fsync: typed.end() })
export const rightUnit = () => typed.act(0, { type: 'slow-disk', member: 'm1', fsync: 1_000 })
export default answer
`

const TSC = `node "${join(ROOT, 'node_modules/typescript/bin/tsc')}"`

/** The declarations must compile in strict mode without DOM or Node types. */
const COMPILER_OPTIONS = { strict: true, target: 'es2023', lib: ['es2023'], module: 'nodenext', types: [] }

/** Checks the CLI, API, types and server of the package installed in `folder` against this checkout. */
export async function checkInstalledPackage(folder: string): Promise<void> {
  const runInCheckout = (args: string) => runShell(ROOT, `node sim/cli.ts ${args}`)
  for (const args of [
    '--version',
    'list',
    'schema',
    'run election',
    'failover --runs 20',
    'fuzz --seeds 1..2 --seconds 5 --json',
  ])
    expect(await runShell(folder, `npx deux-sites-trois-voix sim ${args}`), args).toBe(await runInCheckout(args))
  await expect(runShell(folder, 'npx deux-sites-trois-voix sim dance')).rejects.toThrow(
    'npx deux-sites-trois-voix sim run',
  )

  writeFileSync(join(folder, 'script.mts'), SCRIPT)
  writeFileSync(
    join(folder, 'tsconfig.json'),
    JSON.stringify({ compilerOptions: COMPILER_OPTIONS, files: ['script.mts'] }),
  )
  await runShell(folder, TSC)
  writeFileSync(join(folder, 'print.mjs'), 'import answer from "./script.mjs"\nconsole.log(JSON.stringify(answer))')
  const { hash } = JSON.parse((await runInCheckout('run election')).trim().split('\n').at(-1)!) as { hash: string }
  expect(JSON.parse(await runShell(folder, 'node print.mjs'))).toEqual({
    hash,
    differs: true,
    wrong: null,
    schema: true,
  })

  await checkGuideExamples(folder)

  const program = join(folder, 'node_modules/deux-sites-trois-voix', binOf(folder))
  const server = spawn(process.execPath, [program, '--port', '0'], { cwd: folder, env: environment() })
  try {
    const urls: string[] = []
    for await (const line of createInterface({ input: server.stdout })) {
      urls.push(...(line.match(/http:\S+/g) ?? []))
      if (urls.length === 2) break
    }
    expect(urls[1]).toBe(`${urls[0]}presenter/1`)
    for (const url of urls) expect(await (await fetch(url)).text()).toContain('<div id="app"')
  } finally {
    server.kill()
  }
}

/** In the guide, each example is followed by its output. */
async function checkGuideExamples(folder: string): Promise<void> {
  const guide = readFileSync(join(ROOT, 'docs/simulator.md'), 'utf8')
  const examples = [...guide.matchAll(/```ts\n(.*?)```\s+```text\n(.*?)```/gs)]
  expect(examples).toHaveLength(guide.match(/```ts/g)!.length)
  rmSync(join(folder, 'tsconfig.json'))
  for (const [, source, output] of examples) {
    writeFileSync(join(folder, 'example.mts'), source)
    await runShell(folder, `${TSC} --strict --module nodenext example.mts`)
    expect(await runShell(folder, 'node example.mjs')).toBe(output)
  }
}

function binOf(folder: string): string {
  const { bin } = JSON.parse(readFileSync(join(folder, 'node_modules/deux-sites-trois-voix/package.json'), 'utf8')) as {
    bin: Record<string, string>
  }
  return bin['deux-sites-trois-voix']
}
