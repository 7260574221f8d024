<script setup lang="ts">
/** Progress bar for background simulations (studies), with buttons to cancel and restart. */
import { computed } from 'vue'
import type { Study } from '../study/useStudy.ts'
import type { TaskKind } from '../../../sim/ui/study.ts'
import OutlinedButton from '../../scene/panels/OutlinedButton.vue'

const { studies, interactive, label } = defineProps<{
  studies: readonly Pick<Study<TaskKind>, 'state' | 'progress' | 'start' | 'stop'>[]
  /** If false, only a failure is shown. */
  interactive: boolean
  label: string
}>()

const state = computed(() => {
  const states = studies.map(s => s.state.value)
  return (['failed', 'running', 'stopped'] as const).find(s => states.includes(s)) ?? 'done'
})
const progress = computed(() => studies.reduce((sum, s) => sum + s.progress.value, 0) / studies.length)
</script>

<template>
  <div class="study">
    <template v-if="interactive && state === 'running'">
      <progress :value="progress" max="1" :aria-label="label" />
      <span>{{ label }}…</span>
      <OutlinedButton @click="studies.forEach(s => s.stop())">Annuler</OutlinedButton>
    </template>
    <template v-else-if="interactive && state === 'stopped'">
      <span role="status">Arrêté en route : {{ Math.round(progress * 100) }} %.</span>
      <OutlinedButton @click="studies.forEach(s => s.start())">Reprendre du début</OutlinedButton>
    </template>
    <span v-else-if="state === 'failed'" role="alert">La simulation s’est arrêtée : rechargez la page.</span>
  </div>
</template>

<style scoped>
.study {
  display: flex;
  flex-wrap: wrap;
  gap: 0 14px;
  align-items: center;
  min-height: 40px;
  font-size: 17px;
}
progress {
  width: 260px;
  height: 18px;
  appearance: none;
  border: 2px solid var(--ink);
  border-radius: 9px;
  overflow: hidden;
  background: var(--surface);
}
progress::-webkit-progress-bar {
  background: var(--surface);
}
progress::-webkit-progress-value {
  background: var(--accent);
}
progress::-moz-progress-bar {
  background: var(--accent);
}
button {
  min-height: 36px;
  padding: 0 14px;
  font-size: 16px;
}
</style>
