<script setup lang="ts">
/** Slider for the round-trip time to a third zone. Shows its simulated effect on writes, next to vendors' limits. */
import { computed, ref, watch } from 'vue'
import { BUDGETS, isWithinBudget } from '../../composables/study/tuning.ts'
import { useStudy } from '../../composables/study/useStudy.ts'
import { millisText } from '../chart/number-formats.ts'
import type { EtcdDescription } from '../../sim/worlds/etcd/description.ts'
import { timingsOf, spreadOverThreeZones, placementText, withCurrentValue } from './sliders.ts'

const { cluster } = defineProps<{
  /** The cluster open in the lab. Its round-trip time is the slider's initial value. */ cluster: EtcdDescription
}>()
/** Round trips assumed when the cluster has a single site. */
const DEFAULT_THIRD_ZONE_RTT_MS = 20
const DEFAULT_MAIN_SITES_RTT_MS = 5

const initial = timingsOf(cluster)
const mainSitesRttMs = initial.rtt ?? DEFAULT_MAIN_SITES_RTT_MS
const threeZoneCluster = spreadOverThreeZones(cluster)
const zones = (threeZoneCluster ?? cluster).sites.map(s => s.name)
const hasAddedZones = threeZoneCluster !== null && threeZoneCluster.sites.length > cluster.sites.length
const RTT_STEPS_MS = withCurrentValue([1, 5, 9, 20, 49, 100, 150, 200, 300, 400], initial.rtt)
const sliderIndex = ref(RTT_STEPS_MS.indexOf(initial.rtt ?? DEFAULT_THIRD_ZONE_RTT_MS))
const rtt = computed(() => RTT_STEPS_MS[sliderIndex.value])
// A study runs many simulations in a worker. This one has a single result.
const study = computed(() =>
  threeZoneCluster
    ? useStudy<'witness'>({ kind: 'witness', rtt: rtt.value, cluster: threeZoneCluster, mainZonesRtt: mainSitesRttMs })
    : null,
)
watch(study, current => current?.start(), { immediate: true })
const result = computed(() => study.value?.results.value[0])
const formatResult = (ms: number | null | undefined) =>
  result.value === undefined ? '…' : ms === null || ms === undefined ? 'jamais' : millisText(ms)
const budgets = computed(() => BUDGETS.map(budget => ({ ...budget, isMet: isWithinBudget(budget, rtt.value) })))
</script>

<template>
  <section class="witness" aria-label="Distance de la troisième zone">
    <label
      >Aller-retour vers la troisième zone
      <input
        v-model.number="sliderIndex"
        type="range"
        min="0"
        :max="RTT_STEPS_MS.length - 1"
        :aria-valuetext="millisText(rtt)"
      />
      <output>{{ millisText(rtt) }}</output></label
    >
    <dl v-if="threeZoneCluster" :aria-busy="result === undefined">
      <div>
        <dt>Écrire, {{ zones[0] }} et {{ zones[1] }} présents</dt>
        <dd>{{ formatResult(result?.withAllZones) }}</dd>
      </div>
      <div>
        <dt>Écrire, {{ zones[1] }} perdu</dt>
        <dd>{{ formatResult(result?.withoutB) }}</dd>
      </div>
      <div>
        <dt>Élections pour rien, en une minute</dt>
        <dd>{{ result?.spuriousElections ?? '…' }}</dd>
      </div>
    </dl>
    <table>
      <caption>
        Ce que demandent les éditeurs
      </caption>
      <thead>
        <tr>
          <th scope="col">Pour</th>
          <th scope="col">Aller-retour</th>
          <th scope="col">À cette distance</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="b in budgets" :key="b.label">
          <th scope="row">{{ b.label }}</th>
          <td>{{ b.isExclusive ? 'moins de' : 'au plus' }} {{ millisText(b.rtt) }}</td>
          <td>{{ b.isMet ? '✓ tenu' : '✕ dépassé' }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="threeZoneCluster">
      Ce cluster{{ hasAddedZones ? ', étendu à trois zones' : '' }} : {{ placementText(threeZoneCluster) }} ;
      {{ millisText(mainSitesRttMs) }} d’aller-retour entre {{ zones[0] }} et {{ zones[1] }}. Médianes de simulations,
      leader sur {{ zones[0] }}. Un témoin de stockage n’est pas un membre etcd : celui-ci vote à chaque écriture dès
      qu’un site manque.
    </p>
    <p v-else>Il faut un membre par zone, trois au moins : ce cluster n’en a pas assez pour mesurer une écriture.</p>
  </section>
</template>

<style scoped>
.witness {
  display: flex;
  flex-direction: column;
  gap: 10px;
  padding-top: 12px;
  border-top: 2px solid var(--edge);
  font-size: 17px;
}
label {
  display: inline-flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  min-height: 36px;
}
input {
  width: 170px;
  height: 28px;
  accent-color: var(--accent-text);
}
output {
  min-width: 66px;
  font-weight: 700;
}
dl {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(220px, 1fr));
  gap: 10px;
}
dl div {
  padding: 8px 12px;
  border: 2px solid var(--edge);
  border-radius: 8px;
  background: var(--surface);
}
dd {
  font-size: 24px;
  font-weight: 700;
}
table {
  max-width: 760px;
}
caption {
  text-align: left;
  font-weight: 700;
  padding-bottom: 4px;
}
th,
td {
  padding: 4px 16px 4px 0;
  border-bottom: 1px solid var(--edge);
  text-align: left;
  font-weight: 400;
}
thead th {
  font-weight: 700;
}
</style>
