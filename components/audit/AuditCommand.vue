<script setup lang="ts">
/** A kubectl command, with a button that copies it. */
import { useClipboard } from '@vueuse/core'

defineProps<{ command: string }>()
const { copy, copied } = useClipboard({ legacy: true })
</script>

<template>
  <div class="command">
    <code
      ><template v-for="part in command.split(/(?<=[,|])/)" :key="part"
        ><span>{{ part }}</span
        ><wbr /></template
    ></code>
    <button type="button" aria-live="polite" @click="copy(command)">{{ copied ? 'Copié' : 'Copier' }}</button>
  </div>
</template>

<style scoped>
.command {
  display: flex;
  gap: 8px;
  align-items: center;
  padding: 6px 6px 6px 10px;
  border-radius: 8px;
  background: var(--terminal);
}
code {
  flex: 1;
  color: var(--white);
  font-size: clamp(0.78em, 1.2vw, 0.94em);
  user-select: all;
}
button {
  flex: none;
  width: 4.8em;
}
</style>
