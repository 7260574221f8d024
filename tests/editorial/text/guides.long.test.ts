/** A speaker who pastes every example of the guides into the talk gets a deck with nothing to correct. */
import { cpSync, existsSync, readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { it } from 'vitest'
import { ROOT } from '../../../scripts/deck/deck.ts'
import { createDeck, write } from '../../support/deck-files.ts'
import { copyProject, runScript } from '../../support/project.ts'
import { failOnProblems } from '../report.ts'

const GUIDES = ['commencer', 'personnaliser', 'dessins', 'scenarios']
const PAGE = 'pages/01-contexte.md'
const THIRD_VOTE = 'pages/07-troisieme-voix.md'

type Paste = (text: string, example: string) => string

const append: Paste = (text, example) => (text ? `${text}\n${example}` : example)
const after =
  (place: RegExp): Paste =>
  (text, example) =>
    text.replace(place, match => match + example)
const fillSettings: Paste = (text, example) =>
  [...example.matchAll(/^( {2}\w+:).*/gm)].reduce(
    (filled, [line, key]) => filled.replace(new RegExp(`^${key}.*`, 'm'), line),
    text,
  )
const replaceScenario: Paste = (text, example) =>
  text.replace(
    /^scenario: each-zone-lost\n([^]*?)(?=^---)/m,
    (_, rest: string) => example + rest.replaceAll(/^(?:expect|captions):.*\n(?: .*\n)*/gm, ''),
  )

/** How an example starts, and where its guide says to put it. */
const PLACES: [RegExp, string, Paste][] = [
  [/^themeConfig:/, 'slides.md', fillSettings],
  [/^defaults:/, 'slides.md', after(/^(?=themeConfig:)/m)],
  [/^---/, PAGE, append],
  [/^labels:/, PAGE, after(/^routeAlias: contexte\n/m)],
  [/^ {2}- name:/, 'scenarios/07-troisieme-voix/room-chooses.yaml', append],
  [/^\[choix/, THIRD_VOTE, after(/[^]*\[\/choix\]\n\n/)],
  [/^\[B\]/, PAGE, after(/^routeAlias: site-eteint\n[^]*?^<!--\n/m)],
  [/^scenario:/, THIRD_VOTE, replaceScenario],
  [/^title:/, 'scenarios/chez-nous/notre-nuit.yaml', append],
  [/^(?:caption|steps):/, 'drawings/chez-nous.yaml', append],
  [/^steps:/, PAGE, text => text.replace('routeAlias: notre-production\n', '$&clicks: 1\n')],
  [/^steps:/, PAGE, text => text.replace(/routeAlias: notre-production\n[^]*?<!--[^.]*\./, '$& [click]')],
  [/^flowchart/, 'drawings/bascule.mmd', append],
  [/^<Schema/, PAGE, (text, example) => append(text, `---\nclicks: 1\n---\n\n# Bascule\n\n${example}`)],
]
/** These show a syntax, for no slide in particular. */
const FRAGMENT = /^(?:expect:|choices:|\[click\])/

function examplesOf(guide: string): string[] {
  const markdown = readFileSync(join(ROOT, `docs/orateurs/${guide}.md`), 'utf8')
  const matches = markdown.matchAll(/^(`{3,})(?:md|yaml|text)\n([^]*?)^\1|`(\[choix .*?)`/gm)
  return [...matches]
    .map(([, , block, sentence]) => block ?? `${sentence}\n\n`)
    .filter(example => !FRAGMENT.test(example))
}

it('the examples of the guides work together', async () => {
  const talk = createDeck(
    Object.fromEntries(['logo.png', 'fond.png', 'sponsors.png', 'salle.jpg'].map(name => [`public/${name}`, ''])),
  )
  for (const name of ['slides.md', 'pages', 'scenarios'])
    cpSync(join(ROOT, name), join(talk, name), { recursive: true })
  const root = realpathSync(createDeck({}))
  copyProject(root, talk)
  const problems: string[] = []
  for (const example of GUIDES.flatMap(examplesOf)) {
    const places = PLACES.filter(([start]) => start.test(example))
    if (places.length === 0) problems.push(`no place is known for:\n${example}`)
    for (const [, file, paste] of places) {
      const text = existsSync(join(root, file)) ? readFileSync(join(root, file), 'utf8') : ''
      if (paste(text, example) === text) problems.push(`${file} no longer has a place for:\n${example}`)
      write(root, { [file]: paste(text, example) })
    }
  }
  const { ok, output } = await runScript(root, ['outline'])
  if (!ok || /^attention/m.test(output)) problems.push(output)
  failOnProblems(problems, 'Update the example in docs/orateurs/, or its place in this test.')
})
