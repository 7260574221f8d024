/** Searches every public output for the markers of `private-places.ts`. */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createDeck, write } from '../support/deck-files.ts'
import { buildProject, runScript } from '../support/project.ts'
import { ABSENT, CUE, LISTED, placesFoundIn, plantMarkers, SHOWN } from './private-places.ts'

/** What the search must find in each export. */
const SHOWN_BY_SUFFIX = {
  '.html': 'a setting',
  '.pdf': 'a drawing',
  '-diapositives.pdf': 'a title',
  '-minutage.pdf': 'a title',
  '-livret.pdf': 'a written version',
  '-fiche.pdf': 'a setting',
  '.pptx': 'the notes',
}

it('a public site replaces a private one that has no record, and stops on a cue in somebody’s file', async () => {
  const root = plantMarkers(createDeck({}))
  const site = join(root, '../site')
  await buildProject(root, ['--out', site])
  expect(await placesFoundIn(site)).toContain('a private cue')
  rmSync(join(site, '.build-checksums'))
  write(site, { 'copie.txt': CUE, 'ancien.md': '[privé] Respirer.' })

  const { ok, output } = await runScript(root, ['build', '--public', '--out', site])
  expect(ok).toBe(false)
  expect(output.match(/(?<=^erreur.*site.)[\w./-]+/gm)).toEqual(['ancien.md', 'copie.txt'])
  expect(existsSync(join(site, 'copie.txt'))).toBe(true)
  expect(await placesFoundIn(site)).toEqual(Object.keys({ ...SHOWN, ...LISTED }))
})

it('no public export holds a private place, and an earlier private one is named', async () => {
  const root = write(plantMarkers(createDeck({})), { 'exports/deux-sites-trois-voix-40min.html': CUE })
  const folder = join(root, 'exports')
  const { ok, output } = await runScript(root, ['export', '--public', '--format=all'])
  expect(ok, output).toBe(true)
  expect(output).toContain('-40min.html:1:')
  expect((await placesFoundIn(folder)).filter(name => name in ABSENT)).toEqual([])
  for (const [suffix, name] of Object.entries(SHOWN_BY_SUFFIX))
    expect(await placesFoundIn(folder, [`deux-sites-trois-voix${suffix}`]), suffix).toContain(name)
})
