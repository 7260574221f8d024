<script setup lang="ts">
/** Buttons that type what `help` has printed, since copying a line is tedious on a phone, or wait for a command. */
import { computed } from 'vue'
import type { ConsoleCommandView } from '../../../../sim/ui/etcd.ts'
import { remainingHelpCommands } from './help-progress.ts'

const { commands } = defineProps<{ commands: readonly ConsoleCommandView[] }>()
const emit = defineEmits<{ type: [input: string]; skip: [] }>()

const isRunning = computed(() => commands.some(({ running }) => running))
const remaining = computed(() => remainingHelpCommands(commands))

/** One button serves both, so that it keeps the keyboard's focus from one command to the next. */
function goOn(): void {
  if (isRunning.value) emit('skip')
  else emit('type', remaining.value[0])
}
</script>

<template>
  <div v-if="isRunning || remaining.length > 0" class="shortcuts">
    <button type="button" @pointerdown.prevent @click="goOn">{{ isRunning ? 'Avancer' : 'Ligne suivante' }}</button>
    <button
      v-if="remaining.length > 0"
      type="button"
      :aria-disabled="isRunning"
      @pointerdown.prevent
      @click="isRunning || emit('type', remaining.join('\n'))"
    >
      Tout taper
    </button>
  </div>
</template>

<style scoped>
.shortcuts {
  flex: none;
  display: flex;
  gap: 6px;
  padding-block: 4px;
}
button {
  flex: 1;
  font-family: var(--font-text);
  white-space: nowrap;
}
button[aria-disabled='true'] {
  color: var(--ink-soft);
  background: var(--surface);
}
</style>
