<script setup lang="ts">
/**
 * One page of the sheet or of the recovery guide, printed or online. Sizes follow the surrounding font
 * size.
 */
import type { SummaryPage } from 'virtual:deck-reading'
import { highlight } from '../../../core/article/markup.ts'
import { withDeckLinks } from '../deck-links.ts'
import GradualPart from '../GradualPart.vue'
import { sectionAnchorOf } from './parts.ts'
import { isBesideText, isWide, sideColumnsOf } from './rows.ts'
import SummaryBlockView from './SummaryBlockView.vue'

const { searchTerms = [] } = defineProps<{
  page: SummaryPage
  /** On screen, snippets can be copied. */
  online?: boolean
  /** Added to the level of each heading. */
  depth?: number
  searchTerms?: readonly string[]
}>()

function sectionClasses(section: SummaryPage[number]) {
  const isBeside = section.blocks.map((_, index) => isBesideText(section, index))
  return {
    'wide': isWide(section),
    'two-columns': isBeside.includes(true),
    'opens-beside': section.level > 1 && isBeside[1],
  }
}
</script>

<!-- eslint-disable vue/no-v-html -- the project's own Markdown, rendered when the deck is built -->
<template>
  <div class="summary-content" :class="{ online }" :style="{ '--side-columns': sideColumnsOf(page) }">
    <section
      v-for="({ level, titleHtml, blocks }, i) in page"
      :id="online ? sectionAnchorOf(page, i) : undefined"
      :key="i"
      :tabindex="online ? -1 : undefined"
      :class="sectionClasses(page[i])"
    >
      <component
        :is="`h${Math.min(6, level + (depth ?? 0))}`"
        v-if="titleHtml"
        :class="level === 1 ? 'page-title' : 'section-title'"
        ><span v-html="titleHtml"
      /></component>
      <GradualPart v-for="(block, j) in blocks" :key="j">
        <SummaryBlockView
          :block="block.kind === 'text' ? { ...block, html: withDeckLinks(highlight(block.html, searchTerms)) } : block"
          :online="online"
          :class="{
            'beside': isBesideText(page[i], j),
            'before-beside': j + 1 < blocks.length && isBesideText(page[i], j + 1),
          }"
        />
      </GradualPart>
    </section>
  </div>
</template>

<style scoped>
section {
  scroll-margin-top: 64px;
}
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
</style>
