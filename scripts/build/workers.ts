/**
 * Builds each Web Worker as a chunk of the deck. Vite would bundle it apart, with its own copy of the simulator, which
 * the browser has already downloaded. A single file cannot load a chunk, so there the worker is inlined.
 */
import { dirname, join } from 'node:path'
import process from 'node:process'
import type { Plugin } from 'vite'
import { SINGLE_FILE_ENV } from './single-file.ts'

/** Matches the creation of a module worker, and captures its file. */
const WORKER = /new Worker\(new URL\('(\.\/[\w-]+\.ts)', import\.meta\.url\), \{ type: 'module' \}\)/

export function bundledWorkers(): Plugin {
  return {
    name: 'deck:workers',
    enforce: 'pre',
    apply: 'build',
    transform: {
      filter: { code: WORKER },
      handler(source, id) {
        const [call, file] = WORKER.exec(source)!
        if (process.env[SINGLE_FILE_ENV]) {
          const code = `import InlineWorker from '${file}?worker&inline'\n${source.replace(call, 'new InlineWorker()')}`
          return { code, map: null }
        }
        const chunk = this.emitFile({ type: 'chunk', id: join(dirname(id), file) })
        return {
          code: source.replace(call, `new Worker(import.meta.ROLLUP_FILE_URL_${chunk}, { type: 'module' })`),
          map: null,
        }
      },
    },
  }
}
