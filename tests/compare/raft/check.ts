/** `npm run check:raft -- DIR`: runs an etcd-io/raft checkout's test scripts on sim/raft. See docs/verification.md. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { parseArgs } from 'node:util'
import { userPath } from '../command.ts'
import { isEnabled, parseScript, type Command } from './script.ts'
import { runScript, SUITES, type CommandResult, type Suite } from './suites.ts'

const USAGE = 'usage: npm run check:raft -- DIR   (DIR is a checkout of github.com/etcd-io/raft)'

function main(): void {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { help: { type: 'boolean', short: 'h' } },
  })
  if (values.help) return console.log(USAGE)
  if (positionals.length !== 1) throw new Error(USAGE)
  const checkout = userPath(positionals[0])
  const scripts = Object.values(SUITES).flatMap(suite => checkSuite(suite, checkout))
  printCounts('total', scripts)
  process.exitCode = scripts.flat().every(result => result.matches) ? 0 : 1
}

function checkSuite(suite: Suite, checkout: string): CommandResult[][] {
  const folder = join(checkout, suite.folder)
  const files = existsSync(folder) ? readdirSync(folder).filter(file => file.endsWith('.txt')) : []
  if (files.length === 0) throw new Error(`No test scripts in ${folder}.\n${USAGE}`)
  const scripts: CommandResult[][] = []
  for (const file of files.sort()) {
    const commands = readScript(join(folder, file))
    if (commands.some(command => isEnabled(command, 'async-storage-writes'))) {
      console.log(`${suite.folder}/${file}: skipped ${commands.length} commands; asynchronous storage is not modelled`)
      continue
    }
    const results = runScript(suite, commands)
    // Later differences usually follow from the first.
    const difference = results.find(result => !result.matches)
    if (difference) printDifference(`${suite.folder}/${file}`, difference)
    scripts.push(results)
  }
  printCounts(suite.folder, scripts)
  return scripts
}

function readScript(path: string): Command[] {
  try {
    return parseScript(readFileSync(path, 'utf8'))
  } catch (error) {
    throw new Error(`${path}: ${(error as Error).message}`, { cause: error })
  }
}

function printDifference(file: string, { command, expected, actual }: CommandResult): void {
  console.log(`${file}:${command.line}: ${command.name} differs`)
  console.log(['  etcd-io/raft', ...expected].join('\n    '))
  console.log(['  simulator', ...actual].join('\n    '))
}

function printCounts(title: string, scripts: readonly CommandResult[][]): void {
  const results = scripts.flat()
  const matching = results.filter(result => result.matches).length
  const outputs = results.map(result => result.expected).filter(lines => lines.length > 0)
  console.log(
    `${title}: ${matching} of ${results.length} commands match in ${scripts.length} scripts; ${outputs.length} have an output to compare (${outputs.flat().length} lines)`,
  )
}

try {
  main()
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 2
}
