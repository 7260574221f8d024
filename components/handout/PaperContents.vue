<script setup lang="ts">
/** The handout's second page. The export writes the page numbers; a browser prints it without them. */
import LireContents from '../lire/LireContents.vue'
</script>

<template>
  <nav class="paper-contents print-only" aria-label="Sommaire imprimé">
    <p>Sommaire</p>
    <LireContents />
  </nav>
</template>

<style scoped>
.paper-contents {
  --link-padding: 0.8mm;

  break-after: page;
}
p {
  margin-bottom: 6mm;
  font-size: 18pt;
  font-weight: 700;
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
