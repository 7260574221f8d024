/**
 * Vite plugins that change Slidev's client code. Each fails the build when the code that it targets has changed or
 * moved, so that an upgrade cannot silently drop one.
 */
import type { SlidevConfig } from '@slidev/types'
import type { Plugin } from 'vite'

/** The version that the patches were written for. */
export const PATCHED_SLIDEV = '53.5.1'

const MARGINS = 'props.route.meta.slide.frontmatter.margins'

const adjacentSlide = (direction: number) => `adjacentSlideNo(currentSlideNo.value, ${direction}, slides.value.length)`

/** @param mode `dev`, `build` or `export` */
export function slidevPatches({ presenter, twoslash }: SlidevConfig, mode: string): Plugin[] {
  const isOn = (setting: unknown) => setting === true || setting === mode
  return [
    // Slidev mounts the adjacent slides at once, and all the others after three seconds; `preload: false` would stop
    // both. A visitor gets the adjacent ones once the first is drawn, and a speaker has components/loading/preload.ts.
    ...replaceEach('mount-near-slides', /@slidev\/client\/internals\/SlidesShow\.vue$/, [
      [/(?=import DragControl)/, `import { showsSnapshot } from '/components/site/prerendered.ts';`],
      ['route.meta.preload !== false', '$& && !showsSnapshot.value'],
      ['routes.forEach(preloadRoute)', mode === 'build' ? '' : 'routes.forEach(route => route.load())'],
    ]),
    // Slidev's loading component delays its own text, and on a phone it holds the slide's place.
    replaceCode('loading-at-once', /\/@slidev\/slides$/, 'delay: 300', 'delay: 0'),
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
    // In print, Slidev gives a global layer the `$nav` of each page, but the `$page` of the first.
    ...replaceEach('printed-page', /@slidev\/client\/internals\/PrintSlideClick\.vue$/, [
      [/(?<=import \{ )(?=injectionSlideElement)/, 'injectionCurrentPage, '],
      [/(?=provideLocal\(injectionSlideElement)/, 'provideLocal(injectionCurrentPage, nav.currentSlideNo);'],
    ]),
    // Slidev always moves to the adjacent slide. The deck passes over those that are skipped.
    ...replaceEach('skip-slides', /@slidev\/client\/composables\/useNav\.ts$/, [
      [/^/, `import { adjacentSlideNo } from '/components/speaker/slide-order.ts';`],
      [/currentSlideNo\.value < slides\.value\.length/g, `${adjacentSlide(1)} !== undefined`],
      [/currentSlideNo\.value > 1/g, `${adjacentSlide(-1)} !== undefined`],
      [/currentSlideNo\.value \+ 1/g, `${adjacentSlide(1)} ?? currentSlideNo.value`],
      [/currentSlideNo\.value - 1(?!])/g, `${adjacentSlide(-1)} ?? currentSlideNo.value`],
    ]),
    // Keys, swipes and buttons all call `next`. In the replay player, it first finishes the click that is playing.
    ...replaceEach('finish-click', /@slidev\/client\/composables\/useNav\.ts$/, [
      [/^/, `import { finishClickInPlayer } from '/components/player/playback/current-run.ts';`],
      [/(?<=async function next\(\) \{)/, 'if (finishClickInPlayer()) return;'],
    ]),
    // Slidev would turn the presenter's window into the audience's. Without `replay=0`, a published page would show the
    // room its speech while it loads.
    ...replaceEach('audience-window', /@slidev\/client\/composables\/useNav\.ts$/, [
      [/^/, `import { openAudienceWindow } from '/components/windows/audience-window.ts';`],
      [/(?<=function exitPresenter\(\) \{[^}]*\.query)/, `, replay: '0'`],
      [/(?<=function exitPresenter\(\) \{\s*)router\?\.push(\([^]*?\}\))/, 'openAudienceWindow(router.resolve$1.href)'],
    ]),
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
    ...(isOn(presenter) ? [...spokenNotes(), noNoteSource()] : []),
    // Slidev's F, for full screen, also answers Ctrl+F, ignores Caps Lock, and leaves the key to the browser too.
    ...replaceEach('plain-f', /@slidev\/client\/logic\/shortcuts\.ts$/, [
      ['if (!ev.repeat)', 'if (!ev.repeat && !ev.ctrlKey && !ev.metaKey && !ev.altKey)'],
      [`'f', () => fullscreen.toggle()`, `['f', 'F'], ev => { ev.preventDefault(); fullscreen.toggle() }`],
    ]),
    // Slidev takes a pinch, or a drag across a zoomed slide, for a swipe.
    ...replaceEach('pinch', /@slidev\/client\/composables\/useSwipeControls\.ts$/, [
      [/^/, `import { usePinch } from '/components/replay/usePinch.ts';`],
      [/(?=const swipeBegin)/, 'const isPinching = usePinch();'],
      ['onSwipeEnd() {', '$& if (isPinching()) return;'],
    ]),
    ...editorPatches().map((patch): Plugin => ({ ...patch, apply: 'serve' })),
    // Slidev has no setting for what its G dialog searches.
    replaceModule('goto-dialog', /\/Goto\.vue$/, '/components/speaker/GotoDialog.vue'),
    inBuild(replaceModule('lazy-drawing', /^drauu$/, '/components/loading/lazy-drawing.ts')),
    ...(isOn(twoslash) ? [] : [inBuild(replaceModule('lazy-pop-ups', /^floating-vue$/, '/components/loading/lazy-pop-ups.ts'))]),
  ]
}

/** Slidev renders notes once, at build time. Their wording depends on the slides that are shown. */
function spokenNotes(): Plugin[] {
  return replaceEach('spoken-notes', /@slidev\/client\/internals\/NoteDisplay\.vue$/, [
    [/(?=import \{ CLICKS_MAX)/, `import { useSpokenNote } from '/components/speaker/shown-slides.ts';`],
    [/(?=const CLASS_FADE)/, 'const spokenHtml = useSpokenNote(() => props.noteHtml);'],
    ['[props.noteHtml,', '[spokenHtml.value,'],
    ['v-html="noteHtml"', 'v-html="spokenHtml"'],
  ])
}

/** Only the development server shows the notes' source. A build would ship a syntax highlighter for it. */
function noNoteSource(): Plugin {
  return inBuild(
    replaceCode('no-note-source', /@slidev\/client\/internals\/NoteDisplay\.vue$/, /await import\(.*shiki'\)/, '{}'),
  )
}

/** Slidev's editors would show the preparser's text, and save it over a file that has changed meanwhile. */
export function editorPatches(): Plugin[] {
  return [
    replaceModule('note-editor', /\/NoteEditable\.vue$/, '/components/editing/NoteEditor.vue'),
    replaceModule('side-editor', /\/useSideEditor$/, '/components/editing/useSideEditor.ts'),
    // When a save ends, Slidev would forget the move made meanwhile, which is still waiting for its own save.
    replaceCode('last-drag', /@slidev\/client\/composables\/useDragElements\.ts$/, 'newPatch = null', ''),
  ]
}

export function replaceCode(name: string, id: RegExp, search: string | RegExp, replacement: string): Plugin {
  return requiredPatch(name, markApplied => ({
    transform: {
      // The development server adds a version to the scripts of `node_modules`.
      filter: { id: new RegExp(id.source.replace(/\$$/, String.raw`(?:\?v=\w+)?$`)) },
      handler(source) {
        const code = source.replace(search, replacement)
        // The development server has no last step at which to miss a patch.
        if (code === source) return this.environment.mode === 'dev' ? this.error(mismatch(name)) : undefined
        markApplied()
        return { code, map: null }
      },
    },
  }))
}

export const inBuild = (patch: Plugin): Plugin => ({ ...patch, apply: 'build' })

function replaceEach(name: string, id: RegExp, replacements: readonly [string | RegExp, string][]): Plugin[] {
  return replacements.map(([search, replacement], i) => replaceCode(`${name}-${i + 1}`, id, search, replacement))
}

/** Gives Slidev's own files one of the deck's modules in place of the one that they import as `source`. */
export function replaceModule(name: string, source: RegExp, replacement: string): Plugin {
  return requiredPatch(name, markApplied => ({
    resolveId: {
      filter: { id: source },
      handler(_, importer = '') {
        if (!importer.includes('/node_modules/@slidev/')) return
        markApplied()
        return this.resolve(replacement, importer)
      },
    },
  }))
}

function requiredPatch(name: string, hooks: (markApplied: () => void) => Partial<Plugin>): Plugin {
  let isApplied = false
  return {
    name: `deck:${name}`,
    enforce: 'pre',
    ...hooks(() => (isApplied = true)),
    renderStart() {
      if (!isApplied) this.error(mismatch(name))
    },
  }
}

const mismatch = (name: string) =>
  `The patch “${name}” no longer matches Slidev's code: update scripts/build/slidev-patches.ts, ` +
  `or return to Slidev ${PATCHED_SLIDEV}.`
