<script setup lang="ts">
/**
 * Who gets up on each architecture, once it has its settings. The build plays `scenarios/comparaison` for it. The slide
 * has the sheet's rows, with the length of each long outage; `detailed` gives the sheet's table.
 */
import { computed } from 'vue'
import { usePortrait } from '../../../composables/replay-state.ts'
import { architectures } from '../../../sim/ui/catalogue.ts'
import ArchitectureDetails from './ArchitectureDetails.vue'
import { MANUAL } from './failure-cells.ts'
import OutcomeTable from './OutcomeTable.vue'
import { MINOR_NOTES, SHEET_HEADINGS, sheetRows } from './sheet-rows.ts'
import WithoutSettings from './WithoutSettings.vue'

const { step = 1 } = defineProps<{
  detailed?: boolean
  /** 0 shows the loss of A alone, for a click to fill the other columns. */
  step?: number
}>()

const isPortrait = usePortrait()
const allRows = sheetRows(architectures.results)
const rows = computed(() =>
  allRows.map(row => ({
    ...row,
    cells: row.cells
      .slice(0, step > 0 ? undefined : 1)
      .map(cell =>
        MINOR_NOTES.includes(cell.note!) || cell.icon === MANUAL.icon ? { ...cell, note: undefined } : cell,
      ),
  })),
)
</script>

<template>
  <ArchitectureDetails v-if="detailed" />
  <figure v-else class="architectures" :class="{ upright: isPortrait }">
    <figcaption>A porte la base. Même coupé de tout, il reste joignable par les clients.</figcaption>
    <OutcomeTable :headings="SHEET_HEADINGS" :rows="rows" />
    <WithoutSettings :class="{ invisible: step === 0 }" :rows="allRows" />
  </figure>
</template>

<style scoped>
.architectures:not(.detailed) {
  --name-width: 41%;

  display: flex;
  flex-direction: column;
  margin: 0;
  font-size: 24px;
}
figcaption {
  font-size: 1.08em;
}
.outcomes :deep([role='columnheader']) {
  font-size: 0.92em;
  white-space: normal;
}
/* An outcome that depends on chance and loses data has a long note. */
.architectures:not(.upright) :deep([role='cell'] small) {
  white-space: normal;
}
.architectures.upright {
  font-size: clamp(14px, 4.4vw, 17px);
}
</style>
