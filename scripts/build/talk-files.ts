/** What `components/loading/` needs from the build: the list of the talk's files, and a way to retry an import. */
import process from 'node:process'
import type { Plugin, Rolldown } from 'vite'
import { IMAGE_PATH } from '../deck/image-references.ts'
import { SINGLE_FILE_ENV } from './single-file.ts'
import { inBuild, replaceCode } from './patches/patch.ts'

const ROUTE_TABLE = /\/setup\/routes\.ts$|\/composables\/slidev\.ts$/
const TALK_PAGE = /\/pages\/(?:play|presenter)\.vue$/
/** With a top-level `await` in any module, no chunk stands for `index.html`. */
export const ENTRY_MODULE = '/@slidev/client/main.ts'

export function talkLoading(): Plugin[] {
  if (process.env[SINGLE_FILE_ENV]) return []
  const retriedImports = replaceCode(
    'retry-imports',
    /vite\/preload-helper/,
    'export const __vitePreload =',
    `$& (load, files, importer) => {
      const attempt = () => preloadWithoutRetry(load, files, importer)
      return globalThis.loadRecovery?.retry(attempt, files) ?? attempt()
    };
    const preloadWithoutRetry =`,
  )
  return [talkFileList(), inBuild(retriedImports)]
}

function talkFileList(): Plugin {
  return {
    name: 'deck:talk-files',
    apply: 'build',
    generateBundle: {
      // Vite has by then removed the chunks that hold only styles.
      order: 'post',
      handler(_, bundle) {
        const chunks = Object.values(bundle).filter(file => file.type === 'chunk')
        const [entry] = chunksWith([ENTRY_MODULE], bundle)
        const targets = importedOnDemand(this, entry.moduleIds)
        const isTarget = ({ facadeModuleId, moduleIds }: Rolldown.OutputChunk) =>
          [facadeModuleId, ...moduleIds].some(id => targets.has(id!))
        const scripts = withDependencies([entry, ...chunks.filter(isTarget)], bundle)
        const files = new Set([
          ...scripts.flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])]),
          ...scripts.map(({ fileName }) => fileName),
          ...Object.keys(bundle).filter(name => name.startsWith('assets/') && IMAGE_PATH.test(name)),
        ])
        // Named after the entry script, so that a page never reads the list of another build.
        this.emitFile({
          type: 'asset',
          fileName: entry.fileName.replace(/\.js$/, '.json'),
          source: JSON.stringify([...files]),
        })
      },
    },
  }
}

/** The chunks of some modules, given by the ends of their file names. */
export function chunksWith(fileEndings: readonly string[], bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] {
  const chunks = Object.values(bundle).filter(file => file.type === 'chunk')
  return fileEndings.flatMap(ending =>
    chunks.filter(chunk => [chunk.facadeModuleId, ...chunk.moduleIds].some(id => id?.endsWith(ending))),
  )
}

/** Each chunk follows those that it imports, so that its styles override theirs. */
export function withDependencies(roots: Rolldown.OutputChunk[], bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] {
  const seen = new Set<string>()
  function visit(name: string): Rolldown.OutputChunk[] {
    const chunk = bundle[name]
    if (seen.has(name) || chunk?.type !== 'chunk') return []
    seen.add(name)
    return [...chunk.imports.flatMap(visit), chunk]
  }
  return roots.flatMap(({ fileName }) => visit(fileName))
}

/**
 * The modules that the slides and the presenter view can `import()`. The article, the lab and other pages are left out.
 */
function importedOnDemand(context: Rolldown.PluginContext, entryIds: string[]): Set<string> {
  const reached = new Set(entryIds)
  const targets = new Set<string>()
  for (const id of reached) {
    const { importedIds = [], dynamicallyImportedIds = [] } = context.getModuleInfo(id) ?? {}
    const needed = dynamicallyImportedIds.filter(target => !ROUTE_TABLE.test(id) || TALK_PAGE.test(target))
    for (const target of needed) targets.add(target)
    for (const imported of [...importedIds, ...needed]) reached.add(imported)
  }
  return targets
}
