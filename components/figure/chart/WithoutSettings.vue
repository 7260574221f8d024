<script setup lang="ts">
/** Under the slide's comparison: warns that an architecture may need a person when it lacks its settings. */
import InlineIcon from '../InlineIcon.vue'
import { inkOf } from '../../../core/drawing/tones.ts'
import { MANUAL } from './failure-cells.ts'
import type { SheetRow } from './sheet-rows.ts'

defineProps<{ rows: readonly SheetRow[] }>()
</script>

<template>
  <div v-if="rows.some(row => row.needsSettings.length > 0)" class="without-settings">
    <b :style="{ color: inkOf(MANUAL.tone) }">
      <InlineIcon :name="MANUAL.icon" :tone="MANUAL.tone" /> Lignes encadrées&nbsp;: sans réglages, une coupure peut
      vous réveiller.
    </b>
  </div>
</template>

<style scoped>
.without-settings {
  margin: 0.5em 0.45em;
}
b {
  font-size: 1.1em;
}
</style>
