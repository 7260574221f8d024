<script setup lang="ts">
/**
 * Link that reopens the simulation on screen in the lab in a new tab. Hidden in the presenter's window, which the
 * audience cannot see.
 */
import { computed } from 'vue'
import { labHref, toSharedRun } from './sharing.ts'
import { useNav } from '../../composables/slidev.ts'
import type { PlaybackController } from '../player/playback/usePlaybackController.ts'

const { controller } = defineProps<{ controller: PlaybackController<unknown> }>()
const { isPresenter } = useNav()
const href = computed(() => labHref(toSharedRun(controller)))
</script>

<template>
  <a v-if="!isPresenter" class="lab-link" :href="href" target="_blank" rel="noopener" @pointerdown.prevent
    ><slot>Ouvrir au labo</slot></a
  >
</template>

<style scoped src="./lab-link.css"></style>
