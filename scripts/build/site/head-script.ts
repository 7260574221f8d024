/** Runs in the browser, from each page's HTML, before anything is loaded or painted. */
import { BREAKPOINTS } from '../../../core/breakpoints.ts'
import { PRERENDERED_PAGE_ID, SPEAKER_HOSTS } from '../../../core/site-pages.ts'
import { READER_DARK_CLASS } from '../../../core/theme/reader-scheme.ts'
import type { PageFacts } from './html.ts'

const { base, path, kind, followsReader } = JSON.parse(document.currentScript!.dataset.facts!) as PageFacts
const isSpeakerHost = SPEAKER_HOSTS.includes(location.hostname)

/** What `components/site/landing.ts` decides too, without waiting for the scripts. */
function leadsToFrontDoor(): boolean {
  const asksForSlides = location.hash !== '' || /[?&](print|embedded|replay)(=|&|$)/.test(location.search)
  return location.pathname === base && !asksForSlides && (!isSpeakerHost || matchMedia(BREAKPOINTS.phone).matches)
}

/**
 * Hosts also answer unknown paths with the root's file, and a projector or an export wants nothing but the slide. The
 * root is the exception on the speakers' machine: its title does not move when the cover is drawn.
 */
function wantsPlaceholder(): boolean {
  if (kind !== 'slide') return true
  const isOwnPath = [base + path, `${base + path}/`, base.slice(0, -1)].includes(location.pathname)
  if (!isOwnPath || /print|embedded|replay=0/.test(location.search)) return false
  return path === '' || !isSpeakerHost || location.search.includes('replay')
}

/**
 * Laying out the whole text would delay its title, so that waits for one frame, unless the page opens further down.
 * Until the reader acts, only the chapters near the viewport are laid out: each font that arrives would redo them all.
 */
function showTitleFirst(): void {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (location.hash || navigation?.type !== 'navigate') return
  const style = document.head.appendChild(document.createElement('style'))
  const setRule = (rule: string) => (style.textContent = `@media screen { .lire.prerendered > ${rule} }`)
  const showNearby = () => setRule('main > section { content-visibility: auto; contain-intrinsic-height: auto 5000px }')
  const show = (): unknown =>
    document.querySelector('.site-page > main') ? setTimeout(showNearby, 50) : requestAnimationFrame(show)
  setRule('main { display: none }')
  requestAnimationFrame(show)
  for (const type of ['click', 'keydown']) addEventListener(type, () => style.remove(), { capture: true, once: true })
}

/**
 * After a reload, the article's scripts return to the saved position (`useReadingPosition.ts`), or else to the anchor.
 * A reader who scrolls before they arrive has chosen another place, so both are dropped.
 */
function keepEarlyScroll(): void {
  function dropPosition(): void {
    if (document.getElementById(PRERENDERED_PAGE_ID) && history.state?.reading !== undefined)
      history.replaceState({ ...history.state, reading: undefined }, '', location.pathname + location.search)
  }
  const awaitScroll = () => addEventListener('scroll', dropPosition, { once: true })
  for (const type of ['pointerdown', 'wheel', 'keydown'])
    addEventListener(type, awaitScroll, { passive: true, once: true })
}

/** `components/loading/` recovers from later failures, but it is part of the entry script. */
function reportLostEntry({ target }: Event): void {
  if (!(target instanceof Element) || !target.matches(`script[type="module"][src^="${base}assets/"]`)) return
  const banner = '<p class="load-status" role="alert">Chargement interrompu\u00A0: rechargez la page.</p>'
  document.body.insertAdjacentHTML('beforeend', banner)
  document.getElementById('prerendered')?.classList.add('interrupted')
}

if (leadsToFrontDoor()) location.replace(`${base}lire/`)
if (!wantsPlaceholder()) document.documentElement.dataset.withoutPlaceholder = ''
else if (followsReader && path !== '' && matchMedia('(prefers-color-scheme: dark)').matches)
  document.documentElement.classList.add('dark', READER_DARK_CLASS)
if (kind === 'text') showTitleFirst()
if (kind === 'text' && history.state?.reading !== undefined) keepEarlyScroll()
addEventListener('error', reportLostEntry, { capture: true })
