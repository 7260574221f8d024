/** `npm run export -- --without-appendix`, on a small deck that links to its appendix. */
import { mkdtempDisposableSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { getDocumentProxy } from 'unpdf'
import { expect, it } from 'vitest'
import { textsOf } from '../../scripts/build/export/print.ts'
import { write } from '../support/deck-files.ts'
import { copyProject, runScript } from '../support/project.ts'

const SLIDES = [
  '---\ntitle: Essai\ntheme: none\nmonaco: false\ntwoslash: false\nfonts: { provider: none }\n---\n\n# Essai\n',
  '---\nchapter: Début\n---\n\n# Liens\n\n[La fin](#fin), [un détail](#detail) et [son numéro](/4)\n',
  '---\nchapter: Suite\nrouteAlias: fin\n---\n\n# Conclusion\n',
  '---\nappendix: true\nrouteAlias: detail\n---\n\n# Réserve\n',
]

it('writes the talk alone under its own name, with links to its own pages only', async () => {
  using folder = mkdtempDisposableSync(join(realpathSync(tmpdir()), 'deck-appendix-'))
  const root = join(folder.path, 'project')
  copyProject(root, write(join(folder.path, 'deck'), { 'slides.md': SLIDES.join('\n') }))
  const { ok, output } = await runScript(root, ['export', '--without-appendix'])
  expect(ok, output).toBe(true)
  const name = 'deux-sites-trois-voix-sans-annexes-diapositives.pdf'
  expect(readdirSync(join(root, 'exports'))).toEqual([name])

  const bytes = readFileSync(join(root, 'exports', name))
  const texts = await textsOf(bytes)
  expect(texts).toHaveLength(4)
  expect(texts[2]).toContain('un détail')
  expect(texts.join()).not.toMatch(/Annexes|Réserve/)

  const pdf = await getDocumentProxy(new Uint8Array(bytes))
  const destinations = await pdf.getDestinations()
  async function pagesLinkedFrom(pageNo: number): Promise<number[]> {
    const links = await (await pdf.getPage(pageNo)).getAnnotations()
    return Promise.all(links.map(async ({ dest }) => (await pdf.getPageIndex(destinations.get(dest)![0])) + 1))
  }
  expect([await pagesLinkedFrom(2), await pagesLinkedFrom(3)]).toEqual([[3, 4], [4]])
  expect((await pdf.getOutline()).map(({ title }) => title)).toEqual(['Essai', 'Liens', 'Conclusion'])
})
