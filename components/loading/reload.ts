/** Reloads a page that cannot load its scripts otherwise, unless somebody would lose something by it. */
import { watch } from 'vue'
import type { Router } from 'vue-router'
import { promiseTimeout } from '@vueuse/core'
import { fullscreen } from '../../composables/slidev.ts'
import { useIsPresenting } from '../windows/useIsPresenting.ts'
import { hadOutage, loadProblem } from './recovery.ts'
import { RETRY_DELAY_MS, entryScript, probeSite } from './site.ts'

/** Holds the script from which this tab last reloaded. A cache that serves the old page again must not cause a loop. */
const RELOADED_FROM = 'deck-reloaded-from'

export function reloadWhenHarmless(router: Router): void {
  const isPresenting = useIsPresenting()
  const hasEntries = trackEntries()
  /** Of the page whose script is being waited for. */
  let pendingUrl: string | undefined
  router.beforeEach((to, from) => void (pendingUrl = from.name ? router.resolve(to).href : undefined))
  router.afterEach(() => void (pendingUrl = undefined))
  // A reload would cancel the link that is being followed.
  let isLeaving = false
  window.addEventListener('beforeunload', () => (isLeaving = true))
  window.addEventListener('pageshow', () => (isLeaving = false))

  // A script cannot return to full screen, and a new version may have other slides.
  const canReload = () =>
    loadProblem.value === 'stuck'
      ? !fullscreen.isFullscreen.value
      : loadProblem.value === 'replaced' && !isPresenting.value

  watch(canReload, async isAllowed => {
    if (!isAllowed) return
    // Without a network, a reload would replace the page with an error.
    while ((await probeSite()) === 'unreachable') await promiseTimeout(RETRY_DELAY_MS)
    if (!canReload() || isLeaving || hasEntries() || !claimReload()) return
    if (pendingUrl) history.pushState(null, '', pendingUrl)
    location.reload()
  })
}

/** Returns whether the page holds a visitor's text or file. Other settings are in its address or in storage. */
function trackEntries(): () => boolean {
  let hasDocument = false
  const fields = new Set<HTMLInputElement>()
  function record({ type, target }: Event): void {
    const field = target as HTMLInputElement
    if (type !== 'input' || ['textarea', 'file'].includes(field.type)) hasDocument = true
    else if (['text', 'search'].includes(field.type)) fields.add(field)
  }
  for (const type of ['input', 'paste', 'drop']) window.addEventListener(type, record, { capture: true })
  return () => hasDocument || [...fields].some(field => field.isConnected && field.value !== '')
}

/** Allows one reload per version of the site, and one more after each outage. */
function claimReload(): boolean {
  try {
    const isFirst = sessionStorage.getItem(RELOADED_FROM) !== entryScript()
    sessionStorage.setItem(RELOADED_FROM, entryScript())
    return isFirst || hadOutage.value
  } catch {
    // Storage is blocked. The probe has just replaced the browser's copy of an outdated page, so a loop is unlikely.
    return loadProblem.value === 'replaced' || hadOutage.value
  }
}
