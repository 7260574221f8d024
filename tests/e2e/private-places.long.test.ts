/** Searches every public output for the markers of `private-places.ts`. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createDeck, write } from '../support/deck-files.ts'
import { buildProject, runScript } from '../support/project.ts'
import { ABSENT, CUE, placesFoundIn, plantMarkers, SHOWN } from './private-places.ts'

/** What the search must find in each export. */
const SHOWN_BY_SUFFIX = {
  '.pdf': 'a drawing',
  '-diapositives.pdf': 'a title',
  '-livret.pdf': 'a written version',
  '-fiche.pdf': 'a setting',
  '.pptx': 'the notes',
}

it('a public site replaces a private one, unless a cue in somebody’s file stops it first', async () => {
  const root = plantMarkers(createDeck({}))
  const site = join(root, '../site')
  await buildProject(root, ['--out', site])
  write(site, { 'copie.txt': CUE, 'ancien.md': '[privé] Respirer.' })

  const { ok, output } = await runScript(root, ['build', '--out', site])
  expect(ok).toBe(false)
  expect(output.match(/(?<=^ {2}\.\..site.)[\w./-]+/gm)).toEqual(['ancien.md', 'copie.txt'])
  expect(await placesFoundIn(site)).toEqual(expect.arrayContaining(['a private cue', 'a draft']))

  for (const file of ['copie.txt', 'ancien.md']) rmSync(join(site, file))
  await buildProject(root, ['--public', '--out', site])
  expect(await placesFoundIn(site)).toEqual(Object.keys(SHOWN))
})

it.each([[[]], [['--public']]])('nothing in exports/ holds a private place, with the options %j', async options => {
  const root = plantMarkers(createDeck({}))
  const folder = join(root, 'exports')
  const { ok, output } = await runScript(root, ['export', '--format=all', ...options])
  expect(ok, output).toBe(true)
  expect((await placesFoundIn(folder)).filter(name => name in ABSENT)).toEqual([])
  for (const [suffix, name] of Object.entries(SHOWN_BY_SUFFIX))
    expect(await placesFoundIn(folder, [`deux-sites-trois-voix${suffix}`]), suffix).toContain(name)
  const html = await placesFoundIn(options.length > 0 ? folder : join(root, 'private'), ['deux-sites-trois-voix.html'])
  expect([html.includes('a setting'), html.includes('a private cue')]).toEqual([true, options.length === 0])
})
