/** Gives the code under test the frozen scenarios instead of the talk's. Import `files.ts?real` to test the reading. */
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'

const REPLACED = /\/sim\/catalogue\/(?:index|cover|challenge-scenarios|architectures|architecture-files|files)\.ts$/
const FROZEN = fileURLToPath(new URL('scenarios.ts', import.meta.url))

export const frozenScenarios = (): Plugin => ({
  name: 'frozen-scenarios',
  enforce: 'pre',
  load: id => (REPLACED.test(id) ? `export * from ${JSON.stringify(FROZEN)}` : undefined),
})
