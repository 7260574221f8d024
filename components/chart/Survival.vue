<script setup lang="ts">
/**
 * Shows which site losses each layout (the number of voters per site, such as 2/1) survives, including the one that the
 * audience proposed. Each Slidev click reveals a few tiles. The last adds yearly downtime, computed by formula and
 * checked by simulation.
 */
import { computed, watchEffect } from 'vue'
import {
  availabilityOf,
  confidenceIntervalOf,
  LAYOUTS,
  nameOf,
  MINUTES_PER_YEAR,
} from '../../composables/study/survival.ts'
import { exposeToPlayer, revealsLayout } from '../../composables/replay/state.ts'
import { useLive, useSlideContext } from '../../composables/slidev.ts'
import { useAudienceLayout } from '../../composables/useBoard.ts'
import { useStudy } from '../../composables/study/useStudy.ts'
import type { Layout } from '../../sim/study/layout.ts'
import StudyBar from './StudyBar.vue'
import SurvivalTile from './SurvivalTile.vue'
import { downtimeText } from './number-formats.ts'

const { room, instants } = defineProps<{
  /** Name of the `<Board>` on which the audience proposed a layout. */
  room: string
  instants: number
  alt: string
}>()

const SEED = 1
const SITE_AVAILABILITY = 0.999
const { $clicks } = useSlideContext()
const proposedLayout = useAudienceLayout(room)

const REVEALED_TILES_BY_CLICK = [2, 5, 8]
const LAST_CLICK = 3
const showsDowntime = computed(() => $clicks.value >= LAST_CLICK)
const revealedCount = computed(
  () => REVEALED_TILES_BY_CLICK[Math.min($clicks.value, REVEALED_TILES_BY_CLICK.length - 1)],
)
/** Whether the current click is the one that reveals a layout, such as "2/1". An unlisted layout gets the last tile. */
function isRevealedNow(name: string): boolean {
  const tile = [...LAYOUTS.map(nameOf), name].indexOf(name)
  return $clicks.value === REVEALED_TILES_BY_CLICK.findIndex(count => tile < count)
}
const isInteractive = useLive()
// Tells the self-guided player when to show the result of a visitor's guess about a layout.
exposeToPlayer(revealsLayout, () => (isInteractive.value ? isRevealedNow : null))
const isProposed = (layout: Layout) => proposedLayout.value !== null && nameOf(layout) === nameOf(proposedLayout.value)
const tiles = computed(() =>
  (proposedLayout.value && !LAYOUTS.some(isProposed) ? [...LAYOUTS, proposedLayout.value] : LAYOUTS).map(layout => ({
    layout,
    downtime: downtimeText((1 - availabilityOf(layout, SITE_AVAILABILITY)) * MINUTES_PER_YEAR),
  })),
)

// Samples random site failures in a Web Worker, and gives one result per layout.
const study = useStudy<'availability'>({
  kind: 'availability',
  layouts: LAYOUTS,
  siteAvailability: SITE_AVAILABILITY,
  samples: instants,
  seed: SEED,
})
watchEffect(() => {
  if (showsDowntime.value && study.state.value === 'idle') study.start()
})
const ended = computed(() => ['done', 'stopped', 'failed'].includes(study.state.value))
/** Layouts for which the formula falls within the confidence interval of the simulation. */
const confirmedCount = computed(
  () =>
    study.results.value.filter((estimate, i) => {
      const { low, high } = confidenceIntervalOf(estimate)
      const expected = availabilityOf(LAYOUTS[i], SITE_AVAILABILITY)
      return low <= expected && expected <= high
    }).length,
)
</script>

<template>
  <figure class="survival" :data-waitfor="showsDowntime ? '.ended' : '.tile'" role="group" :aria-label="alt">
    <div class="tiles" :class="{ ended }">
      <SurvivalTile
        v-for="(tile, i) in tiles"
        :key="nameOf(tile.layout)"
        :layout="tile.layout"
        :proposed="isProposed(tile.layout)"
        :revealed="i < revealedCount"
        :downtime="showsDowntime ? tile.downtime : ''"
      />
    </div>
    <figcaption>
      <template v-if="showsDowntime">
        <span v-if="study.state.value !== 'failed'"><strong>Arrêt par an</strong>, avec des sites à 99,9 %</span>
        <small v-if="study.state.value === 'done'"
          >Simulé : d’accord {{ confirmedCount }} fois sur {{ LAYOUTS.length }}</small
        >
        <StudyBar v-else :studies="[study]" :visible="showsDowntime" label="Instants tirés" />
      </template>
      <span v-else>Un point, une voix. Le quorum tient-il sans ce site ?</span>
    </figcaption>
  </figure>
</template>

<style scoped>
.survival {
  display: flex;
  flex-direction: column;
  gap: 2px;
  margin: 6px 0 0;
}
.tiles {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: 8px;
}
figcaption {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
  height: 40px;
  font-size: 24px;
  line-height: 32px;
  white-space: nowrap;
}
/* The progress bar shares the caption's line. */
figcaption :deep(progress) {
  width: 120px;
}
small {
  margin-left: auto;
  font-size: 19px;
  color: var(--ink-quiet);
}
</style>
