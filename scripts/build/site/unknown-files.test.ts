/** What becomes of the pages of a small bundle when some of its modules hold unknown code. */
import type { Rolldown } from 'vite'
import { expect, it } from 'vitest'
import { ENTRY_MODULE } from '../talk-files.ts'
import type { Page } from './pages.ts'
import { requestFor } from './snapshots.ts'
import { describeUnknownFiles } from './unknown-files.ts'

const slide = (no: number) => `/deck/a.md__slidev_${no}.md`
const LAYER = '/deck/global-bottom.vue'
const LAYER_SCRIPT = `${LAYER}?vue&type=script&lang.ts`
const CLOCK = '/deck/components/Clock.vue'
const LAYOUT = '/deck/layouts/mine.vue'

const chunk = (fileName: string, moduleIds: string[], imports: string[] = []) => [
  fileName,
  { type: 'chunk', fileName, code: `// ${fileName}`, moduleIds, imports },
]
const BUNDLE = Object.fromEntries([
  chunk('index.js', [ENTRY_MODULE]),
  chunk('layers.js', ['/deck/slide-top.vue', LAYER, LAYER_SCRIPT, CLOCK]),
  chunk('mine.js', [LAYOUT], ['layers.js']),
  chunk('1.js', [slide(1)], ['layers.js']),
  chunk('2.js', [slide(2)], ['mine.js']),
  chunk('lab.js', ['/deck/LabPage.vue']),
]) as Rolldown.OutputBundle

const page = (path: string, snapshot?: string, module = slide(Number(snapshot))) =>
  ({ path, snapshot, needs: { start: [], picture: [module] } }) as unknown as Page
const PAGES = [
  page('labo', 'labo', '/LabPage.vue'),
  page('lire', undefined, LAYER),
  page('1', '1'),
  page('titre', '1'),
  page('fin', '2'),
]

it.each([
  ['none', ['1', '2', 'labo'], []],
  [slide(1), ['2', 'labo'], ['1.js']],
  [LAYOUT, ['1', 'labo'], ['mine.js']],
  [LAYER, ['labo'], ['layers.js']],
  [ENTRY_MODULE, [], ['index.js']],
])('with unknown code in %s, requests %j and leaves out %j', (unknown, pages, leftOut) => {
  const request = requestFor(PAGES, BUNDLE, id => id !== unknown)
  expect(request.pages).toEqual(pages)
  expect(Object.keys(BUNDLE).filter(name => !(name in request.scripts))).toEqual(leftOut)
})

const describe = (unknown: Record<string, string[]>) =>
  describeUnknownFiles(PAGES, BUNDLE, new Map(Object.entries(unknown)), '/deck')

it('names a layer once, with the number of its pages, and not what it imports', () => {
  const lines = describe({ [LAYER]: ['/@slidev/global-layers'], [LAYER_SCRIPT]: [LAYER], [CLOCK]: [LAYER_SCRIPT] })
  expect(lines).toEqual([expect.stringMatching(/ global-bottom\.vue\b.* 2 /)])
})

it('names a layout, and not a slide that holds its own code', () => {
  const lines = describe({ [LAYOUT]: [slide(2)], [slide(1)]: ['/@slidev/slides'] })
  expect(lines).toEqual([expect.stringContaining(' layouts/mine.vue')])
})

it('does not blame a file that only a slide with its own code loads', () => {
  expect(describe({ [LAYOUT]: ['/@slidev/layouts'], [slide(2)]: ['/@slidev/slides'] })).toEqual([])
})
