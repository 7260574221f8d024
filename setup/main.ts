/**
 * Applies `themeConfig` and the reader's dark mode, and sets router hooks. They follow former aliases, catch mistyped
 * addresses and drop a `clicks` that is no number.
 */
import { defineAppSetup } from '@slidev/types'
import { promiseTimeout } from '@vueuse/core'
import { findSlide } from '../core/aliases.ts'
import { SITE_PAGES } from '../core/site-pages.ts'
import { canFollowReader } from '../core/theme/reader-scheme.ts'
import { addBaseToAddresses } from '../composables/base-addresses.ts'
import { slideAlias } from '../composables/place.ts'
import { redirectMistyped } from '../components/site/landing.ts'
import { followReaderScheme, isRead } from '../components/site/reader-scheme.ts'
import { findPrerenderedPage, removePrerenderedPage } from '../components/site/prerendered-page.ts'
import { setRouter } from '../composables/router.ts'
import { showLoadProblems } from '../components/loading/messages.ts'
import { installLoadRecovery } from '../components/loading/recovery.ts'
import { reloadWhenHarmless } from '../components/loading/reload.ts'
import { keepPlaceWhileEditing } from '../components/windows/edited-slides.ts'
import { siteNames } from '../composables/site-names.ts'
import { configs, slides } from '../composables/slidev.ts'
import { themeList, themeMap } from '../composables/theme-config.ts'
import { handleWakeLockRefusal } from '../composables/wake-lock.ts'
import { warnWhileDisconnected } from './remote.ts'

export default defineAppSetup(async ({ router }) => {
  if (import.meta.env.BASE_URL !== '/') addBaseToAddresses(import.meta.env.BASE_URL)
  handleWakeLockRefusal()
  installLoadRecovery()
  showLoadProblems(router)
  reloadWhenHarmless(router)
  setRouter(router)
  if (import.meta.hot) keepPlaceWhileEditing(router)
  router.beforeEach(({ name, params, path, query, hash }) => {
    // Builds with hash routing, such as the single file, also link to the published deck as “#/path”.
    if (hash.startsWith('#/')) return hash.slice(1)
    const { clicks, ...rest } = query
    const slide = findSlide(slides.value, String(params.no))
    // The click belonged to the slide that was merged.
    if (slide && slideAlias(slide) !== params.no) return { name, params: { no: slideAlias(slide) }, query: rest, hash }
    if (clicks !== undefined && !/^\d+$/.test(String(clicks))) return { path, query: rest, hash, replace: true }
  })
  router.beforeEach(redirectMistyped)
  const deckSlides = slides.value.map(({ meta }) => meta.slide)
  if (canFollowReader(configs.colorSchema, deckSlides)) followReaderScheme()
  const sites = themeMap('sites')
  // Lets a page style <html> and <body>; Firefox 115 has no parent selector.
  router.afterEach(() => {
    const page = String(router.currentRoute.value.name)
    if (page !== document.documentElement.dataset.page) removePrerenderedPage()
    // Unlike a slide or the lab, the audit is drawn as soon as its route has loaded.
    if (page === 'chez-vous') document.getElementById('prerendered')?.remove()
    document.documentElement.dataset.page = page
    // For a slide, it depends on whether the player is shown.
    if (page !== 'play') isRead.value = page in SITE_PAGES
    // That page shows a visitor's own cluster, whose zone A is not the speakers'.
    siteNames.value = router.currentRoute.value.name === 'chez-vous' ? {} : sites
  })
  if (import.meta.hot) void warnWhileDisconnected()
  // Slidev throws on a key left without a value.
  for (const [key, value] of Object.entries(configs.themeConfig ?? {})) configs.themeConfig![key] = value ?? ''
  if (themeList('font').length > 0 || Object.values(themeMap('colors')).some(Boolean))
    await (await import('./theme.ts')).applyTheme()
  const hasLabels = slides.value.some(({ meta }) => meta.slide.frontmatter.labels)
  if (import.meta.env.DEV || configs.themeConfig?.application || hasLabels)
    (await import('./wording.ts')).applyWording(router)
  if (!findPrerenderedPage()) return
  // Until the page's own code has arrived, Slidev would give the tab the deck's title.
  await router.isReady()
  // Running that code and mounting it each get a task, since the page is being read meanwhile.
  await promiseTimeout(0)
})
