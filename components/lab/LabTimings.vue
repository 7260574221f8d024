<script setup lang="ts">
/**
 * Sliders for network and disk latency. Shows their simulated effect on writes and elections, next to etcd's tuning
 * guidelines. The sliders start at the current cluster's values.
 */
import { computed, reactive, watch } from 'vue'
import { tuningFor } from '../../sim/ui/study.ts'
import { useStudy } from '../figure/study/useStudy.ts'
import { measureTextOfMs } from '../../sim/ui/numbers.ts'
import type { EtcdDescription } from '../../sim/ui/etcd.ts'
import { timingsOf, placementText, withCurrentValue } from './sliders.ts'
import DurationSlider from './DurationSlider.vue'
import StudyResults from './StudyResults.vue'

const { cluster } = defineProps<{ /** The cluster open in the lab. */ cluster: EtcdDescription }>()
const initial = timingsOf(cluster)

const RTT_STEPS_MS = withCurrentValue([1, 2, 5, 10, 20, 50, 100, 200, 400], initial.rtt)
const FSYNC_STEPS_MS = withCurrentValue([1, 2, 5, 10, 25, 50, 100, 250, 500], initial.fsync)
const PROFILES = [
  { name: 'ce cluster', heartbeat: initial.heartbeat, election: initial.election },
  { name: 'etcd, par défaut', heartbeat: 100, election: 1_000 },
  { name: 'OpenShift, profil lent', heartbeat: 500, election: 2_500 },
  { name: 'pour une seule salle', heartbeat: 20, election: 200 },
]

const sliders = reactive({ rtt: initial.rtt ?? RTT_STEPS_MS[0], fsync: initial.fsync, profile: 0 })
const conditions = computed(() => {
  const { heartbeat, election } = PROFILES[sliders.profile]
  return { rtt: sliders.rtt, fsync: sliders.fsync, heartbeat, election }
})
// A study runs many simulations in a worker. This one has a single result.
const study = computed(() => useStudy<'timings'>({ kind: 'timings', ...conditions.value, cluster }))
watch(study, current => current.start(), { immediate: true })
const result = computed(() => study.value.results.value[0])

/** Write latency for each site that could host the leader, with placeholders until results arrive. */
const writes = computed(
  () =>
    result.value?.writes ??
    cluster.sites
      .filter(s => cluster.members.some(m => m.site === s.name && !m.spare))
      .map(s => ({ site: s.name, ms: null })),
)

const durations = computed(() => ({
  ...Object.fromEntries(writes.value.map(({ site, ms }) => [`Écrire, leader sur ${site}`, ms])),
  'Leader perdu, leader élu': result.value?.failover,
}))

const guideline = computed(() => {
  const { heartbeat, election, rtt } = conditions.value
  const {
    heartbeat: [minHeartbeat, maxHeartbeat],
    election: minElection,
  } = tuningFor(rtt)
  return {
    minHeartbeat: measureTextOfMs(minHeartbeat),
    maxHeartbeat: measureTextOfMs(maxHeartbeat),
    minElection: measureTextOfMs(minElection),
    isElectionLongEnough: election >= minElection,
    isHeartbeatShort: heartbeat < minHeartbeat,
  }
})
</script>

<template>
  <section class="timings" aria-label="Distance et disques">
    <div class="sliders">
      <DurationSlider v-if="initial.rtt !== null" v-model="sliders.rtt" :steps="RTT_STEPS_MS"
        >Aller-retour entre sites</DurationSlider
      >
      <DurationSlider v-model="sliders.fsync" :steps="FSYNC_STEPS_MS">Une écriture sur disque</DurationSlider>
      <label
        >Réglages
        <select v-model.number="sliders.profile">
          <option v-for="(p, i) in PROFILES" :key="p.name" :value="i">
            {{ p.name }} ({{ p.heartbeat }} et {{ p.election }} ms)
          </option>
        </select></label
      >
    </div>
    <StudyResults :result :durations />
    <p>
      <template v-if="initial.rtt !== null">
        <span
          >Règle d’etcd pour cet aller-retour : battement de {{ guideline.minHeartbeat }} à
          {{ guideline.maxHeartbeat }}, délai d’élection d’au moins {{ guideline.minElection }}.
        </span>
        <strong v-if="!guideline.isElectionLongEnough">Le délai d’élection est trop court.</strong>
        <template v-else-if="guideline.isHeartbeatShort"
          >Le battement est court : des messages de trop, rien de plus.</template
        >
      </template>
      <span> Ce cluster : {{ placementText(cluster) }} ; médianes de simulations.</span>
    </p>
  </section>
</template>

<style scoped>
.sliders {
  display: flex;
  flex-wrap: wrap;
  gap: 10px 28px;
}
label {
  display: inline-flex;
  align-items: center;
  gap: 8px;
  min-width: 0;
  max-width: 100%;
  min-height: 36px;
}
select {
  height: 36px;
  min-width: 0;
  max-width: 100%;
  border: 2px solid var(--ink);
  border-radius: 6px;
  background: var(--surface);
  font-size: 16px;
}
strong {
  color: var(--bad-text);
}
</style>
