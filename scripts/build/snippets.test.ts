import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { slideHtml } from './reading/slide-html.ts'
import { withSnippets } from './snippets.ts'
import { blocksOf } from './summary.ts'

const root = mkdtempSync(join(tmpdir(), 'snippets-'))
writeFileSync(join(root, 'a.yaml'), 'spec:\r\n  # region rule\r\n  rule:\r\n    cost: $1\r\n  # endregion rule\r\n')
writeFileSync(join(root, 'b.sql'), 'hidden\n-- #region query\n# one\n<Two />\n~~~~\n-- #endregion\nhidden')
afterAll(() => rmSync(root, { recursive: true }))

it('quotes a region without its indentation, as a named block', () => {
  expect(blocksOf(withSnippets('<<< @/a.yaml#rule yaml my-rule\r\n', root))).toEqual([
    { kind: 'code', name: 'my-rule', code: 'rule:\n  cost: $1' },
  ])
})

it('leaves an import that is shown as code', () => {
  const example = '```md\n<<< @/missing.yaml\n```'
  expect(withSnippets(example, root)).toBe(example)
})

it.each([
  ['<<< @/missing.yaml', /missing.yaml/],
  ['<<< @/a.yaml#other', /region other/],
])('refuses %s', (line, message) => {
  expect(() => withSnippets(line, root)).toThrow(message)
})

it.each([
  '<<< @/a.yaml {*}{lines: true}',
  '<<< @/a.yaml{2,3}',
  '<<< ../a.yaml#rule yaml',
  '- Une liste\n\n  <<< @/a.yaml',
])('prints the code of %j, from a slide and from its written version', line => {
  const file = 'pages/mine.md'
  expect(slideHtml(line, { root, file })).toMatch(/<pre>[^]*cost: \$1/)
  expect(withSnippets(line, root, { file })).toContain('cost: $1')
})

it.each(['<<< @/a.yaml#other', '````md magic-move\n<<< @/a.yaml\n````'])('prints what Slidev shows for %j', line => {
  expect(slideHtml(line, { root })).toContain('cost: $1')
})

it('prints only the region, and takes none of its lines for markup', () => {
  expect(slideHtml('<<< @/b.sql#query', { root }).replaceAll(/<[^>]+>/g, '')).toBe('# one\n&lt;Two /&gt;\n~~~~\n')
})

it('leaves a line that names no file', () => expect(withSnippets('<<< retour', root)).toBe('<<< retour'))

it('quotes all of a region that holds another', () => {
  writeFileSync(join(root, 'c.cfg'), '# region all\n# region réseau\none\n# endregion\ntwo\n# endregion all')
  expect(blocksOf(withSnippets('<<< @/c.cfg#all', root))).toMatchObject([{ code: 'one\ntwo' }])
})

it('keeps a comment that only starts like a mark', () => {
  writeFileSync(join(root, 'd.cfg'), '#Region all\n# Region Paris\none\n#End Region')
  expect(withSnippets('<<< @/d.cfg#all', root)).toContain('\n# Region Paris\none\n~')
})
