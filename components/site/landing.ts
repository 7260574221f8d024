/** Which addresses lead to the front door, the top of the article. `docs/online.md` gives the rule. */
import { onMounted, onScopeDispose, shallowRef } from 'vue'
import type { RouteLocationNormalized, RouteLocationRaw } from 'vue-router'
import { findSlide } from '../../core/aliases.ts'
import { BREAKPOINTS } from '../../core/breakpoints.ts'
import { hrefOf, isPublished } from '../../composables/place.ts'
import { deckId, slides } from '../../composables/slidev.ts'
import { watchForPresenter } from '../windows/messages.ts'

const FRONT_DOOR = '/lire'

/** The address that the visitor asked for, if it leads nowhere. */
export const mistypedPath = shallowRef('')
/** Whether the router has opened the front door in place of another address. */
let isRedirected = false

/** The development server always opens the slides: a phone follows the talk there, and an author deletes slides. */
const needsSlides = (query: object) =>
  import.meta.env.DEV ||
  ['print', 'embedded'].some(key => key in query || new URLSearchParams(location.search).has(key))

/** Where the root leads. `scripts/build/site/head-script.ts` does the same without waiting for the scripts. */
export function landingRoute({ query }: { query: object }): { path: string } {
  const isVisitor = isPublished(location) || matchMedia(BREAKPOINTS.phone).matches
  isRedirected = isVisitor && !needsSlides(query) && !('replay' in query)
  return { path: isRedirected ? FRONT_DOOR : '/1' }
}

/** A navigation guard. Slidev would show its last slide, or a page in English. */
export function redirectMistyped(to: RouteLocationNormalized): RouteLocationRaw | undefined {
  const { name, params, path, query, hash } = to
  if (path.endsWith('/index.html')) return { path: path.replace(/index\.html$/, ''), query, hash }
  const isSlide = slides.value.some(({ no }) => no === Number(params.no)) || findSlide(slides.value, String(params.no))
  const isUnknown = name === 'NotFound' || (name === 'play' && !isSlide)
  if (!isUnknown || needsSlides(query) || query.replay === '0') return
  mistypedPath.value = path
  isRedirected = true
  return FRONT_DOOR
}

/**
 * Turns a window that was sent to the front door into the projector, once a presenter's window is open: speakers type
 * the site's address too. An article opened by its own address stays.
 */
export function useProjectorHandover(): void {
  let stop: (() => void) | undefined
  onMounted(() => {
    const comesFromRoot = document.referrer.split('?')[0] === location.origin + import.meta.env.BASE_URL
    if (isRedirected || comesFromRoot) stop = watchForPresenter(deckId, () => location.replace(hrefOf('/1?replay=0')))
  })
  onScopeDispose(() => stop?.())
}
