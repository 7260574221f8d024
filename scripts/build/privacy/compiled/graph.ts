/** The modules of a build, and which of them the speakers wrote. */
import { isAbsolute } from 'node:path'
import type { Rolldown } from 'vite'
import { COMPONENTS, fileOf, isKnownCode, SLIDE_MODULE } from '../../../deck/modules/known-code.ts'
import { FEATURES } from '../../../deck/modules/features.ts'

export type Module = Pick<Rolldown.ModuleInfo, 'id' | 'code' | 'importers' | 'importedIds' | 'dynamicallyImportedIds'>

/** By id. */
export type Graph = ReadonlyMap<string, Module>

const DECK_FOLDERS = [...FEATURES, 'composables/', 'core/', 'sim/']

export const importsOf = (module: Module): string[] => [...module.importedIds, ...module.dynamicallyImportedIds]

/**
 * Waits until the compiler has done the modules that the entries lead to. A hook may call it, provided that its own
 * module is skipped.
 */
export async function loadGraph(
  context: Rolldown.PluginContext,
  entries: readonly string[],
  isSkipped: (id: string) => boolean,
): Promise<Graph> {
  const graph = new Map<string, Module>()
  const visited = new Set<string>()
  async function visit(id: string): Promise<void> {
    // An import from another site is never loaded.
    if (visited.has(id) || !isAbsolute(id) || id.startsWith('//') || isSkipped(id)) return
    visited.add(id)
    // If this call comes before the bundler's own, the module must still get its format and its side effects.
    const resolution = context.getModuleInfo(id) ? null : await context.resolve(id)
    const module = await context.load({ ...resolution, id, resolveDependencies: true })
    graph.set(id, module)
    await Promise.all(importsOf(module).map(visit))
  }
  await Promise.all(entries.map(visit))
  return graph
}

/** From the project's folder, and neither a package's nor generated. */
export function isProjectFile(id: string, root: string): boolean {
  return isAbsolute(id) && !id.includes('/node_modules/') && !fileOf(id, root).startsWith('../')
}

/** The slides, and the files outside the deck's own folders: layouts, layers, and the speakers' components and data. */
export function isAuthored(id: string, root: string): boolean {
  return isProjectFile(id, root) && !DECK_FOLDERS.some(folder => fileOf(id, root).startsWith(folder))
}

/**
 * What the speakers' code imports from the deck's own folders, apart from the components that slides usually show. It
 * is either a file that they have put there, or a part of the deck that their code drives.
 */
export function innerImportsOf(module: Module, root: string): string[] {
  if (!isAuthored(module.id, root)) return []
  const isUsual = (id: string) => COMPONENTS.includes(fileOf(id, root).replace(/\.vue$/, ''))
  const inner = importsOf(module).filter(id => isProjectFile(id, root) && !isAuthored(id, root) && !isUsual(id))
  return inner.length > 0 && (SLIDE_MODULE.test(module.id) || !isKnownCode(module, root)) ? inner : []
}

/** The position, from 0, of the slide that this module is. */
export function slideIndexOf(id: string): number | undefined {
  return SLIDE_MODULE.test(id) ? Number(/(\d+)\.md$/.exec(id)![1]) - 1 : undefined
}

/** Those of the slides that import this module, the nearest first. */
export function slideIndicesOf(id: string, graph: Graph): number[] {
  const reached = new Set([id])
  // The loop also visits the modules that it adds.
  for (const each of reached) {
    if (SLIDE_MODULE.test(each)) continue
    for (const module of graph.values()) if (importsOf(module).includes(each)) reached.add(module.id)
  }
  return [...reached].flatMap(each => slideIndexOf(each) ?? [])
}
