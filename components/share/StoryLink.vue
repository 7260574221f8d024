<script setup lang="ts">
/**
 * Link that opens a scripted simulation on the lab page, at its start or at a cue and its time `at` (µs).
 * Hidden in the presenter's window, where the lab would cover the notes. In print it uses the public URL, and has no
 * target without one.
 */
import { computed } from 'vue'
import { hrefOf, LAB_PATH, publicHref } from '../../composables/place.ts'
import { useNav } from '../../composables/slidev.ts'
import { scenarioFragment } from '../player/playback/story.ts'

const { scenario, at = 0, cue = 0 } = defineProps<{ scenario: string; at?: number; cue?: number }>()
const { isPresenter, isPrintMode } = useNav()
const fragment = computed(() => (isPresenter.value ? null : scenarioFragment(scenario, at, cue)))
const labUrl = computed(() => (isPrintMode.value ? publicHref : hrefOf)(`${LAB_PATH}#${fragment.value}`) || undefined)
</script>

<template>
  <a v-if="fragment" class="lab-link story-link" :href="labUrl" target="_blank" rel="noopener" @pointerdown.prevent
    ><slot>Rejouer au labo</slot></a
  >
</template>

<style scoped src="./lab-link.css"></style>
