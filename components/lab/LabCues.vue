<script setup lang="ts">
/** Previous and next buttons that step through a scenario's cues. `cue` is -1 before the first. */
defineProps<{ cue: number; captions: readonly string[] }>()
const emit = defineEmits<{ go: [cue: number] }>()
</script>

<template>
  <nav class="cues" aria-label="Repères du scénario">
    <button type="button" :disabled="cue < 1" @click="emit('go', cue - 1)">Repère précédent</button>
    <span>{{ cue < 0 ? 'Avant le premier' : `${cue + 1} sur ${captions.length}` }}</span>
    <button type="button" :disabled="cue === captions.length - 1" @click="emit('go', cue + 1)">Repère suivant</button>
  </nav>
</template>

<style scoped>
.cues {
  display: flex;
  align-items: center;
  gap: 12px;
  font-size: 16px;
}
span {
  text-align: center;
  white-space: nowrap;
}
button {
  min-height: 40px;
  padding: 0 14px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  font-size: 16px;
}
button:hover:enabled,
button:focus-visible {
  background: var(--accent-tint);
  outline: 2px solid var(--accent);
}
button:disabled {
  border-color: var(--off);
  color: var(--ink-quiet);
}
</style>
