<script setup lang="ts">
/** The summary: one column on screen, A4 sheets on paper. The sheets stay laid out, to warn when one overflows. */
import { useMounted } from '@vueuse/core'
import reading from 'virtual:deck-reading'
import SummaryContent from './SummaryContent.vue'
import SummarySheets from './SummarySheets.vue'

defineProps<{ depth?: number }>()
const isMounted = useMounted()
</script>

<template>
  <div class="column" :class="{ 'screen-only': isMounted }">
    <SummaryContent v-for="(page, i) in reading.summary" :key="i" :page="page" :depth="depth" online />
  </div>
  <div v-if="isMounted" class="summary-sheets"><SummarySheets :depth="depth" /></div>
</template>

<style scoped>
/* Its margins must not depend on what follows it. */
.column {
  display: flow-root;
}
@media screen {
  .summary-sheets {
    height: 0;
    overflow: hidden;
    visibility: hidden;
  }
}
</style>
