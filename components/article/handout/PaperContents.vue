<script setup lang="ts">
/** The booklet's contents, and what it leaves out. Only the export writes the page numbers. */
import { publicHref } from '../../../composables/place.ts'
import ArticleContents from '../ArticleContents.vue'
import { paperContents } from '../contents.ts'
import { screenOnlySections } from '../reading.ts'

const articleUrl = publicHref('/lire')
</script>

<template>
  <nav class="paper-contents print-only" aria-label="Sommaire imprimé">
    <p class="title">Sommaire</p>
    <ArticleContents :entries="paperContents" />
    <p v-if="screenOnlySections.length > 0" class="left-out">
      <strong>Les annexes et le labo</strong> ne sont pas dans ce livret. Pour les trouver, ouvrez
      <template v-if="articleUrl"
        >l’article&nbsp;: <a class="article-link" :href="articleUrl">{{ articleUrl }}</a></template
      >
      <template v-else>le fichier HTML de la conférence.</template>
    </p>
  </nav>
</template>

<style scoped>
.paper-contents {
  --link-padding: 0.3mm;

  break-after: page;
}
.title {
  margin-bottom: 4mm;
  font-size: 18pt;
  font-weight: 700;
}
.left-out {
  margin-top: 4mm;
  padding-top: 2mm;
  border-top: 1px solid var(--link);
  break-inside: avoid;
}
.article-link {
  overflow-wrap: anywhere;
}
.paper-contents :deep(a) {
  align-items: last baseline;
}
.paper-contents :deep(a[data-page])::before {
  content: '';
  order: 1;
  flex: 1 0 2mm;
  margin-inline: 1mm;
  border-bottom: 1px dotted var(--link);
}
.paper-contents :deep(a[data-page])::after {
  content: attr(data-page);
  order: 2;
  flex: none;
}
</style>
