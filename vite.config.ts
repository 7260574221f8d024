/** This deck's plugins and build options, which Slidev merges into its own Vite configuration. */
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { defineConfig } from 'vite'
import manifest from './package.json' with { type: 'json' }
import { namedBreakpoints } from './scripts/build/breakpoints.ts'
import { groupedChunks } from './scripts/build/chunks.ts'
import { plainClassSelectors } from './scripts/build/class-selectors.ts'
import { removeImportedComments } from './scripts/build/comments.ts'
import { excludedComponents } from './scripts/build/component-search.ts'
import { unmarkedSettings } from './scripts/build/downloads.ts'
import { compileDrawings } from './scripts/build/drawings/plugin.ts'
import { exactFontRanges } from './scripts/build/font-ranges.ts'
import { formerLabels } from './scripts/build/former-labels.ts'
import { frontmatterErrors } from './scripts/build/frontmatter.ts'
import { markImageParagraphs } from './scripts/build/images/paragraphs.ts'
import { slideImages } from './scripts/build/images/plugin.ts'
import { bundledLicences } from './scripts/build/licences.ts'
import { readingPage } from './scripts/build/reading/plugin.ts'
import { windowRelay } from './scripts/build/relay.ts'
import { searchData } from './scripts/build/search.ts'
import { buildConstants } from './scripts/build/site/constants.ts'
import { prerenderedSite } from './scripts/build/site/plugin.ts'
import { VUE_OPTIONS } from './scripts/build/site/renderer.ts'
import { singleFileBuild } from './scripts/build/single-file.ts'
import { privateCueGuard } from './scripts/build/privacy/plugin.ts'
import { usedFilesOnly } from './scripts/build/privacy/used-files.ts'
import { pureSimulator } from './scripts/build/pure-simulator.ts'
import { compileScenarios } from './scripts/build/scenarios/compile.ts'
import { watchScenarioFiles } from './scripts/build/scenarios/watch.ts'
import { talkLoading } from './scripts/build/talk-files.ts'
import { bundledWorkers } from './scripts/build/workers.ts'

export default defineConfig(({ command }) => ({
  plugins: [
    readingPage(),
    searchData(),
    slideImages(),
    usedFilesOnly(),
    compileDrawings(),
    formerLabels(),
    windowRelay(),
    compileScenarios(),
    pureSimulator(),
    watchScenarioFiles(),
    frontmatterErrors(),
    bundledLicences(),
    unmarkedSettings(),
    prerenderedSite(),
    groupedChunks(),
    talkLoading(),
    bundledWorkers(),
    singleFileBuild(),
    privateCueGuard(),
  ],
  css: { postcss: { plugins: [namedBreakpoints, exactFontRanges, plainClassSelectors] } },
  slidev: {
    markdown: { markdownSetup: markdown => void markdown.use(markImageParagraphs).use(removeImportedComments) },
    components: { globsExclude: excludedComponents(import.meta.dirname) },
    vue: VUE_OPTIONS,
  },
  define: buildConstants(),
  // Vite cannot follow Slidev's imports to these files. A package that it discovers later breaks the open page.
  optimizeDeps: {
    entries: [
      '{components,composables,core,layouts,setup}/**/*.{vue,ts}',
      '*.vue',
      '!**/*.{test,d}.ts',
      '!setup/{preparser,vite-plugins}.ts',
    ],
  },
  // Serves the fonts when `node_modules` is a symlink, as in the copies of the project that tests use.
  server: { fs: { allow: [realpathSync(join(import.meta.dirname, 'node_modules'))] } },
  // Keeps the list of built files out of the output of `npm start`.
  logLevel: command === 'build' ? 'warn' : 'info',
  // `lib` in tsconfig.json rejects the language features that these browsers lack.
  build: {
    target: manifest.browserslist.map(browser => browser.replace(' ', '')),
    rollupOptions: { checks: { pluginTimings: false } },
  },
}))
