<script setup lang="ts">
/** The « Nouvelle séance » button: after a confirmation, clears what a rehearsal left in all windows. */
import { nextTick, ref, useTemplateRef } from 'vue'
import { clearFigureOverrides } from '../player/playback/overrides.ts'
import { useSession } from '../windows/session.ts'
import { useDrawings } from '../../composables/slidev.ts'
import { useBlackScreen } from '../windows/key-actions.ts'
import { clearJumps } from './useJump.ts'

const emit = defineEmits<{ begin: [] }>()

const session = useSession()
const { drawingEnabled, drawingState } = useDrawings()
const isConfirming = ref(false)
const isCleared = ref(false)
const row = useTemplateRef('row')

function toggleConfirmation(): void {
  isConfirming.value = !isConfirming.value
  isCleared.value = false
  // The confirmation is at the bottom of a panel that may be taller than the window.
  void nextTick(() => row.value?.scrollIntoView({ block: 'nearest' }))
}

function clearAll(): void {
  isConfirming.value = false
  isCleared.value = true
  session.value?.reset()
  useBlackScreen().set(false)
  clearFigureOverrides()
  clearJumps()
  for (const no of Object.keys(drawingState)) drawingState[Number(no)] = ''
  drawingEnabled.value = false
  emit('begin')
}
</script>

<template>
  <p ref="row" class="buttons">
    <button type="button" class="button" :aria-expanded="isConfirming" @pointerdown.prevent @click="toggleConfirmation">
      Nouvelle séance…
    </button>
    <template v-if="isConfirming">
      <span>Effacer les gestes faits sur les scènes, les dessins et le chronomètre ?</span>
      <button type="button" class="button" @pointerdown.prevent @click="clearAll">Effacer</button>
      <button type="button" class="button" @pointerdown.prevent @click="toggleConfirmation">Garder</button>
    </template>
    <span role="status">{{ isCleared ? 'Tout est au départ.' : '' }}</span>
  </p>
</template>

<style scoped>
.buttons {
  align-items: center;
  margin: 8px 0 0;
}
</style>
