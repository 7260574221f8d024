import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { expect, it } from 'vitest'
import { SLIDE_KEYS } from '../../core/frontmatter.ts'
import { keyWarnings } from '../../tests/support/key-warnings.ts'
import { ROOT } from '../deck/deck.ts'

it.each([
  [{ slide: 'minutes: 1\nminuts: 2' }, /^page.md:3: .*« minutes »/],
  [{ slide: 'scenario: election\nmembers: 5', content: '<Run />' }, /^page.md:3: .*« adjust »/],
  [{ slide: 'scenario: election' }, /<Run \/>/],
  [{ slide: 'image: /a.png' }, /« image »/],
  [{ slide: 'duration: 5min' }, /slides.md$/],
  [{ slide: 'sites: [Lyon]' }, /« themeConfig »/],
  [{ slide: 'besideCaptions: [a]' }, /« beside »/],
  [{ slide: 'layout: chapter\npicture: panne' }, /« pannes »/],
  [{ slide: 'captions: [a]' }, /« captions » est sans effet/],
  [{ slide: 'labels: { a: b }' }, /« a » n’est pas un texte/],
  [{ slide: 'labels: { titre: b }', content: '# Un titre' }, /« titre » n’est pas un texte/],
  [{ slide: 'labels: [a]', content: '<Survival />' }, /« labels » s’écrit/],
  [{ head: 'themeConfig:\n  application: { name: la paie, icon: glob }' }, /globe/],
  [{ head: 'themeConfig:\n  application: l’intranet' }, /^slides.md:3: .*genre/],
  [{ head: 'themeConfig:\n  application: { name: la paie, icone: globe }' }, /« icon »/],
  [{ imported: 'chaptre: Un' }, /^slides.md:9: .*« chapter »/],
  [{ head: 'themeConfig:\n  font: Arial\n  colours: {}' }, /^slides.md:4: .*« colors »/],
  [{ head: 'themeConfig:\n  sites: { a: Lyon }' }, /« A »/],
  [{ head: 'themeConfig:\n  sites: Lyon, Paris' }, /\{ A:/],
  [{ head: 'themeConfig:\n  colors:\n    A: #00796b' }, /^slides.md:4: .*guillemets/],
  [{ head: 'themeConfig:\n  event: Meetup\n  speakers: [Ada: Acme]' }, /^slides.md:4: .*liste de textes/],
  [{ head: 'fonts: { sans: Verdana }' }, /themeConfig.font/],
])('warns once about %j', async (deck, message) => {
  expect(await keyWarnings(deck)).toEqual([expect.stringMatching(message)])
})

it.each([
  { slide: 'layout: image-right\nimage: /a.png\nbackgroundSize: contain' },
  { slide: 'layout: two-cols\nlayoutClass: gap-4' },
  { slide: 'export: false\ncamera: { size: 100 }' },
  { slide: 'salle: B12', content: '{{ $frontmatter.salle }}' },
  { slide: `labels: { "il s'arrête": Arrêt }`, content: '# Il s’arrête' },
  { slide: 'labels: { Architecture: Choix }', content: '<Architectures />' },
  { slide: 'labels: { Un titre: a, en gras: b }', content: '# Un titre\n\n- **en gras**' },
  { slide: 'labels: { brokers Kafka: brokers }', content: '<KraftQuorum alt="" />' },
  { head: 'themeConfig: { sites: [Lyon, Paris], colors: { A: teal, accent: "#123" }, font: Verdana }' },
  { head: 'themeConfig:\n  speakers: [Ada, Grace]\n  event: 2027\n  contact:\n  logos: []' },
])('accepts %j', async deck => {
  expect(await keyWarnings(deck)).toEqual([])
})

it('supports each slide key of Slidev’s types, but for the grid of `nested`', () => {
  const file = join(ROOT, 'node_modules/@slidev/types/dist/index.d.mts')
  const { statements } = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true)
  function keysOf(name: string): string[] {
    const type = statements.filter(ts.isInterfaceDeclaration).find(each => each.name.text === name)
    if (!type) return expect.unreachable(`Slidev has no interface ${name}`)
    const parents = type.heritageClauses?.flatMap(({ types }) => types.map(each => each.getText())) ?? []
    return [...type.members.map(member => member.name!.getText()), ...parents.flatMap(keysOf)]
  }
  const keys = keysOf('Frontmatter')
  expect(keys).toEqual(expect.arrayContaining(['layout', 'transition']))
  expect(keys.filter(key => !SLIDE_KEYS.includes(key))).toEqual(['nested'])
})
