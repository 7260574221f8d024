/** Tests what imports become in the article. `snippets-slidev.test.ts` checks which lines they hold. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { escapePlaceholders } from '../../core/notes/markdown.ts'
import { createDeck, write } from '../../tests/support/deck-files.ts'
import { slideHtml } from './reading/slide-html.ts'
import { searchDataOf } from './search.ts'
import { blocksOf } from './summary.ts'

const RULE = 'spec:\r\n  # region rule\r\n  rule:\r\n    cost: $1\r\n  # endregion rule\r\n'
const folder = write(mkdtempSync(join(tmpdir(), 'snippets-')), { 'outside.yaml': RULE })
const root = write(join(folder, 'talk'), {
  'a.yaml': RULE,
  'mes réglages.yaml': RULE,
  'b.sql': 'hidden\n-- #region query\n# one\n<Two />\n~~~~\n-- #endregion\nhidden',
  'c.mmd': '\uFEFF%% secret\r\nflowchart LR\r\n  a --> Velero %% secret\r\n',
  'slides.md': '# Titre\n\n<<< @/c.mmd mermaid\n',
})
const origin = { root, file: 'pages/mine.md' }
afterAll(() => rmSync(folder, { recursive: true }))

/** As the article reads a written version. */
const writtenBlocks = (markdown: string) => blocksOf(escapePlaceholders(markdown), origin)

it.each(['a.yaml', 'mes réglages.yaml'])('quotes a region of %s without its indentation, as a named block', file => {
  expect(writtenBlocks(`<<< @/${file}#rule yaml my-rule\r\n`)).toEqual([
    { kind: 'code', name: 'my-rule', code: 'rule:\n  cost: $1' },
  ])
})

it('leaves an import that is shown as code', () => {
  expect(writtenBlocks('```md\n<<< @/missing.yaml\n```')).toMatchObject([{ code: '<<< @/missing.yaml' }])
})

it.each([
  ['<<< @/missing.yaml', /missing.yaml/],
  ['<<< @/a.yaml#other', /region other/],
  ['<<< @/../outside.yaml', /outside the project/],
  ['<<< ../../outside.yaml#rule yaml my-rule', /outside the project/],
])('refuses %s', (line, message) => {
  expect(() => writtenBlocks(line)).toThrow(message)
})

it('quotes a file of the monorepo that holds the project', () => {
  const monorepo = createDeck({ 'pnpm-workspace.yaml': '', 'a.yaml': RULE, 'talk/package.json': '{}' })
  expect(slideHtml('<<< @/../a.yaml', { root: join(monorepo, 'talk') })).toContain('cost: $1')
})

it.each([
  '<<< @/a.yaml {*}{lines: true}',
  '<<< @/a.yaml{2,3}',
  '<<<../a.yaml#rule yaml',
  '<<< @/mes réglages.yaml yaml',
  '- Une liste\n\n  <<< @/a.yaml',
  '> <<< @/a.yaml',
])('prints the code of %j, from a slide and from its written version', line => {
  expect(slideHtml(line, origin)).toMatch(/<pre>[^]*cost: \$1/)
  expect(JSON.stringify(writtenBlocks(line))).toContain('cost: $1')
})

it.each(['<<< @/a.yaml#other', '````md magic-move\n<<< @/a.yaml\n````'])('prints what Slidev shows for %j', line => {
  expect(slideHtml(line, origin)).toContain('cost: $1')
})

it('prints only the region, and takes none of its lines for markup', () => {
  expect(slideHtml('<<< @/b.sql#query', origin).replaceAll(/<[^>]+>/g, '')).toBe('# one\n&lt;Two /&gt;\n~~~~\n')
})

it.each([
  ['<<< retour', '&lt;&lt;&lt; retour'],
  ['<<<node>>>', '&lt;&lt;&lt;node&gt;&gt;&gt;'],
])('leaves %s, which names no file', (line, html) => {
  expect(writtenBlocks(line)).toEqual([{ kind: 'text', html: `<p>${html}</p>\n` }])
})

it('prints no source for the imported diagram of a slide, but searches its words', async () => {
  expect(slideHtml('<<< @/c.mmd mermaid {scale: 0.5}', origin)).toBe('')
  const [words] = (await searchDataOf(root)).shownWords
  expect(words).toContain('Velero')
  expect(words).not.toContain('secret')
})

it('draws the imported diagram of a written version, without its comments', () => {
  expect(writtenBlocks('<<< @/c.mmd mermaid')).toEqual([
    { kind: 'diagram', source: '\nflowchart LR\n  a --> Velero \n' },
  ])
})
