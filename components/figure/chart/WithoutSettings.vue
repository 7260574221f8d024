<script setup lang="ts">
/** Under the comparison: the failures that need a person when an architecture lacks its settings. */
import InlineIcon from '../InlineIcon.vue'
import { inkOf } from '../../../core/drawing/tones.ts'
import { MANUAL } from './failure-cells.ts'
import { SHEET_FAILURES, type SheetRow } from './sheet-rows.ts'

const { rows } = defineProps<{
  rows: readonly SheetRow[]
  /** One line, without the list of cases. */
  brief?: boolean
}>()

const CLAUSES = { lostA: 'si A s’éteint', linkCut: 'si le lien est coupé', isolatedA: 'si A est coupé de tout' }

// All the architectures share one line: a second one would make a speaker's full sheet overflow.
const cases = rows.flatMap(row => row.needsSettings)
const clauses = SHEET_FAILURES.filter(each => cases.some(({ failure }) => failure === each)).map(each => CLAUSES[each])
const loss = cases.some(({ losesData }) => losesData) ? 'Vous risquez aussi de perdre des écritures.' : ''
</script>

<template>
  <div v-if="cases.length > 0" class="without-settings">
    <b :style="{ color: inkOf(MANUAL.tone) }">
      <InlineIcon :name="MANUAL.icon" :tone="MANUAL.tone" /> Lignes encadrées&nbsp;: sans réglages, une coupure peut
      vous réveiller.
    </b>
    <div v-if="!brief">C’est le cas {{ clauses.join(', ou ') }}. {{ loss }}</div>
  </div>
</template>

<style scoped>
.without-settings {
  margin: 0.5em 0.45em;
}
b {
  font-size: 1.1em;
}
div > div {
  padding-left: 1.5em;
}
</style>
