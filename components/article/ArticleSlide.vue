<script setup lang="ts">
/** The part of the talk's text that one slide provides. Its anchor exists even when it has no heading. */
import type { Section } from 'virtual:deck-reading'
import { escapeHtml } from '../../core/html.ts'
import ArticleBlocks from './ArticleBlocks.vue'
import { highlight } from '../../core/article/markup.ts'
import { anchorOf } from './reading.ts'

const { section } = defineProps<{ section: Section; searchTerms: readonly string[] }>()
const anchor = anchorOf(section)
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own titles -->
<template>
  <div v-if="section.role === 'omitted'" :id="anchor" class="anchor" tabindex="-1" />
  <article v-else class="lire-slide" :aria-label="section.title" :data-no="section.no">
    <h3 v-if="section.role === 'titled'" :id="anchor" class="anchor" tabindex="-1">
      <a class="heading-link" :href="`#${anchor}`" v-html="highlight(escapeHtml(section.title), searchTerms)" />
    </h3>
    <div v-else :id="anchor" class="anchor" tabindex="-1" />
    <ArticleBlocks :blocks="section.blocks" :section="section" :search-terms="searchTerms" />
  </article>
</template>

<style scoped>
.anchor {
  scroll-margin-top: 64px;
}
h3 {
  margin: 1.6em 0 0.4em;
  font-size: 1.3em;
  line-height: 1.2;
  font-weight: 700;
}
</style>
