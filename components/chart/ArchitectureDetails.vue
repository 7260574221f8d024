<script setup lang="ts">
/** The summary sheet's table: the downtimes, data loss and prerequisites of each architecture when site A is lost. */
import { architectures } from '../../composables/study/architectures.ts'
import { inkOf } from '../scene/kit/tones.ts'
import { afterLosingA, ARCHITECTURES, durationText, lossText } from './architecture-rows.ts'
import ArchitectureSites from './ArchitectureSites.vue'
import { cellOf } from './failure-cells.ts'

const PARTS = ['api', 'shop'] as const
const HEADINGS = ['Architecture', 'Arrêt de l’API', 'De la boutique', 'Perte d’etcd', 'Humain', 'Prérequis']

const { assumed } = architectures
const rows = ARCHITECTURES.map(afterLosingA)
</script>

<template>
  <figure class="architectures detailed">
    <table>
      <thead>
        <tr>
          <th v-for="heading in HEADINGS" :key="heading" scope="col">{{ heading }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.name" :class="{ automatic: !row.manual }">
          <th scope="row">
            <ArchitectureSites :voters="row.voters" />
            {{ row.name }}
          </th>
          <td v-for="part in PARTS" :key="part" :style="{ color: inkOf(cellOf(row, part).tone) }">
            <b>{{ durationText(row[part]) }}</b>
          </td>
          <td v-for="(text, i) in [lossText(row), row.manual ? 'oui' : 'non', row.needs]" :key="i">{{ text }}</td>
        </tr>
      </tbody>
    </table>
    <figcaption>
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
td b {
  color: inherit;
}
figcaption {
  margin-top: 0.6em;
  font-size: 0.82em;
  line-height: 1.35;
}
</style>
