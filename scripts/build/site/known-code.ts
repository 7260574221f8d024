/**
 * Decides which modules the build may run to take snapshots. An author's code comes in through a slide, or through a
 * file that Slidev finds by its name, so those must be listed here. What the deck's own files import needs no list.
 */
import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { normalizePath, type Rolldown } from 'vite'
import { isPictureFile, pictureFileOf } from '../picture-files.ts'
import { isPlainSlide } from './plain-slide.ts'
import { checksumOf, STOCK_CHECKSUMS } from './stock-files.ts'

const filesIn = (folder: string, names: string) => names.split(' ').map(name => `${folder}/${name}`)

/** Without their extension. `tests/e2e/author-slides.long.test.ts` compares Slidev's with what a browser draws. */
export const COMPONENTS = [
  ...filesIn('components/share', 'Invitation StoryLink'),
  ...filesIn('components/slide', 'AskedTitle Link Speakers Toc run/Run'),
  ...filesIn('components/figure', 'DecisionTree FailStop InlineIcon KraftQuorum Picture Schema board/Board'),
  ...filesIn('components/figure/chart', 'Architectures EightNames Failovers FailureTable Hypervisors Survival'),
  ...filesIn('@slidev/client/builtin', 'CodeBlockWrapper KaTexBlockWrapper Transform VAfter VClick VClicks'),
]
const SLIDE_IMPORTS = [
  ...COMPONENTS,
  ...Object.keys(STOCK_CHECKSUMS),
  ...filesIn('@slidev/client/layouts', 'center fact image image-left image-right intro quote section two-cols'),
  ...['@slidev/client/context', 'vue/dist/vue.runtime.esm-bundler'],
]

export const SLIDE_MODULE = /__slidev_\d+\.md$/
const GENERATED_OR_DATA = /^(?:\0|\/@|~icons\/|__vite)|\.(?:css|json|ya?ml|mmd|frontmatter)$|\?raw$/
const DECK_FOLDER = /^(?:components\/[^/]+|composables|core|setup|sim)\//
/** Captures the file of a component that a template uses without importing it. */
const AUTOMATIC_IMPORT = /import __unplugin_components_\d+ from ['"](.+?)['"];/g

type Module = Pick<Rolldown.ModuleInfo, 'id' | 'code' | 'importers' | 'importedIds'>

/** @param slideSource of a slide, before Vue has compiled it */
export function isKnownCode({ id, code, importers, importedIds }: Module, root: string, slideSource = ''): boolean {
  /** From the project's folder or from `node_modules`. */
  const nameOf = (file: string) =>
    posix.relative(normalizePath(root), file).replaceAll(/^.*node_modules\/|\.\w+(?:\?.*)?$/g, '')
  const isListed = (file: string) => GENERATED_OR_DATA.test(file) || SLIDE_IMPORTS.includes(nameOf(file))
  const name = nameOf(id)

  if (GENERATED_OR_DATA.test(id) || id.endsWith('/index.html')) return true
  if (SLIDE_MODULE.test(id)) {
    const tags = COMPONENTS.map(file => posix.basename(file))
    const pictures = slideSource.match(/(?<=\sname=")[^"]+/g) ?? []
    const hasTypeScriptPicture = pictures.some(picture => isPictureFile(pictureFileOf(root, picture)))
    return isPlainSlide(slideSource, tags) && importedIds.every(isListed) && !hasTypeScriptPicture
  }
  // That is how Slidev imports layers and setup files, a theme's and an addon's included.
  const isFoundByName = importers.some(importer => importer.includes('/.slidev/virtual/import-glob'))
  if (id.includes('/node_modules/')) return !isFoundByName
  if (![...(code ?? '').matchAll(AUTOMATIC_IMPORT)].every(([, file]) => isListed(file))) return false
  if (name in STOCK_CHECKSUMS) return checksumOf(readFileSync(id.split('?')[0], 'utf8')) === STOCK_CHECKSUMS[name]
  return DECK_FOLDER.test(name) && !isFoundByName && !isPictureFile(name)
}
