<script setup lang="ts">
/** Pacing, time tracking and screen reader announcements. Grouped here to be loaded after the first slide. */
import { defineAsyncComponent } from 'vue'
import { useNav } from '../../composables/slidev.ts'
import { isPacingVisible } from '../../composables/speaker/key-actions.ts'
import { trackVisits } from '../../composables/speaker/visits.ts'
import Announcer from './Announcer.vue'

/** The slide on which the window opened is not announced. */
defineProps<{ initialSlideNo: number }>()

const PresenterBar = defineAsyncComponent(() => import('./PresenterBar.vue'))
const PacingOverlay = defineAsyncComponent(() => import('./PacingOverlay.vue'))

const { isPresenter } = useNav()
trackVisits()
</script>

<template>
  <Announcer :initial-slide-no="initialSlideNo" />
  <PresenterBar v-if="isPresenter" />
  <PacingOverlay v-else-if="isPacingVisible" />
</template>
