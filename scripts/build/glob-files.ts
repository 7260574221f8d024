/**
 * Each build empties and rewrites the files of `node_modules/.slidev/virtual/`, always with the same text. A build that
 * runs beside another, as in the export, must not take one of them for an empty module.
 */
import { readFileSync } from 'node:fs'
import { retry } from 'es-toolkit'
import type { Plugin } from 'vite'

export const sharedGlobFiles = (): Plugin => ({
  name: 'deck:glob-files',
  apply: 'build',
  load: {
    filter: { id: /\/\.slidev\/virtual\/import-glob\.\w+\.ts$/ },
    handler(id) {
      return retry(async () => readFileSync(id, 'utf8') || this.error(`${id} is empty.`), { retries: 100, delay: 50 })
    },
  },
})
