<script setup lang="ts">
/** The `/fiche` page: the summary on its own. */
import SitePage from '../site/SitePage.vue'
import SummaryPages from './SummaryPages.vue'
</script>

<template>
  <SitePage page="fiche">
    <main><SummaryPages /></main>
  </SitePage>
</template>
