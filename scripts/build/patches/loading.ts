/** What a window loads, and when. Sizes are those of a library alone, minified and gzipped. */
import type { Plugin } from 'vite'
import { inBuild, replaceCode, replaceEach, replaceModule } from './patch.ts'

/** @param mode `dev`, `build` or `export` */
export const loadingPatches = (mode: string): Plugin[] => [
  // Slidev mounts the adjacent slides at once, and all the others after three seconds; `preload: false` would stop
  // both. A visitor gets the adjacent ones once the first is drawn, and a speaker has components/loading/preload.ts.
  ...replaceEach('mount-near-slides', /@slidev\/client\/internals\/SlidesShow\.vue$/, [
    [/(?=import DragControl)/, `import { showsSnapshot } from '/components/site/prerendered.ts';`],
    ['route.meta.preload !== false', '$& && !showsSnapshot.value'],
    ['routes.forEach(preloadRoute)', mode === 'build' ? '' : 'routes.forEach(route => route.load())'],
  ]),
  // Slidev's loading component delays its own text, and on a phone it holds the slide's place.
  replaceCode('loading-at-once', /\/@slidev\/slides$/, 'delay: 300', 'delay: 0'),
  // The dialog shows this logo at 20 px, and the PNG adds 94 kB to the package and to the single file.
  replaceCode('vector-logo', /@slidev\/client\/internals\/InfoDialog\.vue$/, 'assets/logo.png', 'assets/logo.svg'),
  ...markOnDemand().map(inBuild),
  ...keepStylesAtStart(),
]

/** As it starts, Slidev has the browser restyle a prerendered page three times, which holds up a phone. */
const keepStylesAtStart = (): Plugin[] => [
  // It adds then removes a rule against transitions, even if the colour scheme is already the right one.
  ...replaceEach('same-scheme', /@slidev\/client\/logic\/dark\.ts$/, [
    [/^/, `import { keepsScheme } from '/components/site/reader-scheme.ts';`],
    [/(?=const style = )/, 'if (keepsScheme(v)) return;'],
  ]),
  // It sets `--vh` for browsers without `dvh`, which the deck does not support.
  replaceCode('no-vh', /@slidev\/client\/setup\/main\.ts$/, /setMaxHeight\(\)\s+window\.addEventListener.*/, ''),
]

/** Slidev starts its drawing library in every window. This spares a visitor 6 kB. */
export const lazyDrawing = (): Plugin =>
  inBuild(replaceModule('lazy-drawing', /^drauu$/, '/components/loading/lazy-drawing.ts'))

/** For a deck without Twoslash. This spares a visitor 13 kB. */
export const lazyPopUps = (): Plugin =>
  inBuild(replaceModule('lazy-pop-ups', /^floating-vue$/, '/components/loading/lazy-pop-ups.ts'))

/** Slidev installs `v-mark` in every window, with a library of 10 kB. The slides that use it install it instead. */
function markOnDemand(): Plugin[] {
  const lookUp = /\b_?resolveDirective\(["']mark["']\)/
  const imports = `import { getCurrentInstance as markOwner } from 'vue'
    import { createVMarkDirective } from '@slidev/client/modules/v-mark.ts'`
  const install = 'createVMarkDirective().install(markOwner().appContext.app)'
  return [
    ...replaceEach('no-v-mark', /@slidev\/client\/setup\/main\.ts$/, [
      [`import { createVMarkDirective } from '../modules/v-mark'`, ''],
      ['app.use(createVMarkDirective())', ''],
    ]),
    {
      name: 'deck:v-mark',
      enforce: 'post',
      transform: {
        filter: { code: lookUp },
        handler: source => ({
          code: `${imports}\n${source.replace(new RegExp(lookUp, 'g'), `($& ?? (${install}, $&))`)}`,
          map: null,
        }),
      },
    },
  ]
}
