/** This deck's plugins and build options, which Slidev merges into its own Vite configuration. */
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig, type PluginOption } from 'vite'
import manifest from '../../package.json' with { type: 'json' }
import { titleAlerts } from './alert-titles.ts'
import { namedBreakpoints } from './breakpoints.ts'
import { groupedChunks } from './chunks.ts'
import { plainClassSelectors } from './class-selectors.ts'
import { removeImportedComments } from '../deck/comments.ts'
import { excludedComponents } from './component-search.ts'
import { ROOT } from '../deck/deck.ts'
import { unmarkedSettings } from './downloads.ts'
import { compileDrawings } from '../deck/drawings/plugin.ts'
import { exactFontRanges } from './font-ranges.ts'
import { frontmatterErrors } from './frontmatter.ts'
import { sharedGlobFiles } from './glob-files.ts'
import { markImageParagraphs } from './images/paragraphs.ts'
import { slideImages } from './images/plugin.ts'
import { bundledLicences } from './licences.ts'
import { markFileLinks } from './markdown-links.ts'
import { readingPage } from './reading/plugin.ts'
import { windowRelay } from './relay.ts'
import { searchData } from './search.ts'
import { buildConstants } from '../deck/modules/constants.ts'
import { prerenderedSite } from './site/plugin.ts'
import { VUE_OPTIONS } from './site/renderer.ts'
import { singleFileBuild } from './single-file.ts'
import { emptyReport } from './privacy/build-report.ts'
import { privateCueGuard } from './privacy/plugin.ts'
import { publishedFiles } from './privacy/selection/plugin.ts'
import { pureSimulator } from './pure-simulator.ts'
import { earlyComparison } from '../deck/scenarios/comparison.ts'
import { watchScenarioFiles } from './scenarios/watch.ts'
import { talkLoading } from './talk-files.ts'
import { bundledWorkers } from './workers.ts'
import { siteReplacement } from './write-site.ts'

const LIGHTER_MODULES = [
  // Slidev asks for Vue with its template compiler, 22 kB, although the build compiles every template.
  { find: /^vue$/, replacement: fileURLToPath(import.meta.resolve('vue/dist/vue.runtime.esm-bundler.js')) },
  // Slidev's client takes one small function from a module that also imports a YAML parser, 11 kB.
  { find: '@slidev/parser/core', replacement: '@slidev/parser/utils' },
]

function createPlugins(): PluginOption[] {
  const report = emptyReport()
  return [
    siteReplacement(),
    sharedGlobFiles(),
    readingPage(),
    searchData(),
    slideImages(),
    publishedFiles(ROOT, report),
    compileDrawings(),
    windowRelay(),
    earlyComparison(ROOT),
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
    privateCueGuard(ROOT, report),
  ]
}

export default defineConfig(({ command }) => ({
  plugins: createPlugins(),
  css: { postcss: { plugins: [namedBreakpoints, exactFontRanges, plainClassSelectors] } },
  slidev: {
    markdown: {
      markdownSetup: markdown =>
        void markdown.use(markImageParagraphs).use(markFileLinks).use(titleAlerts).use(removeImportedComments),
    },
    components: { globsExclude: excludedComponents(ROOT) },
    vue: VUE_OPTIONS,
  },
  define: buildConstants(),
  resolve: { alias: command === 'build' ? LIGHTER_MODULES : [] },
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
  server: { fs: { allow: [realpathSync(join(ROOT, 'node_modules'))] } },
  // Keeps the list of built files out of the output of `npm start`.
  logLevel: command === 'build' ? 'warn' : 'info',
  // `lib` in tsconfig.json rejects the language features that these browsers lack.
  build: {
    target: manifest.browserslist.map(browser => browser.replace(' ', '')),
    // A small font would go into the style sheet, which every page waits for, although few use its glyphs.
    assetsInlineLimit: file => (file.endsWith('.woff2') ? false : undefined),
    rollupOptions: { checks: { pluginTimings: false } },
  },
}))
