<script setup lang="ts">
/** The `/fiche` page: the sheet and the recovery guide. */
import { useMounted } from '@vueuse/core'
import { publicHref } from '../../../composables/place.ts'
import { themeText } from '../../../composables/theme-config.ts'
import Speakers from '../../slide/Speakers.vue'
import SitePage from '../../site/SitePage.vue'
import { summarySheets } from './parts.ts'
import SummaryPages from './SummaryPages.vue'
import SummarySheets from './SummarySheets.vue'

const isMounted = useMounted()
const facts = themeText('facts')
</script>

<template>
  <SitePage page="fiche">
    <main>
      <SummaryPages :has-sheets="isMounted" />
      <SummarySheets v-if="isMounted" :sheets="summarySheets" :code-url="publicHref('/fiche')" />
      <Speakers class="screen-only" />
      <p v-if="facts" class="screen-only">{{ facts }}</p>
    </main>
  </SitePage>
</template>

<style scoped>
.speakers {
  margin-top: 2em;
}
</style>
