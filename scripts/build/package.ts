/**
 * Builds `lib/` for the npm package: the public deck, the command, and the simulator (`sim/index.ts`) with its types.
 * Everything is bundled to JavaScript, so users need neither Slidev nor TypeScript.
 */
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'vite'
import { withBuiltDeck } from './build.ts'
import { ROOT } from '../deck/deck.ts'
import { declarationsOf } from './declarations.ts'
import { exitWithNpm } from '../exit-with-npm.ts'
import { bundledLicences } from './licences.ts'
import { runMain } from '../main.ts'
import { selectAudience } from '../deck/audience.ts'
import { closingLines } from './privacy/closing-lines.ts'
import { compileScenarios } from '../deck/scenarios/compile.ts'
import { checkDeck } from './check-deck.ts'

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
      target: 'node26',
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: {
        input: ENTRIES,
        // Neither is a fault: the YAML parser is imported on demand for browsers, and compiling scenarios takes time.
        checks: { ineffectiveDynamicImport: false, bundlerTimings: false },
        // Otherwise a comment names the source file of each part of the bundle.
        experimental: { attachDebugInfo: 'none' },
        output: {
          entryFileNames: '[name].js',
          chunkFileNames: 'parts/[name]-[hash].js',
          // Editors read the documentation in `sim.d.ts`.
          comments: { jsdoc: false },
          // Only variables get short names. Functions and lines stay, so that a stack trace can be read.
          minify: { compress: false, mangle: { keepNames: true }, codegen: { removeWhitespace: false } },
        },
      },
    },
  })
  writeFileSync(join(folder, 'sim.d.ts'), await declarationsOf(join(ROOT, ENTRIES.sim)))
}

async function main(): Promise<void> {
  exitWithNpm()
  selectAudience('public')
  await checkDeck()
  const report = await withBuiltDeck([], async deck => {
    rmSync(LIB, { recursive: true, force: true })
    mkdirSync(LIB)
    await bundleTo(LIB)
    cpSync(deck, join(LIB, 'deck'), { recursive: true })
  })
  for (const line of ['The package is built.', ...(await closingLines(report))]) console.log(line)
}

if (import.meta.main) await runMain(main)
