/**
 * Builds each Web Worker as a chunk of the deck. Vite would bundle it apart, with its own copy of the simulator, which
 * the browser has already downloaded. A single file cannot load a chunk, so there a worker runs the page's own script.
 */
import { dirname, join, relative } from 'node:path'
import process from 'node:process'
import type { Plugin } from 'vite'
import { ROOT } from '../deck/deck.ts'
import { SINGLE_FILE_ENV, singleFileWorker } from './single-file.ts'
import { inBuild, replaceCode } from './patches/patch.ts'

/** Matches the creation of a module worker, and captures its file. */
const WORKER = /new Worker\(new URL\('(\.[\w./-]+\.ts)', import\.meta\.url\), \{\s*type: 'module',?\s*\}\)/

export function bundledWorkers(): Plugin[] {
  return [
    workerChunks(),
    // Before an `import()`, Vite adds preloading links to the document, and a worker has none.
    inBuild(replaceCode('no-preload-in-workers', /vite\/preload-helper/, 'deps.length > 0', '$& && self.document')),
  ]
}

function workerChunks(): Plugin {
  return {
    name: 'deck:workers',
    enforce: 'pre',
    apply: 'build',
    transform: {
      filter: { code: /new Worker\(\s*new URL/, id: { exclude: /node_modules/ } },
      handler(source, importer) {
        const [call, file] = WORKER.exec(source) ?? this.error(`Create the worker in this form: ${WORKER.source}`)
        const id = join(dirname(importer), file)
        if (process.env[SINGLE_FILE_ENV]) {
          const { fileName, creation } = singleFileWorker(relative(ROOT, id))
          this.emitFile({ type: 'chunk', id, fileName })
          return { code: source.replace(call, creation), map: null }
        }
        const chunk = this.emitFile({ type: 'chunk', id })
        const creation = `new Worker(import.meta.ROLLUP_FILE_URL_${chunk}, { type: 'module' })`
        return { code: source.replace(call, creation), map: null }
      },
    },
  }
}
