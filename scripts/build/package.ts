/**
 * Builds `lib/` for the npm package: the built deck, the command, and the simulator (`sim/index.ts`) with its types.
 * Everything is bundled to JavaScript, so users need neither Slidev nor TypeScript.
 */
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { build } from 'vite'
import { withBuiltDeck } from './build.ts'
import { ROOT } from './deck.ts'
import { declarationsOf } from './declarations.ts'
import { exitWithNpm } from '../exit-with-npm.ts'
import { bundledLicences } from './licences.ts'
import { closingLines } from './privacy/warning.ts'
import { compileScenarios } from './scenarios/compile.ts'
import { checkDeck } from '../editorial/outline.ts'

const LIB = join(ROOT, 'lib')

const ENTRIES = { command: 'scripts/build/command.ts', sim: 'sim/index.ts' }

export async function bundleTo(folder: string): Promise<void> {
  await build({
    root: ROOT,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [compileScenarios(), bundledLicences()],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      target: 'node20',
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: {
        input: ENTRIES,
        // Neither is a fault: the YAML parser is imported on demand for browsers, and compiling scenarios takes time.
        checks: { ineffectiveDynamicImport: false, bundlerTimings: false },
        output: { entryFileNames: '[name].js', chunkFileNames: 'parts/[name]-[hash].js' },
      },
    },
  })
  writeFileSync(join(folder, 'sim.d.ts'), await declarationsOf(join(ROOT, ENTRIES.sim)))
}

if (import.meta.main) {
  exitWithNpm()
  await checkDeck()
  await withBuiltDeck([], async deck => {
    rmSync(LIB, { recursive: true, force: true })
    mkdirSync(LIB)
    await bundleTo(LIB)
    cpSync(deck, join(LIB, 'deck'), { recursive: true })
  }).then(
    async () => {
      console.log('The package is built.')
      const warning = await closingLines('le paquet', 'définissez la variable DECK_PUBLIC.')
      if (warning) console.log(warning)
    },
    (error: Error) => {
      console.error(error.message)
      process.exitCode = 1
    },
  )
}
