<script setup lang="ts">
/** The notes that the text calls: its sources, in order. */
import { plural } from '../../sim/ui/numbers.ts'
import { withDeckLinks } from './deck-links.ts'
import ArticleFold from './ArticleFold.vue'
import { article } from './reading.ts'
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own text, rendered when it is built -->
<template>
  <section
    v-if="article.sources.length > 0"
    class="lire-sources"
    :class="{ 'screen-only': article.printedSourceCount === 0 }"
    aria-labelledby="notes-et-sources"
  >
    <h2 id="notes-et-sources" tabindex="-1"><a class="heading-link" href="#notes-et-sources">Sources</a></h2>
    <ArticleFold :label="plural(article.sources.length, 'note', 'notes')"
      ><ol>
        <li
          v-for="(html, i) in article.sources"
          :id="`source-${i + 1}`"
          :key="i"
          :class="{ 'screen-only': i >= article.printedSourceCount }"
          tabindex="-1"
        >
          <p v-html="withDeckLinks(html)" />
        </li></ol
    ></ArticleFold>
  </section>
</template>

<style scoped>
ol {
  padding-left: 2em;
  font-size: 0.9em;
  line-height: 1.4;
  list-style: decimal;
}
li {
  margin-bottom: 0.5em;
  scroll-margin-top: 60px;
}
li:focus {
  background: var(--warning-tint);
}
@media print {
  ol {
    padding-left: 7mm;
    font-size: 10pt;
    line-height: 1.2;
  }
  li {
    margin-bottom: 0.2em;
    break-inside: avoid;
  }
}
</style>
