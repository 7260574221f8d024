<script setup lang="ts">
/** `/labo`. Its fragment chooses what it shows: an architecture, which is the default, the stories, or one run. */
import { computed, defineAsyncComponent, nextTick, ref, useTemplateRef, watchEffect } from 'vue'
import { useEventListener, useMediaQuery } from '@vueuse/core'
import { hrefOf } from '../../composables/place.ts'
import { slidesTitle } from '../../composables/slidev.ts'
import { BREAKPOINTS } from '../../core/breakpoints.ts'
import { ARCHITECTURE_LINK_PREFIX } from '../../sim/ui/architecture.ts'
import { removePlaceholderWhen } from '../site/prerendered.ts'
import SiteLinks from '../site/SiteLinks.vue'
import { fragmentOf, STORIES_FRAGMENT } from './fragment.ts'
import LabLinks from './LabLinks.vue'
import './lab.css'

const ArchitectureLab = defineAsyncComponent(() => import('./architecture/ArchitectureLab.vue'))
const Lab = defineAsyncComponent(() => import('./Lab.vue'))
const LabGallery = defineAsyncComponent(() => import('./LabGallery.vue'))

const fragment = ref(fragmentOf(location.href))
/** Counts the links followed and the uses of Back, which may lead to a fragment that the page has since left. */
const visit = ref(0)
const showsStories = computed(() => fragment.value === STORIES_FRAGMENT)
const title = computed(() => {
  if (showsStories.value) return 'Histoires'
  return fragment.value === '' || fragment.value.startsWith(ARCHITECTURE_LINK_PREFIX) ? 'Tester mon architecture' : ''
})
const isMedium = useMediaQuery(BREAKPOINTS.medium)
const heading = useTemplateRef('heading')

removePlaceholderWhen(() => {
  const content = title.value && !showsStories.value ? '.drawing > :not([role=status])' : 'main'
  return document.querySelector(`#app ${content}`) !== null
})
watchEffect(() => {
  if (title.value) document.title = `${title.value} · Labo · ${slidesTitle}`
})
useEventListener(window, 'hashchange', async () => {
  const previousTitle = title.value
  fragment.value = fragmentOf(location.href)
  visit.value++
  await nextTick()
  // Undoing a change must not scroll away from it.
  if (title.value !== previousTitle) heading.value?.focus()
})
</script>

<template>
  <div v-if="title" class="lab lab-page" lang="fr">
    <SiteLinks current="labo" />
    <header :class="{ 'in-menu': !showsStories }">
      <h1 ref="heading" tabindex="-1">{{ title }}</h1>
    </header>
    <!-- On a phone the links come last, so that the picture and the outcomes fit on the first screen. -->
    <template v-for="part in isMedium ? ['content', 'links'] : ['links', 'content']" :key="part">
      <LabLinks v-if="part === 'links'" :current="showsStories ? STORIES_FRAGMENT : ''">
        <a :href="hrefOf('/chez-vous')">Avec mon vrai cluster</a>
      </LabLinks>
      <LabGallery v-else-if="showsStories" />
      <ArchitectureLab v-else :visit="visit" :opened-fragment="fragment" />
    </template>
  </div>
  <Lab v-else />
</template>

<style scoped>
.lab.lab-page {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr) auto;
  gap: 6px 24px;
  padding-bottom: 8px;
}
.lab.lab-page h1 {
  outline: none;
}
.lab-page > .site-links {
  grid-area: 1 / -2;
}
.lab-page > main,
.lab-page > main + .lab-links {
  grid-column: 1 / -1;
}
@media (--medium) {
  .lab.lab-page {
    grid-template-columns: minmax(0, 1fr) auto;
    padding: 4px 10px 8px;
  }
  .lab.lab-page h1 {
    font-size: 21px;
  }
}
@media (--phone-width) {
  .lab.lab-page {
    grid-template-columns: minmax(0, 1fr);
  }
  /* The menu, just above, already names the page. */
  .in-menu {
    position: absolute;
    clip-path: inset(50%);
  }
}
</style>
