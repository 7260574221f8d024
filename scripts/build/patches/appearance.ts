/** The frame and the colours of a slide. */
import type { Plugin } from 'vite'
import { ifUsed, replaceCode, replaceEach } from './patch.ts'

const FRONTMATTER = 'props.route.meta.slide.frontmatter'

export const appearancePatches = (): Plugin[] => [
  // Slidev has no margins, and lets a tall slide overflow. `v-drag` must know how much the slide shrinks.
  ...replaceEach('slide-scale', /@slidev\/client\/internals\/SlideWrapper\.vue$/, [
    [
      /(?=import \{ getSlideClass)/,
      `import { useSlideScale } from '/components/slide/fit/useSlideScale.ts';
        import { marginVariables } from '/core/theme/margins.ts';`,
    ],
    ['(injectionSlideZoom, zoom)', `(injectionSlideZoom, useSlideScale(() => ${FRONTMATTER}))`],
    [/(?='user-select':)/, `...marginVariables(${FRONTMATTER}.margins),`],
  ]),
  // A mark would stay where its text was before the slide shrank.
  ...replaceEach('mark-follows-fit', /@slidev\/client\/modules\/v-mark\.ts$/, [
    [/^/, `import { followFit } from '/components/slide/fit/marks.ts';`],
    [/const annotation = annotate\(.*/, '$&;followFit(el, annotation);'],
  ]).map(ifUsed),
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
]
