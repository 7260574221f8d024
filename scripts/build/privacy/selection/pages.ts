/** Gathers what the published pages write. The bundler says which modules they use. */
import { existsSync } from 'node:fs'
import { posix } from 'node:path'
import { omit, without } from 'es-toolkit'
import type { Rolldown } from 'vite'
import { SLIDE_KEYS } from '../../../../core/frontmatter.ts'
import { SCENARIO_FILE } from '../../../../sim/formats/scenario-file.ts'
import type { SourceDeck } from '../../../deck/deck.ts'
import { textsOf } from '../../../deck/figures.ts'
import { mapFrontmatterImages } from '../../../deck/image-references.ts'
import { COMPONENTS, fileOf, isKnownCode } from '../../../deck/modules/known-code.ts'
import { isReleasedName } from '../../../deck/scenarios/published.ts'
import { BUILD_KEYS } from '../slide-data.ts'
import { importsOf, isAuthored, type Module } from './graph.ts'
import {
  mentionsInCss,
  mentionsInFile,
  mentionsInMarkup,
  mentionsInValue,
  type Mention,
  type Role,
} from './mentions.ts'

/** A slide's notes, in the module of its header. */
const NOTE_HTML = /(?<="noteHTML":)"(?:[^"\\]|\\.)*"/
/** The keys that we know are texts and settings, but for two. */
const INERT_KEYS = [...BUILD_KEYS, 'customScenarios', ...without(SLIDE_KEYS, 'background', 'style')]
const SCRIPT_FILE = /\.[cm]?[jt]s(?:x|on)?$/
/** The deck's only figure that plays scenarios which no header names. */
const CHART = 'components/figure/study/recoveries.ts'
/** A script that imports one of these may give it any name. */
const LOADERS = { picture: /\/Picture\.vue$/, diagram: /\/Schema\.vue$/, scenario: /\/(?:player|sim\/ui)\// }

/** @param components the source of each component and slide, by its module's id */
export function mentionsInModules(modules: Module[], components: ReadonlyMap<string, string>, root: string): Mention[] {
  // A speaker's own component, in a folder named `components/chez-nous/`, also counts as known code.
  const isStock = (module: Module) =>
    /^(?:setup\/.*|(?:layouts\/)?[^/]+\.vue)$/.test(fileOf(module.id, root)) && isKnownCode(module, root)
  const isUnusual = (file: string) => file.startsWith('components/') && !COMPONENTS.includes(file.replace('.vue', ''))
  // The speakers may also have put a file in one of the deck's folders.
  const imported = modules.filter(each => isAuthored(each.id, root) && !isStock(each)).flatMap(importsOf)

  function mentionsInModule(module: Module): Mention[] {
    const { id, code } = module
    const [file, source] = [fileOf(id, root), components.get(id)]
    if (id.endsWith('.frontmatter')) return mentionsInMarkup(JSON.parse(NOTE_HTML.exec(code!)?.[0] ?? '""') as string)
    if (file === CHART)
      return mentionsInFile(id).flatMap(({ text }) => (text && isReleasedName(text) ? { role: 'scenario', text } : []))
    const isOwn = isAuthored(id, root) || (isUnusual(file) && imported.includes(id))
    // The deck's own code speaks of `cluster.json`, and has a route `/notes`: neither is a file of the speakers'.
    if (!isOwn)
      return (source?.match(/<\w+\s[^<>]*\b(?:src|href)="\/[^<>]*>/g) ?? []).flatMap(tag => mentionsInMarkup(tag))
    if (isStock(module)) return mentionsInMarkup(source ?? '', { withScripts: false })
    const [path] = id.split('?')
    const mentions = SCRIPT_FILE.test(path) && existsSync(path) ? mentionsInFile(path) : mentionsInMarkup(source ?? '')
    const loaders = Object.entries(LOADERS).filter(([, loader]) => mentions.some(({ text }) => loader.test(text ?? '')))
    return [...mentions, ...loaders.map(([role]) => ({ role: role as Role, text: null }))]
  }

  return modules.flatMap(module => mentionsInModule(module).map(mention => ({ ...mention, id: module.id })))
}

export function mentionsInHeaders({ slides, headmatter }: SourceDeck): Mention[] {
  const headers = slides.map(({ frontmatter }) => frontmatter)
  // Their local images are found in the bundle.
  const ifRemote = (path: string) => (path.includes('//') ? path : '')
  const values = [headmatter, ...headers].map(header => mapFrontmatterImages(omit(header, INERT_KEYS), ifRemote))
  const ids = textsOf(headers.map(({ scenario, beside }) => [scenario, beside])).filter(id => !SCENARIO_FILE.test(id))
  return [
    ...textsOf(values).flatMap(text => mentionsInValue(text)),
    ...ids.map((text): Mention => ({ role: 'scenario', text })),
  ]
}

/** Adds those of the styles, the images and the article, and removes the paths that a script exports to no page. */
export function mentionsInBundle(
  earlier: readonly Mention[],
  bundle: Rolldown.OutputBundle,
  reading: unknown,
  root: string,
): Mention[] {
  const outputs = Object.values(bundle)
  const isBundled = (text: string) => outputs.some(file => file.type === 'chunk' && file.code.includes(text))
  return [
    ...earlier.filter(
      ({ id = '', text }) => !SCRIPT_FILE.test(id) || !/^[^"'`\\]*\.\w+$/.test(text ?? '') || isBundled(text!),
    ),
    ...outputs.flatMap(file => (file.type === 'asset' ? mentionsInAsset(file, root) : [])),
    // The article and the documents load no file.
    ...textsOf(reading).flatMap(html => mentionsInMarkup(html).filter(({ role, text }) => role === 'link' && text)),
  ]
}

function mentionsInAsset({ fileName, source, originalFileNames }: Rolldown.OutputAsset, root: string): Mention[] {
  if (fileName.endsWith('.css'))
    return mentionsInCss(Buffer.from(source).toString()).map(each => ({ ...each, id: fileName }))
  if (fileName === 'index.html') return mentionsInMarkup(String(source), { withScripts: false })
  // A slide's image gets another name. It also keeps its own, to which other sites may link.
  const originals = fileName.startsWith('assets/images/') ? originalFileNames : []
  const paths = originals.map(path => posix.relative(`${root}/public`, posix.resolve(root, path)))
  return paths.filter(path => !path.startsWith('../')).map(path => ({ role: 'link', text: `/${path}` }))
}
