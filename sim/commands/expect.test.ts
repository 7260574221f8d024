import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createDeck } from '../../tests/support/deck-files.ts'

function runStating(memberCount: number) {
  const cue = `{ plus: 1s, cue: Fin., expect: { members.length: ${memberCount} } }`
  const scenario = `
    world: etcd
    description: { sites: [A], members: [{ name: m1, site: A }] }
    story: [${cue}]
    choices: [{ name: attendre, label: Attendre, story: [${cue}] }]`
  const file = join(createDeck({ 'one.yaml': scenario }), 'one.yaml')
  return spawnSync(process.execPath, ['sim/cli.ts', 'run', file], { encoding: 'utf8' })
}

it('warns of wrong results in the story and its choices, with the same output and exit code', () => {
  const [right, wrong] = [runStating(1), runStating(3)]
  expect(right).toMatchObject({ status: 0, stderr: '' })
  expect(wrong).toMatchObject({ status: 0, stdout: right.stdout })
  expect(wrong.stderr).toMatch(/^.*clic 0.*members.length.*3.*1.*\n.*attendre.*members.length.*3.*1.*\n$/)
})
