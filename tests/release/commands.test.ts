/** Commands keep the options, exit codes and JSON fields of the last release. Their results may be corrected. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { copyProject, releasedTalk } from '../support/project.ts'
import { breakingChanges, schemaNames, shapeOf, type Shape } from '../support/shapes.ts'
import { JSON_COMMANDS, printedShapeOf, runCommand } from './commands.ts'
import { readContract } from './contract.ts'

const printed = readContract<Record<string, Shape>>('printed')

describe.concurrent('the released command', () => {
  it.each(Object.keys(JSON_COMMANDS))('%s keeps its JSON fields', async name => {
    expect(breakingChanges(printed[name], await printedShapeOf(JSON_COMMANDS[name]))).toEqual([])
  })

  it.each([
    ['sim run election --until 10', 0],
    ['sim run nowhere', 2],
    ['sim audit tests/fixtures/audit/three-zones.json --etcd managed --failover all --storage-survives', 0],
    ['sim audit tests/fixtures/audit/pinned.json', 1],
    ['sim audit tests/fixtures/audit/pinned.json --failover some', 2],
    ['sim audit package.json', 2],
  ])('%s exits with %i', async (line, expected) => {
    const { err, exit } = await runCommand(line.split(' '))
    expect(exit, err).toBe(expected)
  })

  it('sim console plays the lines of its input', async () => {
    const lines = ['etcdctl get x', 'sleep 1.5s', '{"type":"crash","member":"m1"}']
    const command = 'sim console replication --at 4000 --client c1'.split(' ')
    const { out, err, exit } = await runCommand(command, { input: `${lines.join('\n')}\n` })
    expect(exit, err).toBe(0)
    for (const line of lines) expect(out).toContain(` ms] $ ${line}\n`)
  })

  // These are slow, so an unknown option stops them once they have read the others.
  it.each(['start --port 8080 --no-build', 'bench --json'])('%s still accepts its options', async line => {
    const { err, exit } = await runCommand([...line.split(' '), '--no-such-option'])
    expect(exit).toBe(1)
    expect(err).toContain('--no-such-option')
  })

  it('sim schema has every name that it had', async () => {
    const current = new Set(schemaNames(JSON.parse((await runCommand(['sim', 'schema'])).out) as object))
    expect(readContract<string[]>('schema-names').filter(name => !current.has(name))).toEqual([])
  })

  it('sim list has every scenario that it had, unless the changelog names it', async () => {
    const [{ out }, changelog] = [await runCommand(['sim', 'list']), readFileSync('CHANGELOG.md', 'utf8')]
    const ids = readContract<{ id: string }[]>('scenarios').map(({ id }) => id)
    expect(ids.filter(id => !out.includes(`"id":"${id}"`) && !changelog.includes(`\`${id}\``))).toEqual([])
  })
})

/** What `outline` says when a simulated result or time has changed, which a correction of a model may cause. */
const CHANGED_RESULT = /la simulation donne|^expect: |le clic \d+ s’anime/

it('keeps the fields of outline --json, which accepts every slide and picture of the released talk', async () => {
  const root = mkdtempSync(join(tmpdir(), 'deck-outline-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  copyProject(root, releasedTalk())
  const { out, err } = await runCommand(['outline', '--json'], { cwd: root })
  // One line lists all the findings of a slide's `expect`, including a path that no longer leads to a result.
  const problems = err.split(/\n|\s;\s/).filter(Boolean)
  expect(problems.filter(problem => !CHANGED_RESULT.test(problem))).toEqual([])
  expect(breakingChanges(printed['outline --json'], shapeOf(JSON.parse(out)))).toEqual([])
})
