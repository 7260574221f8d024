<script setup lang="ts">
/** The sheet and the recovery guide, in one column. */
import { useMediaQuery } from '@vueuse/core'
import { summarySheets } from './parts.ts'
import SummaryContent from './SummaryContent.vue'

defineProps<{
  depth?: number
  searchTerms?: readonly string[]
  /** On paper, `SummarySheets` replaces the column and takes its anchors. */
  hasSheets: boolean
}>()
const isOnPaper = useMediaQuery('print')
</script>

<template>
  <div class="column" :class="{ 'screen-only': hasSheets }">
    <div
      v-for="({ page, id, format }, i) in summarySheets"
      :id="hasSheets && isOnPaper ? undefined : id"
      :key="i"
      :data-guide-anchor="format === 'recovery' ? id : undefined"
      tabindex="-1"
    >
      <SummaryContent :page="page" :depth="depth" :search-terms="searchTerms" online />
    </div>
  </div>
</template>

<style scoped>
/* Its margins must not depend on what follows it. */
.column {
  display: flow-root;
}
.column > * {
  scroll-margin-top: 64px;
}
</style>
