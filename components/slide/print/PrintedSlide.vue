<script setup lang="ts">
/**
 * One slide in the PDF of the slides (`/print?print=cases`): the steps that lead to its ending, then that ending. The
 * contents follow the first slide, and a divider precedes the appendix. The slot is Slidev's printed page.
 */
import { computed } from 'vue'
import { clamp } from '@vueuse/core'
import earlierClicks from 'virtual:deck-earlier-clicks'
import exportedClicks from 'virtual:deck-exported-clicks'
import { createFixedClicks, useNav, type SlideRoute } from '../../../composables/slidev.ts'
import { LAST_CLICK, pagesBeforeEnding } from '../../../core/paper/slide-content.ts'
import { outcomeCueOf } from '../../../sim/ui/run.ts'
import { findScenario } from '../../player/playback/scenario-lookup.ts'
import { contentsOf } from './contents.ts'
import { printedStepsOf } from './printed-steps.ts'
import PrintedContents from './PrintedContents.vue'
import PrintedPage from './PrintedPage.vue'

const { route } = defineProps<{ route: SlideRoute }>()

const { slides, printRange } = useNav()
const { firstNo, chapters, appendix } = contentsOf(slides.value, printRange.value)
const exported = exportedClicks[route.no - 1]
const { scenario, choices: offersChoices, still } = route.meta.slide.frontmatter
const choices = (offersChoices === true && still !== true && findScenario(String(scenario))?.choices) || []

/** Counts the slide's clicks once its page is mounted, so that page keeps its key. */
const ending = createFixedClicks(route, exported?.at(-1) ?? LAST_CLICK)
const pages = computed(() => {
  if (exported?.length === 0) return []
  const { clicksStart: first, total: last } = ending
  const listed = exported && [...new Set(exported.map(click => clamp(click, first, last)))]
  const clicks = listed ?? [...pagesBeforeEnding(earlierClicks[route.no - 1], first, last), last]
  const printedChoices = choices.filter(choice => listed?.includes(Math.min(outcomeCueOf(choice), last)) ?? true)
  const steps = printedStepsOf(clicks, printedChoices)
  // A code takes room from the scene, so it goes where the story starts. The outcome of a choice has no link.
  const pageWithCode = steps.findIndex(({ choice }) => choice === undefined)
  return steps.map(({ click, choice }, i, { length }) => ({
    key: i === length - 1 ? 'ending' : `${click}/${choice}`,
    click,
    choice,
    hasCode: i === pageWithCode,
    style: length > 1 ? { '--page-of-slide': `" · ${i + 1}/${length}"` } : {},
  }))
})
</script>

<template>
  <PrintedContents v-if="route.no === appendix[0]?.no" id="annexes" title="Annexes" :entries="appendix" />
  <!-- The contents link to the first anchor, and Slidev's `<Link>` to the second. -->
  <template v-if="pages.length > 0">
    <div :id="String(route.no)" />
    <div :id="`slide-${route.no}`" />
  </template>
  <PrintedPage v-for="{ key, click, choice, hasCode, style } in pages" :key="key" v-bind="{ choice, hasCode }">
    <slot :clicks="key === 'ending' ? ending : createFixedClicks(route, click)" :style="style" />
  </PrintedPage>
  <PrintedContents v-if="route.no === firstNo && chapters.length > 1" title="Sommaire" :entries="chapters" />
</template>
