import { expect, it } from 'vitest'
import { runCommand } from '../release/commands.ts'
import { readStored } from './read.ts'

it('takes the findings of a saved known.txt as acknowledged', async () => {
  const known = readStored('audit/known.txt').trim()
  const findingsWith = async (...options: string[]): Promise<string[]> => {
    const { out, err } = await runCommand(['sim', 'audit', 'tests/fixtures/audit/example.json', '--json', ...options])
    expect(err).toBe('')
    return JSON.parse(out).unacknowledged
  }
  const [all, left] = await Promise.all([findingsWith(), findingsWith('--acknowledge', known)])
  // A correction may change a verdict, which then needs a new answer.
  const unchanged = all.filter(finding => known.split('\n').includes(finding))
  expect(unchanged).toEqual(expect.arrayContaining(['api@Paris=down', 'production/base@Lyon=down']))
  expect(left.filter(finding => unchanged.includes(finding))).toEqual([])
})
