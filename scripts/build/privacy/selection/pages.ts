/** Gathers what the published pages write. The bundler says which modules they use. */
import { existsSync } from 'node:fs'
import { join, posix } from 'node:path'
import { omit, without } from 'es-toolkit'
import type { Rolldown } from 'vite'
import { SLIDE_KEYS } from '../../../../core/frontmatter.ts'
import { SCENARIO_FILE } from '../../../../sim/formats/scenario-file.ts'
import type { SourceDeck } from '../../../deck/deck.ts'
import { textsOf } from '../../../deck/figures.ts'
import { mapFrontmatterImages } from '../../../deck/image-references.ts'
import { COMPONENTS, fileOf, isKnownCode } from '../../../deck/modules/known-code.ts'
import { isReleasedName } from '../../../deck/scenarios/published.ts'
import { listNodes, valuesOf, type TemplateElement } from '../../../deck/template.ts'
import { BUILD_KEYS } from '../slide-data.ts'
import { importsOf, isAuthored, type Module } from './graph.ts'
import { kindLoadedBy, SCENARIO_CHART } from './loaders.ts'
import {
  mentionsInCss,
  mentionsInElement,
  mentionsInFile,
  mentionsInMarkup,
  mentionsInValue,
  type Mention,
} from './mentions.ts'

/** A slide's notes, in the JSON of its header's module. */
const NOTE_JSON = /(?<="noteHTML":)"(?:[^"\\]|\\.)*"/
/** The keys that we know are texts and settings, but for two. */
const INERT_KEYS = [...BUILD_KEYS, 'customScenarios', ...without(SLIDE_KEYS, 'background', 'style')]
const SCRIPT_FILE = /\.[cm]?[jt]s(?:x|on)?$/
/** The files that Slidev finds by their name: setup files, layouts and global layers. */
const SLIDEV_HOOK = /^(?:setup\/.*|(?:layouts\/)?[^/]+\.vue)$/
/** With an extension, and nothing that the bundler would escape. */
const PLAIN_PATH = /^[^"'`\\]*\.\w+$/

/** @param components the source of each component and slide, by its module's id */
export function mentionsInModules(modules: Module[], components: ReadonlyMap<string, string>, root: string): Mention[] {
  /** The speakers have changed at most its markup. */
  const isStock = (module: Module) => SLIDEV_HOOK.test(fileOf(module.id, root)) && isKnownCode(module, root)
  const authored = modules.filter(module => isAuthored(module.id, root) && !isStock(module))
  const importedByAuthors = new Set(authored.flatMap(importsOf))

  function isSpeakers(id: string): boolean {
    if (isAuthored(id, root)) return true
    // They may also have put a file in one of the deck's folders.
    const file = fileOf(id, root)
    const isUnlistedComponent = file.startsWith('components/') && !COMPONENTS.includes(file.replace('.vue', ''))
    return isUnlistedComponent && importedByAuthors.has(id)
  }

  function mentionsInModule(module: Module): Mention[] {
    const { id, code } = module
    const source = components.get(id) ?? ''
    if (id.endsWith('.frontmatter')) return mentionsInNotes(code!)
    if (fileOf(id, root) === SCENARIO_CHART) return mentionsInChart(id)
    if (!isSpeakers(id)) return mentionsInDeckComponent(source)
    if (isStock(module)) return mentionsInMarkup(source, { isVue: true, withScripts: false })
    return mentionsInSpeakersModule(id, source)
  }

  return modules.flatMap(module => mentionsInModule(module).map(mention => ({ ...mention, id: module.id })))
}

export function mentionsInHeaders({ slides, headmatter }: SourceDeck, root: string): Mention[] {
  const references = textsOf(slides.map(({ frontmatter: { scenario, beside } }) => [scenario, beside]))
  const ids = references.filter(reference => !SCENARIO_FILE.test(reference))
  // The first header also has Slidev's own settings, such as `favicon`.
  const inSlides = slides.flatMap(({ file, frontmatter }, index) =>
    mentionsInHeader(frontmatter).map(mention => ({ ...mention, id: join(root, file), isProp: index > 0 })),
  )
  return [...mentionsInHeader(headmatter), ...inSlides, ...ids.map((text): Mention => ({ role: 'scenario', text }))]
}

/** Adds those of the styles, the images and the article, and removes the paths that a script exports to no page. */
export function mentionsInBundle(
  earlier: readonly Mention[],
  bundle: Rolldown.OutputBundle,
  reading: unknown,
  root: string,
): Mention[] {
  const outputs = Object.values(bundle)
  function isDropped({ id = '', text }: Mention): boolean {
    if (!SCRIPT_FILE.test(id) || text === null || !PLAIN_PATH.test(text)) return false
    return !outputs.some(file => file.type === 'chunk' && file.code.includes(text))
  }
  const inArticle = textsOf(reading).flatMap(html => mentionsInMarkup(html))
  return [
    ...earlier.filter(mention => !isDropped(mention)),
    ...outputs.flatMap(file => (file.type === 'asset' ? mentionsInAsset(file, root) : [])),
    // The article and the documents load no file.
    ...inArticle.filter(({ role, text }) => role === 'link' && text),
  ]
}

function mentionsInHeader(header: Record<string, unknown>): Mention[] {
  // Its local images are found in the bundle.
  const ifRemote = (path: string) => (path.includes('//') ? path : '')
  return textsOf(mapFrontmatterImages(omit(header, INERT_KEYS), ifRemote)).flatMap(text => mentionsInValue(text))
}

function mentionsInNotes(headerModule: string): Mention[] {
  const json = NOTE_JSON.exec(headerModule)?.[0]
  return json ? mentionsInMarkup(JSON.parse(json) as string) : []
}

function mentionsInChart(path: string): Mention[] {
  return mentionsInFile(path).flatMap(({ text }) => (text && isReleasedName(text) ? { role: 'scenario', text } : []))
}

/** The deck's own code speaks of `cluster.json`, and has a route `/notes`: neither is a file of the speakers'. */
function mentionsInDeckComponent(source: string): Mention[] {
  // Saves parsing hundreds of components.
  if (!source.includes('="/')) return []
  const elements = listNodes(source, { isVue: true }).filter(node => 'tag' in node)
  return elements.filter(hasWrittenAddress).flatMap(mentionsInElement)
}

function hasWrittenAddress(element: TemplateElement): boolean {
  const addresses = ['src', 'href'].flatMap(name => valuesOf(element, name))
  return addresses.some(address => typeof address === 'string' && address.startsWith('/'))
}

function mentionsInSpeakersModule(id: string, source: string): Mention[] {
  const [path] = id.split('?')
  const isScript = SCRIPT_FILE.test(path) && existsSync(path)
  const mentions = isScript ? mentionsInFile(path) : mentionsInMarkup(source, { isVue: true })
  const loadedKinds = new Set(mentions.flatMap(({ text }) => kindLoadedBy(text ?? '') ?? []))
  return [...mentions, ...[...loadedKinds].map(role => ({ role, text: null }))]
}

function mentionsInAsset({ fileName, source, originalFileNames }: Rolldown.OutputAsset, root: string): Mention[] {
  if (fileName.endsWith('.css'))
    return mentionsInCss(Buffer.from(source).toString()).map(each => ({ ...each, id: fileName }))
  if (fileName === 'index.html') return mentionsInMarkup(String(source), { withScripts: false })
  if (!fileName.startsWith('assets/images/')) return []
  // A slide's image gets another name. It also keeps its own, to which other sites may link.
  const paths = originalFileNames.map(path => posix.relative(`${root}/public`, posix.resolve(root, path)))
  return paths.filter(path => !path.startsWith('../')).map(path => ({ role: 'link', text: `/${path}` }))
}
