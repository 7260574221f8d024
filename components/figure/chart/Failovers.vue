<script setup lang="ts">
/**
 * Failover time histograms with and without pre-vote. Sixty failovers of a real etcd are drawn as dots, and the first
 * Slidev click adds simulated ones as bars. The simulations also run in print and previews.
 */
import { computed, watchEffect } from 'vue'
import { useIsDisplayed, useLive, useSlideContext } from '../../../composables/slidev.ts'
import { useStudy } from '../study/useStudy.ts'
import FailoverChart from './FailoverChart.vue'
import StudyProgress from './StudyProgress.vue'
import { countText } from './number-formats.ts'

const { runs } = defineProps<{
  /** Failovers per setting. */
  runs: number
  alt: string
}>()

const { $clicks } = useSlideContext()
const studies = [false, true].map(preVote => ({
  preVote,
  study: useStudy<'failovers'>({ kind: 'failovers', preVote, runs }),
}))
const showsSimulated = computed(() => $clicks.value > 0)
const isDisplayed = useIsDisplayed()
// True only on the slide being presented: not in print or in previews.
const interactive = useLive()
// Started before the click, so that the bars are complete when they appear.
watchEffect(() => {
  if (showsSimulated.value || isDisplayed.value)
    for (const { study } of studies) if (study.state.value === 'idle') study.start()
})
const ended = computed(() => studies.every(({ study }) => ['done', 'stopped', 'failed'].includes(study.state.value)))
</script>

<template>
  <figure class="failovers" :data-waitfor="showsSimulated ? '.ended' : '.charts'" :aria-label="alt">
    <div class="charts" :class="{ ended }">
      <FailoverChart
        v-for="{ preVote, study } in studies"
        :key="String(preVote)"
        :pre-vote="preVote"
        :simulated="showsSimulated ? study.results.value : []"
      />
    </div>
    <div class="bar">
      <StudyProgress
        v-if="showsSimulated"
        :studies="studies.map(s => s.study)"
        :interactive="interactive"
        :label="`${countText(runs * 2)} bascules simulées`"
      />
    </div>
  </figure>
</template>

<style scoped>
.failovers {
  margin: 0 0 -10px;
  width: 100%;
}
.charts {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 24px;
}
/* Reserves the space of the progress bar, to avoid a layout shift. */
.bar {
  min-height: 40px;
}
</style>
