<script setup lang="ts">
/** A page of text that scrolls on screen and prints on A4. The build prerenders it. */
import { h, onMounted } from 'vue'
import { useEventListener, useMounted, useMutationObserver } from '@vueuse/core'
import { slidesTitle } from '../../composables/slidev.ts'
import { pageTitle, type SitePage } from './pages.ts'
import SiteLinks from './SiteLinks.vue'

const { page } = defineProps<{
  page: SitePage
  /** The page is still adding its content. */
  isPartial?: boolean
}>()
const isMounted = useMounted()

// A style sheet would keep these rules for the slides too. Pages have no side margins, so that all have the width of a
// `sheet`: Chromium shrinks what is wider than the first page.
const FOOTER = 'font: 9pt "Atkinson Hyperlegible Next Variable", sans-serif; color: #3d4454; padding: 0 20mm'
const PAGE_RULES = `
@page {
  size: 210mm 297mm;
  margin: 15mm 0 17mm;
  @bottom-left { content: ${JSON.stringify(slidesTitle).replaceAll('<', '\\3C ')}; ${FOOTER} }
  @bottom-right { content: counter(page); ${FOOTER} }
}
@page sheet { margin: 0; @bottom-left { content: none } @bottom-right { content: none } }`
/** In the body, it overrides the page size that Slidev adds to the head. */
const PageStyle = () => h('style', { innerHTML: PAGE_RULES })

// Paper is light, even if the deck is dark.
useEventListener('beforeprint', () => {
  const { classList } = document.documentElement
  if (classList.replace('dark', 'light'))
    addEventListener('afterprint', () => classList.replace('light', 'dark'), { once: true })
})

// Slidev sets the deck's own title once it has started, which may be after this page is mounted.
// A document's title has its spaces collapsed.
const title = pageTitle(page, slidesTitle)
  .replaceAll(/[ \t\n]+/g, ' ')
  .trim()
const setTitle = () => document.title === title || (document.title = title)
onMounted(setTitle)
useMutationObserver(() => globalThis.document?.querySelector('title'), setTitle, { childList: true })
</script>

<template>
  <div class="site-page" :class="{ interactive: isMounted && !isPartial }" lang="fr">
    <PageStyle />
    <slot name="skip" />
    <SiteLinks :current="page" />
    <slot />
  </div>
</template>

<style src="./page.css"></style>
