/**
 * Puts what every page runs first in one script, which compresses better than twenty. This replaces Slidev's own
 * groups, which need every module wrapped in a function, and name a published file after the project's folder.
 */
import type { Plugin, Rolldown } from 'vite'

export function firstChunk(): Plugin {
  let modules = new Set<string>()
  return {
    name: 'deck:first-chunk',
    apply: 'build',
    buildEnd() {
      const ids = [...this.getModuleIds()]
      const ofPage = reachedFrom(
        ids.filter(id => id.endsWith('index.html')),
        this,
        module => module.importedIds,
      )
      // A worker cannot run that script, which needs a page.
      const ofWorkers = reachedFrom(
        ids.filter(id => id.endsWith('-worker.ts')),
        this,
        module => [...module.importedIds, ...module.dynamicallyImportedIds],
      )
      modules = new Set([...ofPage].filter(id => !ofWorkers.has(id)))
    },
    outputOptions: options => ({
      ...options,
      strictExecutionOrder: false,
      codeSplitting: {
        groups: [{ name: 'index', test: id => modules.has(id), includeDependenciesRecursively: false }],
      },
    }),
  }
}

function reachedFrom(
  roots: string[],
  context: Rolldown.PluginContext,
  importsOf: (module: Rolldown.ModuleInfo) => string[],
): Set<string> {
  const reached = new Set(roots)
  // The loop also visits the modules that it adds.
  for (const id of reached) {
    const module = context.getModuleInfo(id)
    for (const imported of module ? importsOf(module) : []) reached.add(imported)
  }
  return reached
}
