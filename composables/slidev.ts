/** The only module that imports Slidev's client, so a Slidev upgrade is reviewed in one place. */
import { computed, provide, shallowRef, type ComputedRef } from 'vue'
import { useDocumentVisibility, whenever } from '@vueuse/core'
import { slidesTitle, useIsSlideActive, useNav, useSlideContext, type SlideRoute } from '@slidev/client'
import { createFixedClicks } from '@slidev/client/composables/useClicks.ts'
import { injectionClicksContext, injectionFrontmatter, injectionRenderContext } from '@slidev/client/constants.ts'
import { slides } from '@slidev/client/logic/slides.ts'
import { magicKeys } from '@slidev/client/state/storage.ts'
import type { Frontmatter } from '../core/frontmatter.ts'

export {
  addSyncMethod,
  configs,
  disableBuiltinSync,
  pathPrefix,
  resolveAssetUrl,
  sharedState,
  slidesTitle,
  useNav,
  useSlideContext,
} from '@slidev/client'
/**
 * For a layer or a layout. Slidev gives `$page`, `$slidev` and the like to a template only if its file does not call
 * this function by its own name, and the markup that a speaker adds may need them.
 */
export { useSlideContext as useLayerContext }
export type { SharedState, SlideRoute } from '@slidev/client'
export { createFixedClicks }
export { useDrawings } from '@slidev/client/composables/useDrawings.ts'
export { useDynamicSlideInfo } from '@slidev/client/composables/useSlideInfo.ts'
/** The slides' routes, available before the router has started. */
export { slides }
export { closeContextMenu } from '@slidev/client/logic/contextMenu.ts'
/** Slidev's record of the focused element. Its shortcuts are disabled while that is a button, link or input. */
export { activeElement } from '@slidev/client/state/storage.ts'
/** Slidev sets it after each transition, so that an edit does not play one. Only its own navigation clears it. */
export { hmrSkipTransition } from '@slidev/client/state/storage.ts'
export { fullscreen, showEditor, showGotoDialog, showOverview, syncDirections } from '@slidev/client/state/storage.ts'

/** Identifies the deck within its origin. Prefixes channel names and storage keys. */
export const deckId = `${slidesTitle} ${import.meta.env.BASE_URL}`

/** What the first slide does not need is loaded this long after the page. */
export const PRELOAD_DELAY_MS = 3000

export function plainKey(key: string, applies = () => true): ComputedRef<boolean> {
  return computed(
    () => magicKeys[key].value && !magicKeys.ctrl.value && !magicKeys.meta.value && !magicKeys.alt.value && applies(),
  )
}

/**
 * Whether the slide may animate: it is the active main slide of the audience's or presenter's window, in a visible tab.
 * False for previews, the overview, print and slides preloaded in the background.
 *
 * Print mode comes from `useNav` because a printed slide's own navigation context does not report it.
 */
export function useLive(): ComputedRef<boolean> {
  const { $renderContext } = useSlideContext()
  const { isPrintMode } = useNav()
  const active = useIsSlideActive()
  const visibility = useDocumentVisibility()
  return computed(
    () =>
      !isPrintMode.value &&
      ['slide', 'presenter'].includes($renderContext.value) &&
      active.value &&
      visibility.value === 'visible',
  )
}

/** Whether the slide is active, printed or previewed, rather than just preloaded. */
export function useIsDisplayed(): ComputedRef<boolean> {
  const { $renderContext } = useSlideContext()
  const { isPrintMode } = useNav()
  const active = useIsSlideActive()
  return computed(() => isPrintMode.value || active.value || !['slide', 'presenter'].includes($renderContext.value))
}

/** Lets components that are drawn outside a slide read its frontmatter. */
export const provideFrontmatter = (frontmatter: Frontmatter): void => provide(injectionFrontmatter, frontmatter)

/**
 * Lets a component draw the slide that it is in once more, as a preview of one click.
 *
 * @returns the slide's route
 */
export function provideStillClick(click: number): SlideRoute {
  const route = useSlideContext().$route!
  provide(injectionClicksContext, shallowRef(createFixedClicks(route, click)))
  provide(injectionRenderContext, shallowRef('overview'))
  return route
}

/** Calls back once the first slide is resolved. Before that, Slidev does not know the window's role. */
export function whenRouted(callback: () => void): void {
  whenever(useNav().hasPrimarySlide, callback, { immediate: true, once: true })
}

/** Loads Slidev's print page. Used only by the PDF export. */
export function loadPrint() {
  // The speakers' script and the link previews also need what a slide's `export` key leaves out.
  if (new URLSearchParams(location.search).has('every-slide'))
    for (const { meta } of slides.value) Reflect.deleteProperty(meta.slide.frontmatter, 'export')
  return import('@slidev/client/pages/print.vue')
}

/** Loads Slidev's component for rendering a single slide. Used only by the reading pages. */
export const loadSlide = () => import('@slidev/client/internals/SlideWrapper.vue')

/** Loads Slidev's component for a rendered note. Used only by the development server's editor. */
export const loadNoteDisplay = () => import('@slidev/client/internals/NoteDisplay.vue')
