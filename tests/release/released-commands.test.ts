/**
 * Backward compatibility of commands, their options and their JSON output. Each is compared with
 * fixtures saved from past releases, which are named by commit. A `Shape` is the field names and types of a value.
 */
import { spawn } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { text } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { figure } from '../bench/figures.ts'
import { isLongSuite, sampleForSuite } from '../support/amount.ts'
import { COMMANDS, FIGURES, OPTIONS, type Command } from '../support/released/commands.ts'
import { RELEASES, releasesSince } from '../support/released/releases.ts'
import { breakingChanges, schemaNames, shapeOf, type Shape } from '../support/shapes.ts'
import { copyProject, releasedTalk } from '../support/project.ts'
import { readFixture, readFromEachRelease } from '../support/released/fixtures.ts'

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }

/** Runs a script of package.json as npm would. */
async function runCommand(
  { line, input = '' }: Command,
  cwd?: string,
): Promise<{ out: string; err: string; exit: number | null }> {
  const [name, ...args] = line.split(' ')
  const child = spawn(`${scripts[name]} ${args.join(' ')}`, {
    cwd,
    shell: true,
    env: { ...process.env, PATH: `node_modules/.bin${delimiter}${process.env.PATH}` },
  })
  child.stdin.end(input)
  const exitCode = new Promise<number | null>(done => {
    child.once('close', done)
  })
  const [out, err, exit] = await Promise.all([text(child.stdout), text(child.stderr), exitCode])
  return { out, err, exit }
}

/** Two tests read the list, for which the command loads every scenario file. */
const listing = runCommand({ line: 'sim list' })

const releasedOutputShapes = readFromEachRelease<Record<string, Shape>>('printed')

describe.concurrent('the released command', () => {
  it.each(COMMANDS)('$line keeps its exit code and output', async command => {
    const { out, err, exit } = await (command.line === 'sim list' ? listing : runCommand(command))
    expect(exit, err).toBe(command.exit ?? 0)
    // A command either prints JSON lines, or is a console session that echoes its input, or must print an error.
    if (command.line in releasedOutputShapes[0]) {
      const records = out
        .trim()
        .split('\n')
        .map(line => JSON.parse(line))
      expect(releasedOutputShapes.flatMap(release => breakingChanges(release[command.line], shapeOf(records)))).toEqual(
        [],
      )
    } else if (command.input)
      for (const line of command.input.trim().split('\n')) expect(out).toContain(` ms] $ ${line}\n`)
    else expect(err).not.toBe('')
  })

  it.each(OPTIONS)('$line still accepts its options', async ({ line }) => {
    const { err, exit } = await runCommand({ line: `${line} --no-such-option` })
    expect(exit).toBe(1)
    expect(err).toContain("Unknown option '--no-such-option'")
  })
})

/** What `outline` says when a simulated result or time has changed, which a correction of a model may cause. */
const CHANGED_RESULT = /la simulation donne|^expect: |le clic \d+ s’anime/
/** The frozen scenarios are JSON, in numbered folders, and some wait less than a millisecond. */
const FROZEN_SCENARIO_WARNING = /^attention\s: scenarios\/\d+\//
/** Early releases had no written version. */
const PUBLISHED_NOTES_WARNING = /^attention\s: .* ces notes seront publiées/

it.each(isLongSuite() ? releasesSince('53439ae0') : RELEASES.slice(-2))(
  'keeps the fields of outline --json, which accepts every slide and picture of %s',
  async release => {
    const root = mkdtempSync(join(tmpdir(), 'deck-outline-'))
    onTestFinished(() => rmSync(root, { recursive: true }))
    copyProject(root, releasedTalk(release))
    const line = 'outline --json'
    const { out, err } = await runCommand({ line }, root)
    // One line lists all the findings of a slide's `expect`, including a path that no longer leads to a result.
    const problems = err.split(/\n|\s;\s/).filter(Boolean)
    const accepted = [CHANGED_RESULT, FROZEN_SCENARIO_WARNING, PUBLISHED_NOTES_WARNING]
    expect(problems.filter(each => !accepted.some(pattern => pattern.test(each)))).toEqual([])
    const rows = JSON.parse(out) as { address: string }[]
    expect(rows.map(({ address }) => address)).toEqual(readFixture(`${release}/aliases`))
    expect(releasedOutputShapes.flatMap(shapes => breakingChanges(shapes[line], shapeOf(rows)))).toEqual([])
  },
)

it('keeps the names and fields of benchmark results', () => {
  expect(
    breakingChanges(
      { name: 'string', value: 'number', unit: 'string', baseline: 'null|number', ratio: 'null|number' },
      // A result without a baseline and one with; the arguments are name, unit, value and baseline.
      shapeOf([figure('open', 'ms', 2), figure('open', 'ms', 2, 8)]),
    ),
  ).toEqual([])
  // Benchmarks take minutes, so look for each name in their source: once measured, once described.
  const sources = readdirSync('tests/bench')
    .filter(file => /(?<!\.test)\.ts$/.test(file))
    .map(file => readFileSync(`tests/bench/${file}`, 'utf8'))
    .join('')
  expect(FIGURES.filter(name => sources.split(`'${name}'`).length < 3)).toEqual([])
})

it('the JSON Schema of a scenario has every name that it had', async () => {
  const current = new Set(schemaNames(JSON.parse((await runCommand({ line: 'sim schema' })).out) as object))
  expect(
    readFromEachRelease<string[]>('schema-names')
      .flat()
      .filter(name => !current.has(name)),
  ).toEqual([])
})

it('keeps every released scenario id', async () => {
  const { out } = await listing
  const ids = new Set(
    out
      .trim()
      .split('\n')
      .map(line => JSON.parse(line).id),
  )
  expect(
    readFromEachRelease<string[]>('stories')
      .flat()
      .filter(id => !ids.has(id)),
  ).toEqual([])
})

type ReleasedAudit = { arguments: string; exit: number; report: object | null }

const auditsOf = (release: string) =>
  readFixture<ReleasedAudit[]>(`${release}/audits`).map(audit => ({ ...audit, release }))
const earlierAudits = releasesSince('53439ae0').slice(0, -1).flatMap(auditsOf)

it.concurrent.each([...sampleForSuite(earlierAudits, 4), ...sampleForSuite(auditsOf(RELEASES.at(-1)!), 2)])(
  'sim audit $arguments keeps the exit code and the JSON fields of $release',
  async released => {
    const line = `sim audit tests/support/released/${released.release}/audit/${released.arguments} --json`
    const { out, err, exit } = await runCommand({ line })
    expect(exit, err).toBe(released.exit)
    if (released.report) expect(breakingChanges(shapeOf([released.report]), shapeOf([JSON.parse(out)]))).toEqual([])
    else expect([out, err === '']).toEqual(['', false])
  },
)
