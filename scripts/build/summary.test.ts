/** Tests the parser of the talk's printable summary sheet, `docs/fiche.md`. */
import { expect, it } from 'vitest'
import { parseSummary } from './summary.ts'

const CODE = '# comment\n---\necho "<a>" &'
const SOURCE = `# One\n\n<Architectures />\n\n### Half\n\n\`\`\`sh etcd-join\n${CODE}\n\`\`\`\n\n---\n\n*Two*\n`

it.each([
  ['LF', SOURCE],
  ['CRLF', SOURCE.replaceAll('\n', '\r\n')],
])('splits pages and sections but not code, with %s', (_, source) => {
  expect(parseSummary(source)).toEqual([
    [
      { level: 1, titleHtml: 'One', blocks: [{ kind: 'comparison' }] },
      { level: 3, titleHtml: 'Half', blocks: [{ kind: 'code', name: 'etcd-join', code: CODE }] },
    ],
    [{ level: 1, titleHtml: '', blocks: [{ kind: 'text', html: '<p><em>Two</em></p>\n' }] }],
  ])
})

it('places the decision rule where its tag is', () => {
  expect(parseSummary('<Decision />')[0][0].blocks).toEqual([{ kind: 'decision' }])
})

it('draws only a mermaid block as a diagram', () => {
  const kindOf = (info: string) => parseSummary(`\`\`\`${info}\nflowchart LR\n\`\`\``)[0][0].blocks[0].kind
  expect(['mermaid', 'sh mermaid', ''].map(kindOf)).toEqual(['diagram', 'code', 'code'])
})
