<script setup lang="ts">
/** Shown once a visitor has acted on a slide's simulation: what has just happened, and how to return to the talk. */
import type { PlaybackController } from '../../composables/run/usePlaybackController.ts'
import { useLatestEvent } from '../stage/useLatestEvent.ts'

const { controller } = defineProps<{ controller: PlaybackController<unknown> }>()

const latestEvent = useLatestEvent(controller, () => true)
</script>

<template>
  <div class="replay-card">
    <p role="status">Vous avez la main. <b>Reprendre</b> ramène à la conférence.</p>
    <p class="latest-event">{{ latestEvent }}</p>
  </div>
</template>

<style scoped>
.latest-event {
  min-height: 2.8em;
  font-weight: 600;
}
</style>
