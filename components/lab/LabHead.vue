<script setup lang="ts">
/**
 * Title and navigation of the simulator's sandbox page. On mobile it is one line, with a back link and shortcuts to the
 * sections below.
 */
import { useTemplateRef } from 'vue'
import { CHALLENGES_FRAGMENT, hrefOf, hrefOfLab } from '../../composables/place.ts'
import SiteLinks from '../site/SiteLinks.vue'

const { isCustomCluster } = defineProps<{
  title: string
  isCustomCluster: boolean
  isChallenge: boolean
  mobile: boolean
}>()
const heading = useTemplateRef('heading')
defineExpose({ heading })

/** Scrolls from script, because a URL anchor would be parsed as a run link. */
const scrollToSection = (selector: string) => document.querySelector(selector)?.scrollIntoView()
</script>

<template>
  <header :class="{ short: isCustomCluster }">
    <a
      v-if="mobile"
      class="back"
      :href="isCustomCluster ? hrefOf('/lire') : hrefOfLab()"
      :aria-label="isCustomCluster ? 'Lire la présentation' : 'Toutes les histoires'"
    >
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M15 4 7 12l8 8" /></svg>
    </a>
    <h1 :class="{ 'visually-hidden': mobile && !isCustomCluster }">Labo</h1>
    <h2 ref="heading" tabindex="-1" :class="{ 'visually-hidden': mobile && isCustomCluster }">{{ title }}</h2>
    <nav v-if="!mobile" aria-label="Dans le labo">
      <a :href="hrefOfLab(CHALLENGES_FRAGMENT)">Défis</a>
      <a v-if="!isCustomCluster" :href="hrefOfLab()">Toutes les histoires</a>
    </nav>
    <nav v-else-if="!isChallenge" aria-label="Raccourcis">
      <a :href="hrefOfLab(CHALLENGES_FRAGMENT)">Défis</a>
      <template v-if="isCustomCluster">
        <button type="button" @click="scrollToSection('.lab .custom-cluster')">Régler</button>
        <button type="button" @click="scrollToSection('.lab .gallery')">Histoires</button>
      </template>
    </nav>
    <SiteLinks v-if="!mobile" current="labo" />
  </header>
</template>
