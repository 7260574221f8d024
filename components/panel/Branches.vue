<script setup lang="ts">
/** Acting on a simulation forks its scripted scenario into a branch. */
import { plural } from '../../composables/plural.ts'
import type { Branch } from '../../composables/run/playback.ts'

defineProps<{ branches: readonly Branch[]; currentBranch: string }>()
const emit = defineEmits<{ show: [id: string]; undo: []; back: [] }>()
</script>

<template>
  <div class="branches">
    <div role="radiogroup" aria-label="Suites">
      <button
        type="button"
        role="radio"
        :aria-checked="currentBranch === ''"
        @pointerdown.prevent
        @click="emit('show', '')"
      >
        Scénario
      </button>
      <button
        v-for="(b, i) in branches"
        :key="b.id"
        type="button"
        role="radio"
        :aria-checked="currentBranch === b.id"
        :aria-label="`Suite ${i + 1}, ${plural(b.log.length, 'action', 'actions')}`"
        @pointerdown.prevent
        @click="emit('show', b.id)"
      >
        Suite {{ i + 1 }}
      </button>
    </div>
    <button v-if="currentBranch !== ''" type="button" @pointerdown.prevent @click="emit('undo')">Annuler</button>
    <button type="button" class="back" @pointerdown.prevent @click="emit('back')">Revenir au scénario</button>
  </div>
</template>

<style scoped>
.branches,
.branches > div {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
}
.branches {
  gap: 14px;
  font-size: 17px;
}
button {
  height: 34px;
  padding: 0 10px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  cursor: pointer;
}
button:hover,
button:focus-visible {
  background: var(--accent-tint);
  outline: 2px solid var(--accent);
}
[aria-checked='true'],
.back {
  background: var(--ink);
  color: var(--surface);
}
[aria-checked='true']:hover,
.back:hover {
  background: var(--ink-soft);
}
</style>
