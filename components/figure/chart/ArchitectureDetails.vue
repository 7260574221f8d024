<script setup lang="ts">
/**
 * The sheet's table: who gets up on each architecture once it has its settings, then what happens without them.
 * It says everything in words, so that it reads in black and white.
 */
import { inkOf } from '../../../core/drawing/tones.ts'
import { architectures } from '../../../sim/ui/catalogue.ts'
import { durationText } from './architecture-rows.ts'
import OutcomeTable from './OutcomeTable.vue'
import { legendOf, SHEET_HEADINGS, sheetRows } from './sheet-rows.ts'

const rows = sheetRows(architectures.results).map(row => ({ ...row, note: row.note ?? 'sans réglages' }))
const legend = legendOf(rows)
</script>

<template>
  <figure class="architectures detailed">
    <OutcomeTable :headings="SHEET_HEADINGS" :rows="rows" />
    <div v-if="legend" class="legend">
      <b :style="{ color: inkOf('good') }">{{ legend.meaning }}</b>
      <div>{{ legend.risk }}</div>
    </div>
    <figcaption>
      Un point est un control plane&#8239;; Mono-CP n’en a qu’un. Les arrêts de l’API ou des clients sont simulés&nbsp;:
      une VM démarre en
      {{ durationText(architectures.assumed.vmStart) }}, et B a un load balancer, de la place et un réplica de la base.
      Les lignes encadrées ne perdent rien. Ailleurs, perdre A coûte les derniers achats&#8239;; en Mono-CP et 3/0, etcd
      revient à sa sauvegarde.
    </figcaption>
  </figure>
</template>

<style scoped>
.slidev-page .architectures {
  font-size: 17px;
}
.outcomes {
  --name-width: 37%;

  font-size: 1.1em;
  line-height: 1.15;
}
.outcomes :deep([role='row']) {
  flex: none;
  padding-block: 0.25em;
}
.outcomes :deep([role='row'] > *) {
  white-space: normal;
}
.legend {
  margin: 0.5em 0.45em;
}
.legend b {
  font-size: 1.1em;
}
figcaption {
  font-size: 0.9em;
  line-height: 1.25;
}
/* A prerendered page cannot know that the phone is upright. A sheet measured on a phone keeps its columns. */
@media screen and (--narrow) {
  .online .outcomes {
    font-size: 1em;
  }
  .online :deep([role='row']) {
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    row-gap: 0.3em;
  }
  .online :deep([role='row'] > :first-child) {
    grid-column: 1 / -1;
  }
  .online :deep(small) {
    font-size: 12px;
  }
}
</style>
