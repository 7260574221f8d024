/**
 * Decides which modules the build may run to take snapshots. An author's code comes in through a slide, or through a
 * file that Slidev finds by its name, so those must be plain markup or be recorded by `npm run known-code`. What the
 * deck's own files import needs no record.
 */
import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { normalizePath, type Rolldown } from 'vite'
import { IMAGE_PATH } from '../image-references.ts'
import recorded from './known-code.json' with { type: 'json' }
import { findCode, isPlainSlide } from './plain-slide.ts'
import { checksumOf, STOCK_CHECKSUMS } from './stock-files.ts'

const filesIn = (folder: string, names: string) => names.split(' ').map(name => `${folder}/${name}`)

/** `tests/e2e/author-slides.long.test.ts` compares them with what a browser draws. */
export const SLIDEV_COMPONENTS = [
  ...filesIn('@slidev/client/builtin', 'CodeBlockWrapper Transform VAfter VClick VClicks'),
  '@slidev/addon-katex/components/KaTexBlockWrapper',
]
/** Without their extension. */
export const COMPONENTS = [...recorded.components, ...SLIDEV_COMPONENTS]
export const TAGS = COMPONENTS.map(file => posix.basename(file))
const SLIDE_IMPORTS = [
  ...COMPONENTS,
  ...filesIn('@slidev/client/layouts', 'center fact image image-left image-right intro quote section two-cols'),
  ...['@slidev/client/context', 'vue/dist/vue.runtime.esm-bundler'],
]

export const SLIDE_MODULE = /__slidev_\d+\.md$/
const GENERATED_OR_DATA = /^(?:\0|\/@|~icons\/|__vite)|\.(?:css|json|ya?ml|mmd|frontmatter)$|\?raw$/
const DECK_FOLDER = /^(?:components\/[^/]+|composables|core|setup|sim)\//
const LAYER_OR_LAYOUT = /^(?:layouts\/.+|[^/]+)\.vue$/
/** The modules through which Slidev imports layers and setup files, a theme's and an addon's included. */
const SLIDEV_SEARCH = /\/\.slidev\/virtual\/import-glob|^\/@slidev\/custom-nav-controls/
/** Slidev's own features that it ships as addons. */
const SLIDEV_ADDON = '/node_modules/@slidev/addon-'
/** Captures the file of a component that a template uses without importing it. */
const AUTOMATIC_IMPORT = /import __unplugin_components_\d+ from ['"](.+?)['"];/g

type Module = Pick<Rolldown.ModuleInfo, 'id' | 'code' | 'importers' | 'importedIds'>

/** A module's file, from the project's folder. Vue makes several modules of one component. */
export const fileOf = (id: string, root: string): string => posix.relative(normalizePath(root), id.split('?')[0])

const isData = (id: string) => GENERATED_OR_DATA.test(id) || IMAGE_PATH.test(id)

/** @param slideSource of a slide, before Vue has compiled it */
export function isKnownCode({ id, code, importers, importedIds }: Module, root: string, slideSource = ''): boolean {
  /** From the project's folder or from `node_modules`. */
  const nameOf = (module: string) => fileOf(module, root).replaceAll(/^.*node_modules\/|\.\w+$/g, '')
  const isListed = (module: string) => isData(module) || SLIDE_IMPORTS.includes(nameOf(module))
  const isLayerOrLayout = (module: string) => LAYER_OR_LAYOUT.test(fileOf(module, root))

  if (isData(id) || id.endsWith('/index.html')) return true
  if (SLIDE_MODULE.test(id)) {
    // Its layout is a module too, with its own answer.
    const hasKnownImports = importedIds.every(module => isListed(module) || isLayerOrLayout(module))
    return isPlainSlide(slideSource, TAGS) && hasKnownImports
  }
  const isFoundByName = importers.some(importer => SLIDEV_SEARCH.test(importer))
  if (id.includes('/node_modules/')) return !isFoundByName || id.includes(SLIDEV_ADDON)
  if (![...(code ?? '').matchAll(AUTOMATIC_IMPORT)].every(([, module]) => isListed(module))) return false
  const name = nameOf(id)
  if (isLayerOrLayout(id) || name in STOCK_CHECKSUMS) return holdsNoOwnCode(fileOf(id, root), root)
  return DECK_FOLDER.test(name) && !isFoundByName
}

function holdsNoOwnCode(file: string, root: string): boolean {
  const source = readFileSync(join(root, file), 'utf8')
  const checksum = checksumOf(file, source, TAGS)
  if (!file.endsWith('.vue')) return checksum === STOCK_CHECKSUMS[file.replace(/\.\w+$/, '')]
  // A snapshot needs the player, which this layer mounts.
  if (file === 'global-top.vue') return checksum === STOCK_CHECKSUMS['global-top']
  // A new layout may start as a copy of one of the deck's.
  return findCode(source, TAGS).length === 0 || Object.values(STOCK_CHECKSUMS).includes(checksum)
}
