<script setup lang="ts">
/**
 * A slide is too small to interact with on a phone, so the first tap on its simulation suggests opening it on the
 * full-screen lab page.
 */
import { ref } from 'vue'
import type { PlaybackController } from '../player/playback/usePlaybackController.ts'
import LabLink from './LabLink.vue'

defineProps<{ controller: PlaybackController<unknown> }>()
const emit = defineEmits<{ stay: [] }>()
const isPromptOpen = ref(false)
</script>

<template>
  <div class="phone-offer" :class="{ offered: isPromptOpen }">
    <button
      v-if="!isPromptOpen"
      type="button"
      class="cover"
      aria-label="Manipuler cette simulation"
      @click="isPromptOpen = true"
    />
    <div v-else class="offer" role="dialog" aria-label="Manipuler cette simulation">
      <p>Au labo, cette simulation tient sur votre écran.</p>
      <LabLink :controller="controller" />
      <button type="button" @click="emit('stay')">Rester ici</button>
    </div>
  </div>
</template>

<style scoped>
/* The slide is scaled to 40 %, so an 80 px target is 32 px on screen. */
.phone-offer {
  position: absolute;
  inset: 0;
  z-index: 8;
}
.cover {
  position: absolute;
  inset: 0;
  width: 100%;
}
.offered {
  display: grid;
  place-items: center;
  background: var(--veil);
}
.offer {
  display: flex;
  flex-wrap: wrap;
  justify-content: center;
  gap: 24px;
  padding: 32px;
  border: 3px solid var(--ink);
  border-radius: 16px;
  background: var(--surface);
}
.offer p {
  flex-basis: 100%;
  font-size: 36px;
  line-height: 1.25;
  text-align: center;
}
.offer button,
.offer :deep(.lab-link) {
  min-height: 84px;
  padding: 0 32px;
  border: 3px solid var(--ink);
  border-radius: 14px;
  background: var(--surface);
  font-size: 36px;
}
.offer :deep(.lab-link) {
  background: var(--ink);
  color: var(--surface);
}
</style>
