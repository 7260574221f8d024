<script setup lang="ts">
/**
 * One slide in the PDF of the slides (`/print?print=cases`): the steps that lead to its ending, then that ending. The
 * contents follow the first slide, and a divider precedes the appendix. The slot is Slidev's printed page.
 */
import { computed } from 'vue'
import earlierClicks from 'virtual:deck-earlier-clicks'
import { createFixedClicks, useNav, type SlideRoute } from '../../../composables/slidev.ts'
import { LAST_CLICK, pagesBeforeEnding } from '../../../core/paper/slide-content.ts'
import { findScenario } from '../../player/playback/scenario-lookup.ts'
import { contentsOf } from './contents.ts'
import { printedStepsOf } from './printed-steps.ts'
import PrintedChoice from './PrintedChoice.vue'
import PrintedContents from './PrintedContents.vue'

const { route } = defineProps<{ route: SlideRoute }>()

const { chapters, appendix } = contentsOf(useNav().slides.value)
const { scenario, choices: offersChoices, still } = route.meta.slide.frontmatter
const choices = (offersChoices === true && still !== true && findScenario(String(scenario))?.choices) || []

/** Counts the slide's clicks once its page is mounted, so that page keeps its key. */
const ending = createFixedClicks(route, LAST_CLICK)
const pages = computed(() => {
  const clicks = [...pagesBeforeEnding(earlierClicks[route.no - 1], ending.clicksStart, ending.total), ending.total]
  return printedStepsOf(clicks, choices).map(({ click, choice }, i, { length }) => ({
    key: i === length - 1 ? 'ending' : `${click}/${choice}`,
    click,
    choice,
    style: length > 1 ? { '--page-of-slide': `" · ${i + 1}/${length}"` } : {},
  }))
})
</script>

<template>
  <PrintedContents v-if="route.no === appendix[0]?.no" id="annexes" title="Annexes" :entries="appendix" />
  <!-- The contents link to the first anchor, and Slidev's `<Link>` to the second. -->
  <div :id="String(route.no)" />
  <div :id="`slide-${route.no}`" />
  <PrintedChoice v-for="{ key, click, choice, style } in pages" :key="key" :name="choice">
    <slot :clicks="key === 'ending' ? ending : createFixedClicks(route, click)" :style="style" />
  </PrintedChoice>
  <PrintedContents v-if="route.no === 1 && chapters.length > 1" title="Sommaire" :entries="chapters" />
</template>
