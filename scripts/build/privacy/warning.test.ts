import { afterEach, expect, it, vi } from 'vitest'
import { createDeck } from '../../../tests/support/deck-files.ts'
import { closingLines } from './warning.ts'

afterEach(() => vi.unstubAllEnvs())

const linesOf = async (root: string) => (await closingLines(root)).join('\n')

it('ends a public build with the unknown marks and the personal labels of the notes that it holds', async () => {
  const root = createDeck({
    'slides.md': '# A\n\n<!--\n[confidentiel] Un.\n[si seul]Deux.[/si]\nNB perso : trois.\n-->\n',
  })
  vi.stubEnv('DECK_PUBLIC', '1')
  expect(await linesOf(root)).toMatch(
    /slides.md:4: .*confidentiel.*\nslides.md:5: .*seul.*\nslides.md:6: .*NB perso.*$/,
  )
})

it('lists the drawings that a computed name keeps, and nothing of a slide that is cut', async () => {
  const root = createDeck({
    'slides.md': '<Picture :name="any" />\n\n---\ncut: 20\ntodo: x\n---\n\n# B\n\n<!-- [confidentiel] [privé] x -->',
    'drawings/a.yaml': '',
  })
  vi.stubEnv('DECK_PUBLIC', '1')
  vi.stubEnv('DECK_CUT', '20')
  expect(await linesOf(root)).toMatch(/^.* 0\.\n.*\ndrawings\/a.yaml:1: .*$/)
})

it.each(['/procédure.pdf', '/proc%C3%A9dure.pdf'])(
  'sees the link to %s in a deck that has a bare percent sign',
  async link => {
    const root = createDeck({ 'slides.md': `99 % [p](${link}) [q](/a%20b)`, 'public/procédure.pdf': '' })
    vi.stubEnv('DECK_PUBLIC', '1')
    expect(await linesOf(root)).not.toContain('dure.pdf')
  },
)

it.each(['', '1'])('names the files that it leaves out, system files apart, with DECK_PUBLIC=%j', async isPublic => {
  const names = ['a.bak', 'etcd.env', 'linked.env', '.htaccess', '.DS_Store', 'a/Thumbs.db']
  const root = createDeck({
    'slides.md': '[a](/linked.env)',
    ...Object.fromEntries(names.map(name => [`public/${name}`, ''])),
  })
  vi.stubEnv('DECK_PUBLIC', isPublic)
  expect((await linesOf(root)).match(/(?<=public\/)\S*\w/g)).toEqual(['a.bak', 'etcd.env'])
})

it.each([
  ['title: A', 'export: false', [7]],
  ['title: A', 'export: { clicks: none }', [7]],
  ['export: { timeout: 1 }', 'export: true', []],
  ['export: false', 'zoom: 1', [1, 7]],
  ['defaults: { export: false }', 'export: true', [1]],
])('names the slides that the site has but no PDF, with %j then %j', async (head, own, lines) => {
  const root = createDeck({ 'slides.md': `---\n${head}\n---\n\n# A\n\n---\n${own}\n---\n\n# B` })
  vi.stubEnv('DECK_PUBLIC', '1')
  const named = (await linesOf(root)).match(/(?<=slides.md:)\d+(?=.*hide: true)/g) ?? []
  expect(named.map(Number)).toEqual(lines)
})

it.each([
  ['<RenderWhen context="presenter">Un.</RenderWhen>', true],
  ['<p v-if="$clicks > 0 && $nav.isPresenter">Un.</p>', true],
  [`<p v-show="$renderContext === 'presenter'">Un.</p>`, true],
  ['`$nav.isPresenter`', false],
])('lists what only some windows show: %s', async (body, isListed) => {
  vi.stubEnv('DECK_PUBLIC', '1')
  const lines = await linesOf(createDeck({ 'slides.md': `# A\n\n${body}\n` }))
  expect(lines.includes('slides.md:3:')).toBe(isListed)
})
