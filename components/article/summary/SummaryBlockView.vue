<script setup lang="ts">
/** A block of Markdown, in the sheet or the talk's text. Sizes follow the surrounding font size. */
import type { SummaryBlock } from 'virtual:deck-reading'
import ArchitectureDetails from '../../figure/chart/ArchitectureDetails.vue'
import DiagramSvg from '../../figure/DiagramSvg.vue'
import GradualPart from '../GradualPart.vue'
import SummaryCode from './SummaryCode.vue'
import SummaryDecision from './SummaryDecision.vue'

defineProps<{ block: SummaryBlock; online?: boolean }>()
</script>

<!-- eslint-disable vue/no-v-html -- the project's own Markdown, rendered when the deck is built -->
<template>
  <SummaryCode v-if="block.kind === 'code'" :code="block.code" :copyable="online" />
  <div v-else-if="block.kind === 'diagram'" class="flow" :class="{ online }">
    <SummaryCode v-if="!block.drawn" :code="block.source" />
    <DiagramSvg v-if="block.drawn" :svg="block.drawn.wide" />
    <DiagramSvg v-if="block.drawn && online" class="upright" :svg="block.drawn.upright" />
  </div>
  <div v-else-if="block.kind === 'text'" class="summary-text" v-html="block.html" />
  <!-- A prerendered page cannot know the screen, so it has both shapes. -->
  <div v-else-if="block.kind === 'decision'" class="decision" :class="{ online }">
    <SummaryDecision /><GradualPart v-if="online"><SummaryDecision class="upright" upright /></GradualPart>
  </div>
  <ArchitectureDetails v-else :class="{ online }" />
</template>

<style scoped>
.decision {
  width: 72%;
  margin: 0.5em auto;
}
.decision.online {
  width: min(100%, 36em);
}
.flow {
  margin: 0.5em 0;
}
.flow > .diagram {
  max-height: 26em;
}
:is(.decision, .flow) > .upright {
  display: none;
}
@media screen and (--phone-width) {
  .decision.online > .picture-drawing,
  .flow.online > .diagram {
    display: none;
  }
  :is(.decision, .flow).online > .upright {
    display: block;
    max-height: none;
    max-width: 22em;
    margin-inline: auto;
  }
}
@media screen {
  .architectures.online {
    font-size: clamp(14px, 2vw, 16px);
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
  overflow-wrap: anywhere;
}
/* The listings of a slide, in the same box as a snippet. */
.summary-text :deep(pre) {
  margin: 0.35em 0;
  padding: 0.4em 0.6em;
  border-radius: 0.4em;
  background: var(--off-tint);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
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
