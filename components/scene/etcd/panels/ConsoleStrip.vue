<script setup lang="ts">
/** Large one-line summary of the latest command and its error, for slides. */
import { computed } from 'vue'
import type { EtcdView } from '../../../../sim/ui/etcd.ts'
import { lastError, lastCommands } from './console-strip.ts'

const { view } = defineProps<{ view: EtcdView }>()
const lines = computed(() => lastCommands(view.consoles))
const error = computed(() => lastError(view.consoles))
</script>

<template>
  <p v-if="lines.length > 0" class="console-strip" lang="en">
    <b aria-hidden="true">$</b> <span>{{ lines.join('\u00A0; ') }}</span><b v-if="error"> → {{ error }}</b>
  </p>
</template>

<style scoped>
.console-strip {
  padding: 5px 16px 6px;
  overflow: hidden;
  border-radius: 8px;
  background: var(--ink);
  color: var(--surface);
  font-family: var(--font-code);
  font-size: 22px;
  line-height: 1.3;
  white-space: nowrap;
}
b {
  color: var(--crown);
}
</style>
