<script setup lang="ts">
/** Compares architectures over five failures, one aspect at a time. The build plays `scenarios/comparaison` for it. */
import { computed } from 'vue'
import { usePortrait } from '../../../composables/replay-state.ts'
import { worstOf } from '../../../sim/ui/architecture.ts'
import { architectures, type Failure } from '../../../sim/ui/catalogue.ts'
import { ARCHITECTURES, withConditions } from './architecture-rows.ts'
import { cellOf, FAILURE_TITLES } from './failure-cells.ts'
import OutcomeTable from './OutcomeTable.vue'

const { step = 1 } = defineProps<{
  /** 0 for the API, 1 for the shop, 2 for the data. */
  step?: number
}>()

const ASPECTS = [
  { id: 'api', title: 'API et contrôleurs' },
  { id: 'shop', title: 'La boutique' },
  { id: 'data', title: 'Données perdues' },
] as const

const isPortrait = usePortrait()
const aspect = computed(() => ASPECTS[Math.min(step, ASPECTS.length - 1)])

/** Each architecture is followed by the same with its conditions, if it has some. */
const rows = computed(() =>
  ARCHITECTURES.flatMap(({ id, name, voters }) => {
    const resultsOf = (key: string) => {
      const outcomes = (Object.keys(FAILURE_TITLES) as Failure[]).map(failure =>
        failure === 'lostC' && voters.length < 3 ? undefined : architectures.results[key][failure],
      )
      return {
        isRecommended: outcomes.every(outcome => !outcome || !worstOf(outcome).manual),
        cells: outcomes.map(outcome => (outcome ? cellOf(outcome, aspect.value.id) : null)),
      }
    }
    const row = { name, voters, ...resultsOf(id) }
    return withConditions(id) === id ? [row] : [row, { name: 'avec ses réglages', ...resultsOf(withConditions(id)) }]
  }),
)
</script>

<template>
  <OutcomeTable
    class="failures"
    :class="{ small: isPortrait, losses: aspect.id === 'data' }"
    :headings="Object.values(FAILURE_TITLES)"
    :rows="rows"
  >
    <mark>{{ aspect.title }}</mark>
  </OutcomeTable>
</template>

<style scoped>
.failures {
  --name-width: 30%;

  font-size: 19px;
}
.failures :deep([role='columnheader']:last-child) {
  white-space: normal;
  text-wrap: balance;
}
/* The loss of A has the longest texts. */
.losses {
  --cell-widths: minmax(0, 1.7fr) repeat(2, minmax(0, 1fr)) minmax(0, 1.15fr) minmax(0, 0.9fr);
}
.failures.losses :deep(:is([role='columnheader'], [role='cell'])) {
  white-space: normal;
}
.small {
  font-size: 12px;
}
/* A second duration only fits its column if it starts under the icon. */
.small:not(.losses) :deep([role='cell'] small) {
  margin-left: -15px;
}
.small:not(.losses) :deep([role='cell'] .inline-icon) {
  align-self: start;
  translate: 0 -1px;
}
mark {
  /* The application's name may be long. */
  overflow: hidden;
  padding: 0.2em 0.4em;
  border-radius: 0.25em;
  background: var(--gold);
  color: var(--ink);
  text-overflow: ellipsis;
}
</style>
