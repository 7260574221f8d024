<script setup lang="ts">
/** A block of Markdown, in the summary sheet or the talk's text. Sizes follow the surrounding font size. */
import type { SummaryBlock } from 'virtual:deck-reading'
import ArchitectureDetails from '../chart/ArchitectureDetails.vue'
import SummaryCode from './SummaryCode.vue'
import SummaryFlow from './SummaryFlow.vue'

defineProps<{ block: SummaryBlock; online?: boolean }>()
</script>

<!-- eslint-disable vue/no-v-html -- the project's own Markdown, rendered when the deck is built -->
<template>
  <SummaryCode v-if="block.kind === 'code'" :code="block.code" :copyable="online" />
  <SummaryFlow v-else-if="block.kind === 'flow'" :flow="block.flow" :online="online" />
  <div v-else-if="block.kind === 'text'" class="summary-text" v-html="block.html" />
  <div v-else class="comparison" role="group" aria-label="Comparaison" :tabindex="online ? 0 : undefined">
    <ArchitectureDetails />
  </div>
</template>

<style scoped>
.comparison {
  overflow-x: auto;
  padding-left: 0.3em;
}
.comparison :deep(table) {
  white-space: nowrap;
}
@media screen {
  .comparison[tabindex] {
    font-size: 15px;
  }
  .comparison[tabindex] :deep(td:last-child) {
    white-space: normal;
  }
}
@media screen and (--narrow) {
  .comparison[tabindex] {
    font-size: 12px;
  }
  .comparison[tabindex] :deep(table) {
    white-space: normal;
  }
  .comparison[tabindex] :deep(:is(th, td)) {
    padding-inline: 0 5px;
  }
}
.summary-text :deep(blockquote) {
  margin: 0.4em 0;
  padding: 0.5em 0.8em;
  border-left: 0.4em solid var(--gold);
  background: var(--warning-tint);
}
.summary-text :deep(.with-code) {
  display: inline-block;
  max-width: 100%;
}
.summary-text :deep(code) {
  font-family: var(--font-code);
  font-size: 0.88em;
  font-variant-ligatures: none;
}
.summary-text :deep(:is(ul, ol)) {
  padding-left: 1.4em;
  list-style: revert;
}
</style>
