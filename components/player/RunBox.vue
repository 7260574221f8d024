<script setup lang="ts">
/** The box of a slide's simulation. While its slot is empty, it says that the simulation is loading. */
import type { Frame } from '../../sim/ui/run.ts'

defineProps<{ error: string; frame?: Frame<unknown> | null; digest?: string }>()

/** Slidev's export needs a single match, so it waits only for the second of two scenes side by side. */
const LOADED_SELECTOR = '.scene:not(.sides > :first-child *), .run-error'
</script>

<template>
  <div class="run" :data-waitfor="LOADED_SELECTOR" :data-digest="digest" :data-at="frame?.at" :data-cue="frame?.cue">
    <p v-if="error" class="run-error" role="alert">{{ error }}</p>
    <slot v-else><p class="run-loading" role="status">Chargement de la simulation…</p></slot>
    <slot name="overlay" />
  </div>
</template>

<style scoped>
.run {
  position: relative;
  display: flex;
  flex-direction: column;
  width: 100%;
  height: 100%;
  min-height: 0;
  gap: 6px;
}
.run-error {
  margin: auto;
  font-size: 22px;
  color: var(--bad-text);
  max-width: 40em;
}
.run-loading {
  margin: auto;
  font-size: 22px;
  color: var(--ink-soft);
}
</style>
