/**
 * Under the development server, keeps a window's place while the list of slides is edited. When the slide on screen
 * goes, Slidev would show the last slide of the deck, or the first.
 */
import type { UpdatePayload } from 'vite/types/hmrPayload.js'
import { nextTick, watch } from 'vue'
import type { RouteLocationNormalized, RouteLocationRaw, Router } from 'vue-router'
import { useSessionStorage } from '@vueuse/core'
import { findSlide } from '../../core/aliases.ts'
import { slideAlias } from '../../composables/place.ts'
import { deckId, slides } from '../../composables/slidev.ts'
import { isApplyingEdit } from './edit-state.ts'
import { hasRenumbered, neighbourNo, type Aliases } from './neighbour.ts'

const LIST_OR_HEADER = /@slidev\/slides$|frontmatter$/

/** Slidev ends each edit with such an update. */
const replacesListOrHeader = ({ updates }: UpdatePayload) => updates.some(({ path }) => LIST_OR_HEADER.test(path))

/** Call before the first route. Import it only from the app's setup: a second copy would drop the listeners. */
export function keepPlaceWhileEditing(router: Router): void {
  const currentAliases = (): Aliases => slides.value.map(({ meta }) => meta.slide.frontmatter.routeAlias ?? null)
  // Stored, since some edits reload the page.
  const formerAliases = useSessionStorage<Aliases>(`${deckId} · aliases`, [])

  /** Undefined unless the route's slide has gone. */
  function replacementOf({ name, params, query }: RouteLocationNormalized): RouteLocationRaw | undefined {
    const alias = String(params.no)
    const no = neighbourNo(alias, formerAliases.value, currentAliases())
    if (no === undefined || findSlide(slides.value, alias)) return undefined
    return { name, params: { no: slideAlias(slides.value[no - 1]) }, query: { ...query, clicks: undefined } }
  }

  /** Vite replaces the list and the headers at different times. In between, a slide may only seem to have gone. */
  let isListPartial = false
  router.beforeEach((to, from) => {
    if (!isListPartial) return replacementOf(to)
    const isLeavingMissingSlide = replacementOf(from) !== undefined
    return !isLeavingMissingSlide
  })
  void router.isReady().then(() => (formerAliases.value = currentAliases()))

  function startEdit(): void {
    isListPartial = true
    isApplyingEdit.value = true
  }
  // The new list may come before the update that names it: a slide that loads meanwhile imports it.
  watch(() => currentAliases().join(), startEdit, { flush: 'sync' })
  import.meta.hot?.on('vite:beforeUpdate', payload => {
    if (replacesListOrHeader(payload)) startEdit()
  })
  import.meta.hot?.on('vite:afterUpdate', async payload => {
    if (!replacesListOrHeader(payload)) return
    // Slidev asks for its last slide in this tick, which would cancel the navigation below.
    await nextTick()
    isListPartial = false
    const replacement = replacementOf(router.currentRoute.value)
    const isRenumbered = hasRenumbered(formerAliases.value, currentAliases())
    if (replacement) await router.replace(replacement)
    formerAliases.value = currentAliases()
    isApplyingEdit.value = false
    // Slidev would leave the neighbour with the click count of the slide that had its number.
    if (replacement && isRenumbered) location.reload()
  })
}
