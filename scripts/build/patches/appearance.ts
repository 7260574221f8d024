/** The frame and the colours of a slide. */
import type { Plugin } from 'vite'
import { replaceCode, replaceEach } from './patch.ts'

const MARGINS = 'props.route.meta.slide.frontmatter.margins'

export const appearancePatches = (): Plugin[] => [
  // Slidev has no margins. `v-drag` must know that they shrink the slide.
  ...replaceEach('margins', /@slidev\/client\/internals\/SlideWrapper\.vue$/, [
    [/(?=import \{ getSlideClass)/, `import { fitOf, marginVariables } from '/core/theme/margins.ts';`],
    ['(injectionSlideZoom, zoom)', `(injectionSlideZoom, computed(() => zoom.value * fitOf(${MARGINS})))`],
    [/(?='user-select':)/, `...marginVariables(${MARGINS}),`],
  ]),
  // For `SLIDE_CONTENT_SELECTOR`. Without `loading-at-once`, it would match the footer while a slide loads.
  replaceCode(
    'slide-start',
    /@slidev\/client\/internals\/SlideWrapper\.vue$/,
    '<SlideBottom />',
    '$&<div class="slide-start" hidden />',
  ),
  // Slidev has one colour scheme for every window. Readers get their own.
  ...replaceEach('reader-scheme', /@slidev\/client\/logic\/dark\.ts$/, [
    [/^/, `import { isDarkForReader } from '/components/site/reader-scheme.ts';`],
    [/(?<=return )(?=configs\.colorSchema === ['"]dark['"])/, 'isDarkForReader.value || '],
  ]),
  // The deck's code is larger than Slidev's, so it shrinks if it must.
  fitListings('CodeBlockWrapper', 'el'),
  fitListings('ShikiMagicMove', 'container, steps'),
]

/** A talk may not use the component, so `patch.test.ts` checks that this still applies, and the build does not. */
function fitListings(component: string, args: string): Plugin {
  const id = new RegExp(String.raw`@slidev/client/builtin/${component}\.vue$`)
  const call = `import { useFitListings } from '/components/slide/fit-listings.ts'; useFitListings(${args});`
  return { ...replaceCode(`fit-${component}`, id, /(?=onUnmounted\()/, call), renderStart: undefined }
}
