/** Which clicks of a slide are printed or previewed. */
import type { Plugin } from 'vite'
import { replaceCode, replaceEach } from './patch.ts'

export const printPatches = (): Plugin[] => [
  // The overview shows a slide's key frame.
  replaceCode(
    'key-frame-overview',
    /@slidev\/client\/internals\/QuickOverview\.vue$/,
    'CLICKS_MAX)',
    'route.meta.slide.frontmatter.keyClick ?? CLICKS_MAX)',
  ),
  // So does a slide that is printed on one page, unless its `export` key asks for the last click.
  ...replaceEach('key-frame-print', /@slidev\/client\/composables\/usePrintClicks\.ts$/, [
    [/^/, `import { keyClickOf } from '/core/paper/slide-content.ts';`],
    [
      /(?<=steps === false\)\s+return )CLICKS_MAX/,
      'route.meta.slide.frontmatter.export?.clicks == null ? keyClickOf(route.meta.slide.frontmatter) : $&',
    ],
  ]),
  // `?print=cases` chooses its own pages.
  ...replaceEach('printed-cases', /@slidev\/client\/internals\/PrintSlide\.vue$/, [
    [
      /(?=const \{ clicks0)/,
      `import PrintedSlide from '/components/slide/print/PrintedSlide.vue'
        const hasCases = new URLSearchParams(location.search).get('print') === 'cases';`,
    ],
    [
      '<template v-if=',
      `<PrintedSlide v-if="hasCases" v-slot="{ clicks, style }" :route="route">
          <PrintSlideClick :style="style" :nav="useFixedNav(route, clicks)" />
        </PrintedSlide>
        <template v-else-if=`,
    ],
  ]),
]
