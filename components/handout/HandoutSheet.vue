<script setup lang="ts">
/** One A4 page of the printed handout: rows of slide pictures and notes, with the chapter in the footer. */
import { computed } from 'vue'
import { useNav } from '../../composables/slidev.ts'
import { chapterLabel, chapterOf } from '../frame/chapters.ts'
import HandoutRow from './HandoutRow.vue'
import { GAP_MM, CONTENT_HEIGHT_MM } from './sheets.ts'
import { titleOf } from './steps.ts'
import type { Row } from './steps.ts'

const { rows, page } = defineProps<{ rows: readonly Row[]; page: number }>()
const { slides } = useNav()
const footerText = computed(() => {
  // The page's first step. An `index` above 0 means that its slide started on an earlier page.
  const { route, index } = rows[0][0]
  const chapter = chapterOf(slides.value, route.no)
  return [...(chapter ? [chapterLabel(chapter)] : []), ...(index > 0 ? [`${titleOf(route)} (suite)`] : [])].join(' · ')
})
</script>

<template>
  <section class="sheet slide-sheet">
    <div class="steps" :style="{ height: `${CONTENT_HEIGHT_MM}mm` }">
      <template v-for="(row, i) in rows" :key="i">
        <div v-if="i > 0" class="between" :style="{ minHeight: `${GAP_MM}mm` }" />
        <HandoutRow :row="row" shows-frame />
      </template>
    </div>
    <footer>
      <span class="running">{{ footerText }}</span><span>{{ page }}</span>
    </footer>
  </section>
</template>

<style>
.slide-sheet .running {
  white-space: nowrap;
  overflow: hidden;
}
.slide-sheet .steps {
  display: flex;
  flex-direction: column;
}
/* Spread the spare height between rows, up to 8 mm each. */
.slide-sheet .between {
  flex: 0 1 8mm;
}
.slide-sheet .step {
  flex: none;
}
</style>
