<script setup lang="ts">
/**
 * Compares architectures after the loss of site A: who repairs and how long it takes on a slide, with data loss and
 * prerequisites if `detailed`. The build plays `scenarios/comparaison` for it.
 */
import { computed } from 'vue'
import { architectures } from '../../composables/study/architectures.ts'
import InlineIcon from '../figure/InlineIcon.vue'
import { inkOf } from '../scene/kit/tones.ts'
import {
  afterLosingA,
  ARCHITECTURES,
  durationText,
  lossText,
  SLIDE_ARCHITECTURES,
  summaryOf,
} from './architecture-rows.ts'
import ArchitectureSites from './ArchitectureSites.vue'

const { detailed, step = 1 } = defineProps<{
  detailed?: boolean
  /** 0 leaves the shop's column empty, for a click to fill. */
  step?: number
}>()

const PARTS = ['api', 'shop'] as const

const { assumed } = architectures
const headings = computed(() =>
  detailed
    ? ['Arrêt de l’API', 'De la boutique', 'Perte d’etcd', 'Humain', 'Prérequis']
    : ['L’API Kubernetes', 'La boutique et sa base'],
)
const rows = computed(() => (detailed ? ARCHITECTURES : SLIDE_ARCHITECTURES).map(afterLosingA))
</script>

<template>
  <figure class="architectures" :class="{ detailed }">
    <table>
      <thead>
        <tr>
          <th v-for="heading in ['Architecture', ...headings]" :key="heading" scope="col">{{ heading }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.name" :class="{ automatic: !row.manual && step > 0 }">
          <th scope="row">
            <ArchitectureSites :voters="row.voters" />
            {{ row.name }}
          </th>
          <td v-for="part in PARTS" :key="part" :style="{ color: inkOf(summaryOf(row, part).tone) }">
            <b v-if="detailed">{{ durationText(row[part]) }}</b>
            <div v-else-if="part === 'api' || step > 0" class="summary">
              <InlineIcon :name="summaryOf(row, part).icon" :tone="summaryOf(row, part).tone" />
              <b>{{ summaryOf(row, part).text }}</b>
              <span>{{ summaryOf(row, part).outage }}</span>
            </div>
          </td>
          <template v-if="detailed">
            <td v-for="(text, i) in [lossText(row), row.manual ? 'oui' : 'non', row.needs]" :key="i">{{ text }}</td>
          </template>
        </tr>
      </tbody>
    </table>
    <figcaption v-if="detailed">
      Simulé, jusqu’au retour des contrôleurs, puis de tous les clients. Supposés : décision
      {{ durationText(assumed.decision) }}, commandes {{ durationText(assumed.commands) }} ou restauration
      {{ durationText(assumed.restore) }}, démarrage d’une VM {{ durationText(assumed.vmStart) }}, sauvegarde vieille de
      {{ durationText(assumed.backupAge) }}. En 2/1, etcd ne perd que le retard du survivant. Partout, il faut sur B un
      load balancer, de la place et un réplica de la base.
    </figcaption>
  </figure>
</template>

<style scoped>
.slidev-page .architectures {
  font-size: 23px;
}
.architectures table {
  width: 100%;
  font-size: 1em;
}
.architectures :is(th, td) {
  padding: 0.28em 0.4em;
  border-bottom: 1px solid var(--link);
  color: var(--ink);
  font-size: 1em;
  line-height: 1.2;
  text-align: left;
  vertical-align: middle;
}
.architectures:not(.detailed) table {
  table-layout: fixed;
}
.architectures:not(.detailed) th:first-child {
  width: 37%;
}
.automatic {
  background: var(--surface);
}
/* On the cell, because WebKit draws no shadow on a row. */
.automatic th {
  position: relative;
}
.automatic th::before {
  content: '';
  position: absolute;
  inset: 0 100% 0 -0.3em;
  background: var(--gold);
}
.summary {
  display: grid;
  grid-template-columns: auto 1fr;
  column-gap: 0.4em;
  align-items: center;
}
.summary > :first-child {
  grid-row: span 2;
  font-size: 1.3em;
}
.summary b {
  color: inherit;
}
.summary span:last-child {
  color: var(--ink);
  font-size: 0.86em;
}
figcaption {
  margin-top: 0.6em;
  font-size: 0.82em;
  line-height: 1.35;
}
</style>
