import { fileURLToPath } from 'node:url'

/** Vite's `resolve` option for code that runs outside a deck: Slidev's client is replaced by a stub. */
export const withoutSlidev = {
  alias: [
    { find: /^@slidev\/client(\/.*)?$/, replacement: fileURLToPath(new URL('slidev-client.ts', import.meta.url)) },
  ],
}
