<script setup lang="ts">
/** A snippet, with a button that copies it. */
import { computed } from 'vue'
import { useClipboard } from '@vueuse/core'
import { renameApplication } from '../../../composables/wording/reword.ts'
import { columnsOf } from './rows.ts'

const { code } = defineProps<{ code: string; copyable?: boolean }>()
/** A sheet's column shrinks the snippet to fit it: a command that wraps would be typed wrongly. */
const longestLine = computed(() => columnsOf(renameApplication(code)))
// The Clipboard API is missing on a deck served over plain HTTP.
const { copy, copied } = useClipboard({ legacy: true })
</script>

<template>
  <div class="snippet" :style="copyable ? undefined : { '--longest-line': longestLine }">
    <pre lang="en" :class="{ scrolls: copyable && code.includes('\n') }" :tabindex="copyable ? 0 : undefined">{{
      code
    }}</pre>
    <button v-if="copyable" type="button" aria-live="polite" @click="copy(code)">
      {{ copied ? 'Copié' : 'Copier' }}
    </button>
  </div>
</template>

<style scoped>
.snippet {
  display: flex;
  flex-direction: column;
  margin: 0.35em 0;
  break-inside: avoid;
  border-radius: 0.4em;
  background: var(--off-tint);
}
pre {
  padding: 0.5em 0.7em;
  font-family: var(--font-code);
  font-size: 0.82em;
  font-variant-ligatures: none;
  line-height: 1.35;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
/* On a phone, wrapping would hide the indentation of YAML. A single line wraps, so that its end shows. */
pre.scrolls {
  overflow-x: auto;
  white-space: pre;
}
button {
  align-self: flex-end;
  min-width: 88px;
  min-height: 44px;
  margin: 0 6px 6px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
}
@media print {
  pre.scrolls {
    white-space: pre-wrap;
  }
  button {
    display: none;
  }
}
</style>
