import { globSync, readFileSync } from 'node:fs'
import { normalizePath } from 'vite'
import { expect, it } from 'vitest'
import { createDeck, type Files } from '../../../tests/support/deck-files.ts'
import { ROOT } from '../deck.ts'
import { COMPONENTS, isKnownCode } from './known-code.ts'
import { checksumOf, STOCK_CHECKSUMS } from './stock-files.ts'

const SLIDE = 'pages/a.md__slidev_2.md'
const SLIDEV_SEARCH = 'node_modules/.slidev/virtual/import-glob.1.ts'

interface Surroundings {
  importer?: string
  /** A file that the module imports without saying so. */
  uses?: string
  files?: Files
}

function isKnown(file: string, { importer = 'core/a.ts', uses, files = {} }: Surroundings = {}): boolean {
  const root = normalizePath(createDeck(files))
  const importedIds = uses ? [`${root}/${uses}`] : []
  const code = importedIds.map(id => `import __unplugin_components_0 from '${id}';`).join('')
  const module = { id: `${root}/${file}`, importers: [`${root}/${importer}`], importedIds, code }
  return isKnownCode(module, root, '<template><Picture name="réseau" /></template>')
}

it.each([
  ['components/figure/Picture.vue', true],
  ['node_modules/@slidev/client/layouts/two-cols.vue', true],
  ['components/Picture.vue', false],
  ['components/slide/Picture.vue', false],
  ['layouts/two-cols.vue', false],
  ['node_modules/slidev-theme-a/layouts/default.vue', false],
  ['node_modules/@slidev/client/layouts/iframe.vue', false],
])('a slide or one of the deck’s components that uses %s is known: %s', (uses, expected) => {
  expect(isKnown(SLIDE, { uses })).toBe(expected)
  expect(isKnown('components/slide/Toc.vue?vue&type=script&lang.ts', { uses })).toBe(expected)
})

it.each([
  ['drawings/réseau.yaml', true],
  ['core/drawing/pictures/réseau.ts', false],
  ['components/figure/pictures/réseau.ts', false],
])('the picture %s and its slide are known: %s', (file, expected) => {
  expect([isKnown(file), isKnown(SLIDE, { files: { [file]: '' } })]).toEqual([expected, expected])
})

it.each([
  ['style.css', '', true],
  ['slide-top.vue', '<template>Mine</template>', false],
  ['setup/main.ts', '', false],
  ['global-bottom.vue', '', false],
  ['setup/context-menu.ts', '', false],
  ['addon/setup/main.ts', '', false],
  ['node_modules/any-addon/global-top.vue', '', false],
])('%s, which Slidev finds and which holds %j, is known: %s', (file, text, expected) => {
  expect(isKnown(file, { importer: SLIDEV_SEARCH, files: { [file]: text } })).toBe(expected)
})

it.each([
  ['components/scene/kit/Renamed.vue', true],
  ['node_modules/uqr/index.js', true],
  ['components/Mine.vue', false],
  ['snippets/a.ts', false],
  ['index.html?html-proxy&index=0.js', false],
])('%s, which the deck imports, is known: %s', (file, expected) => expect(isKnown(file)).toBe(expected))

const readStock = (name: string) => readFileSync(globSync(`${name}.{vue,ts}`)[0], 'utf8')

it.each(Object.entries(STOCK_CHECKSUMS))('has the current checksum of %s', (name, checksum) => {
  expect(checksumOf(readStock(name))).toBe(checksum)
})

it('knows the deck’s layer once it is reformatted or restyled, but not once it has more code', () => {
  const stock = readStock('global-top')
  const isKnownAs = (text: string) =>
    isKnown('global-top.vue', { importer: SLIDEV_SEARCH, files: { 'global-top.vue': text } })
  expect(isKnownAs(stock.replaceAll("'", '"').replaceAll('\n', '\r\n'))).toBe(true)
  expect(isKnownAs(`${stock}<style>p { color: red }</style>`)).toBe(true)
  expect(isKnownAs(stock.replace('</template>', '{{ Date.now() }}</template>'))).toBe(false)
})

it('lists only components that exist', () => {
  const exists = (name: string) => globSync(`{.,node_modules}/${name}.{vue,ts}`, { cwd: ROOT }).length > 0
  expect(COMPONENTS.filter(name => !exists(name))).toEqual([])
})
