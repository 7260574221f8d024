import { createRequire } from 'node:module'
import type * as Config from './scripts/build/vite-config.ts'

// With an `import`, Vite would bundle a second copy of the simulator, which would load every scenario again.
export default (createRequire(import.meta.url)('./scripts/build/vite-config.ts') as typeof Config).default
