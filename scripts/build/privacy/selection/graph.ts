/** The modules of a build, and which of them the speakers wrote. */
import { isAbsolute } from 'node:path'
import type { Rolldown } from 'vite'
import { isInDeckFolder } from '../../../deck/used-components.ts'
import { fileOf, SLIDE_MODULE } from '../../../deck/modules/known-code.ts'

export type Module = Rolldown.ModuleInfo

export const importsOf = (module: Module): string[] => [...module.importedIds, ...module.dynamicallyImportedIds]

/** Waits until the modules that the entries lead to are compiled. A hook may call it if its own module is skipped. */
export async function loadModules(
  context: Rolldown.PluginContext,
  entries: readonly string[],
  isSkipped: (id: string) => boolean,
): Promise<Module[]> {
  const visited = new Set<string>()
  async function visit(id: string): Promise<Module[]> {
    // An import from another site is never loaded.
    if (visited.has(id) || !isAbsolute(id) || id.startsWith('//') || isSkipped(id)) return []
    visited.add(id)
    // If this call comes before the bundler's own, the module must still get its format and its side effects.
    const resolution = context.getModuleInfo(id) ? null : await context.resolve(id)
    const module = await context.load({ ...resolution, id, resolveDependencies: true })
    return [module, ...(await Promise.all(importsOf(module).map(visit))).flat()]
  }
  return (await Promise.all(entries.map(visit))).flat()
}

/** The slides, the files outside the deck's own folders, and the themes and addons that Slidev does not ship. */
export function isAuthored(id: string, root: string): boolean {
  if (id.includes('/node_modules/')) return /^(?:@[^/]+\/)?slidev-/.test(id.split('/node_modules/').at(-1)!)
  return isAbsolute(id) && !isInDeckFolder(fileOf(id, root))
}

/** The positions, from 0, of the slides that import this module, the nearest first. */
export function slideIndicesOf(id: string, modules: readonly Module[]): number[] {
  const reached = new Set([id])
  // The loop also visits the modules that it adds.
  for (const each of reached)
    for (const module of SLIDE_MODULE.test(each) ? [] : modules)
      if (importsOf(module).includes(each)) reached.add(module.id)
  return [...reached].filter(each => SLIDE_MODULE.test(each)).map(slide => Number(/(\d+)\.md$/.exec(slide)![1]) - 1)
}
