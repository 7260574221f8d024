<script setup lang="ts">
/** One page of the talk's cheat sheet (`docs/fiche.md`), printed or online. Sizes follow the surrounding font size. */
import type { SummaryPage } from 'virtual:deck-reading'
import Architectures from '../chart/Architectures.vue'
import SummaryCode from './SummaryCode.vue'

defineProps<{
  page: SummaryPage
  /** On the reading page, snippets can be copied and headings are two levels lower. */
  online?: boolean
}>()
</script>

<!-- eslint-disable vue/no-v-html -- docs/fiche.md, rendered when the deck is built -->
<template>
  <div class="summary-content" :class="{ online }">
    <section v-for="({ level, titleHtml, blocks }, i) in page" :key="i" :class="{ wide: level < 3 }">
      <component
        :is="`h${Math.min(6, online ? level + 2 : level)}`"
        v-if="titleHtml"
        :class="level === 1 ? 'page-title' : 'section-title'"
        ><span v-html="titleHtml"
      /></component>
      <template v-for="(block, j) in blocks" :key="j">
        <SummaryCode v-if="block.kind === 'code'" :code="block.code" :copyable="online" />
        <div v-else-if="block.kind === 'text'" class="summary-text" v-html="block.html" />
        <div v-else class="comparison" role="group" aria-label="Comparaison" :tabindex="online ? 0 : undefined">
          <Architectures detailed />
        </div>
      </template>
    </section>
  </div>
</template>

<style scoped>
.page-title {
  font-size: 2em;
  font-weight: 700;
  line-height: 1.15;
}
.online .page-title {
  margin-top: 1em;
  font-size: 1.35em;
}
.section-title {
  margin: 0;
  padding: 0.55em 0 0.15em;
  color: var(--accent-text);
  font-size: 1.2em;
  font-weight: 700;
}
.comparison {
  overflow-x: auto;
  padding-left: 0.3em;
}
.comparison :deep(table) {
  white-space: nowrap;
}
.summary-text :deep(blockquote) {
  margin: 0.4em 0;
  padding: 0.5em 0.8em;
  border-left: 0.4em solid var(--gold);
  background: var(--warning-tint);
}
.summary-text :deep(code) {
  display: inline-block;
  font-family: var(--font-code);
  font-size: 0.88em;
}
.summary-text :deep(:is(ul, ol)) {
  padding-left: 1.4em;
  list-style: revert;
}
</style>
