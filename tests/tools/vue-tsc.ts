/** vue-tsc with TypeScript's native checker, which its own command cannot select. */
import { fileURLToPath } from 'node:url'
import { run } from 'vue-tsc'

run(fileURLToPath(import.meta.resolve('typescript-native-bridge/lib/tsc.js')))
