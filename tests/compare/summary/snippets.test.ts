import { expect, it } from 'vitest'
import { parseSummary } from '../../../scripts/build/summary.ts'
import { readSnippets } from './snippets.ts'

const CODE = '# comment\n---\necho "<a>" &'
const SOURCE = `# One\n\n\`\`\`sh etcd-join\n${CODE}\n\`\`\`\n`

it('returns named snippets, and rejects a missing or unchecked one', () => {
  const pages = parseSummary(SOURCE)
  expect(readSnippets('etcd', ['join'], pages)).toEqual({ join: CODE })
  expect(() => readSnippets('etcd', ['join', 'verify'], pages)).toThrow('verify')
  expect(() => readSnippets('etcd', [], pages)).toThrow('they have join')
})
