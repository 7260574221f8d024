/** Connects this window's session to Slidev's router, and to the keys and taps of whoever uses it. */
import { computed, watch } from 'vue'
import type { Router } from 'vue-router'
import { until, useEventListener } from '@vueuse/core'
import { hasModifier } from '../../composables/focus.ts'
import { safeStorage } from '../../composables/persisted.ts'
import { slideAlias } from '../../composables/place.ts'
import { deckId, hmrSkipTransition, sharedState, useNav } from '../../composables/slidev.ts'
import { isAudienceDevice } from './device.ts'
import { isApplyingEdit } from './edit-state.ts'
import { guardProjectorWindow } from './projector.ts'
import { openSession, type NavigationIntent, type Session } from './session.ts'

/**
 * Call once the first slide is resolved.
 *
 * @param onEnter see `SessionOptions`
 */
export function connectSession(router: Router, onEnter: (no: number) => void): Session {
  const nav = useNav()
  // The address has the click before the slide has counted its own.
  const position = () => ({ no: nav.currentSlideNo.value, clicks: Number(router.currentRoute.value.query.clicks ?? 0) })
  const positionKey = () => (nav.hasPrimarySlide.value ? `${position().no}/${position().clicks}` : '')

  function navigate(to: NavigationIntent): void {
    if (!nav.hasPrimarySlide.value) return
    if (typeof to === 'string') return void nav[to]()
    if (isApplyingEdit.value)
      return void until(isApplyingEdit)
        .toBe(false)
        .then(() => navigate(to))
    // A tab left from a shorter version of the talk may lack the slide.
    const slide = nav.slides.value.at(to.no - 1)
    const query = { ...router.currentRoute.value.query, clicks: to.clicks || undefined }
    if (!slide) return
    hmrSkipTransition.value = false
    void router.replace({ params: { no: slideAlias(slide) }, query })
  }

  const session = openSession({
    deck: deckId,
    storage: safeStorage,
    isPresenter: () => nav.isPresenter.value,
    isVisible: () => nav.hasPrimarySlide.value && document.visibilityState === 'visible',
    isAudienceDevice,
    position,
    navigate,
    onEnter,
  })
  guardProjectorWindow(session, positionKey)
  // During an edit, the window passes through slides that it never shows.
  const settledKey = computed<string>(previous => (isApplyingEdit.value ? (previous ?? '') : positionKey()))
  watch(settledKey, key => key && session.reportPosition(slideAlias(nav.currentSlideRoute.value)), { flush: 'sync' })
  watch(nav.isPresenter, session.announceRole)

  function touch(event: Event): void {
    // A shortcut that closes a tab, or leaves it, is no use of the talk.
    const isBrowserShortcut = event instanceof KeyboardEvent && hasModifier(event)
    if (nav.hasPrimarySlide.value && !isBrowserShortcut) session.touch()
  }
  // A screen reader clicks without a pointer, and the browser's Back button sends only `popstate`.
  useEventListener(window, ['keydown', 'pointerdown', 'click', 'popstate'], touch, { capture: true })
  useEventListener(window, 'pagehide', session.close)
  // A page restored from the back/forward cache has a closed channel.
  useEventListener(window, 'pageshow', event => {
    if (event.persisted) location.reload()
  })
  // With `mcp: true`, Slidev's server names a slide to show.
  if (import.meta.hot) {
    watch(
      () => sharedState.lastUpdate?.time,
      () => navigate({ no: sharedState.page, clicks: sharedState.clicks }),
    )
  }
  return session
}
