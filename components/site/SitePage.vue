<script setup lang="ts">
/** A page of text that scrolls on screen and prints on A4. The build prerenders it. */
import { h, watchEffect } from 'vue'
import { useEventListener, useMounted } from '@vueuse/core'
import { removePrerenderedPage } from './prerendered-page.ts'
import { slidesTitle } from '../../composables/slidev.ts'
import { PAGE_MARGINS_MM, type SitePage } from '../../core/site-pages.ts'
import SiteLinks from './SiteLinks.vue'
import { usePageTitle } from './usePageTitle.ts'

const { page, isPartial } = defineProps<{
  page: SitePage
  /** The page is still adding its content. */
  isPartial?: boolean
}>()
const isMounted = useMounted()
watchEffect(() => isPartial || removePrerenderedPage())

// A style sheet would keep these rules for the slides too. Pages have no side margins, so that all have the width of a
// `sheet`: Chromium shrinks what is wider than the first page.
const MARGIN_TEXT = 'font: 9pt "Atkinson Hyperlegible Next Variable", sans-serif; color: #3d4454; padding: 0 17mm'
const WITHOUT_HEAD_OR_FOOT = ['top-left', 'bottom-left', 'bottom-right']
  .map(box => `@${box} { content: none }`)
  .join(' ')
/** The booklet's export redefines `running-head`, with the chapter of each page. */
const PAGE_RULES = `
@counter-style running-head { system: cyclic; symbols: "" }
@page {
  size: 210mm 297mm;
  margin: ${PAGE_MARGINS_MM.top}mm 0 ${PAGE_MARGINS_MM.bottom}mm;
  @top-left { content: counter(page, running-head); ${MARGIN_TEXT} }
  @bottom-left { content: ${JSON.stringify(slidesTitle).replaceAll('<', '\\3C ')}; ${MARGIN_TEXT} }
  @bottom-right { content: counter(page); ${MARGIN_TEXT} }
}
@page :first { ${WITHOUT_HEAD_OR_FOOT} }
@page sheet { margin: 0; ${WITHOUT_HEAD_OR_FOOT} }`
/** In the body, it overrides the page size that Slidev adds to the head. */
const PageStyle = () => h('style', { innerHTML: PAGE_RULES })

// Paper is light, even if the deck is dark.
useEventListener('beforeprint', () => {
  const { classList } = document.documentElement
  if (classList.replace('dark', 'light'))
    addEventListener('afterprint', () => classList.replace('light', 'dark'), { once: true })
})

usePageTitle(page)
</script>

<template>
  <div class="site-page" :class="{ interactive: isMounted && !isPartial }" lang="fr">
    <PageStyle />
    <slot name="skip" />
    <!-- The article opens on the same choices, with their durations. -->
    <SiteLinks v-if="page !== 'lire'" :current="page" />
    <slot />
  </div>
</template>

<style src="./page.css"></style>
