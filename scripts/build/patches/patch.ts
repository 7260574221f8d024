/**
 * Makes the Vite plugins that change Slidev's client code. Each fails the build when the code that it targets has
 * changed or moved, so that an upgrade cannot silently drop one.
 */
import type { Plugin } from 'vite'

/** The version that the patches were written for. */
export const PATCHED_SLIDEV = '53.5.1'

export function replaceCode(name: string, id: RegExp, search: string | RegExp, replacement: string): Plugin {
  return requiredPatch(name, markApplied => ({
    transform: {
      // The development server adds a version to the scripts of `node_modules`.
      filter: { id: new RegExp(id.source.replace(/\$$/, String.raw`(?:\?v=\w+)?$`)) },
      handler(source) {
        const code = source.replace(search, replacement)
        // The development server has no last step at which to miss a patch.
        if (code === source) return this.environment.mode === 'dev' ? this.error(mismatch(name)) : undefined
        markApplied()
        return { code, map: null }
      },
    },
  }))
}

export const inBuild = (patch: Plugin): Plugin => ({ ...patch, apply: 'build' })

export const inDevelopment = (patch: Plugin): Plugin => ({ ...patch, apply: 'serve' })

/** For a file that a deck may not use, and that a build would then miss. `patch.test.ts` checks such a patch. */
export const ifUsed = (patch: Plugin): Plugin => ({ ...patch, renderStart: undefined })

export function replaceEach(name: string, id: RegExp, replacements: readonly [string | RegExp, string][]): Plugin[] {
  return replacements.map(([search, replacement], i) => replaceCode(`${name}-${i + 1}`, id, search, replacement))
}

/** Gives Slidev's own files one of the deck's modules in place of the one that they import as `source`. */
export function replaceModule(name: string, source: RegExp, replacement: string): Plugin {
  return requiredPatch(name, markApplied => ({
    resolveId: {
      filter: { id: source },
      handler(_, importer = '') {
        if (!importer.includes('/node_modules/@slidev/')) return
        markApplied()
        return this.resolve(replacement, importer)
      },
    },
  }))
}

function requiredPatch(name: string, hooks: (markApplied: () => void) => Partial<Plugin>): Plugin {
  let isApplied = false
  return {
    name: `deck:${name}`,
    enforce: 'pre',
    ...hooks(() => (isApplied = true)),
    renderStart() {
      if (!isApplied) this.error(mismatch(name))
    },
  }
}

const mismatch = (name: string) =>
  `The patch “${name}” no longer matches Slidev's code: update scripts/build/patches/, ` +
  `or return to Slidev ${PATCHED_SLIDEV}.`
