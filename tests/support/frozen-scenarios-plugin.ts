/** Gives the code under test the frozen scenarios instead of the talk's. Import `files.ts?real` to test the reading. */
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'

const REPLACED = /\/sim\/catalogue\/(?:index|cover|challenge-scenarios|architectures|architecture-files|files)\.ts$/
const FROZEN = fileURLToPath(new URL('scenarios.ts', import.meta.url))

export const frozenScenarios = (): Plugin => ({
  name: 'frozen-scenarios',
  enforce: 'pre',
  load(id) {
    if (!REPLACED.test(id)) return
    const frozen = JSON.stringify(FROZEN)
    if (!id.endsWith('/files.ts')) return `export * from ${frozen}`
    // A test that names a folder has written its own scenarios there.
    return `import * as real from ${JSON.stringify(`${id}?real`)}
      import * as frozen from ${frozen}
      export const { cataloguePaths, requireScenarios } = real
      export const loadCatalogue = options => (options?.root ? real : frozen).loadCatalogue(options)`
  },
})
