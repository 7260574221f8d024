<script setup lang="ts">
/** Form for building a custom etcd cluster to simulate: members per site, latency, disks, timings and load. */
import { computed, reactive, watch } from 'vue'
import { SITES } from '../figure/board/board.ts'
import { siteLabel } from '../../composables/site-names.ts'
import {
  MAX_MEMBERS,
  WRITE_RATES,
  validateCustomCluster,
  ETCD_VERSIONS,
  withSiteCount,
  type CustomCluster,
} from './custom-cluster.ts'

const { cluster } = defineProps<{ cluster: CustomCluster }>()
const emit = defineEmits<{ build: [cluster: CustomCluster] }>()

const draft = reactive<{ -readonly [K in keyof CustomCluster]: CustomCluster[K] }>({ ...cluster })
watch(
  () => cluster,
  latest => Object.assign(draft, latest),
)
const error = computed(() => validateCustomCluster(draft))
const memberCount = computed(() => draft.membersPerSite.reduce((a, b) => a + b, 0))

function setMemberCount(site: number, members: number): void {
  draft.membersPerSite = draft.membersPerSite.map((n, i) => (i === site ? members : n))
}

/** The form shows round-trip time, as `ping` does. The cluster stores one-way latency. */
const roundTrip = computed({
  get: () => 2 * draft.latencyMs,
  set: ms => {
    draft.latencyMs = typeof ms === 'number' ? ms / 2 : ms
  },
})

const NUMBER_FIELDS = [
  { key: 'fsyncMs', label: 'Écriture sur disque (ms)', min: 0.1, max: 2_000 },
  { key: 'heartbeatMs', label: 'Battement (ms)', min: 10, max: 5_000 },
  { key: 'electionTimeoutMs', label: 'Délai d’élection (ms)', min: 50, max: 50_000 },
] as const
</script>

<template>
  <form class="custom-cluster" @submit.prevent="error === null && emit('build', { ...draft })">
    <fieldset>
      <legend>Sites</legend>
      <label v-for="n in 3" :key="n"
        ><input
          type="radio"
          name="sites"
          :checked="draft.membersPerSite.length === n"
          @change="draft.membersPerSite = withSiteCount(draft.membersPerSite, n)"
        />
        <span>{{ n }}</span></label
      >
    </fieldset>
    <fieldset>
      <legend>Membres</legend>
      <div v-for="(n, i) in draft.membersPerSite" :key="i" class="stepper">
        <span :id="`site-${i}`">{{ siteLabel(SITES[i]) }}</span>
        <button
          type="button"
          :aria-label="`Un membre de moins sur ${SITES[i]}`"
          :disabled="n === 0"
          @click="setMemberCount(i, n - 1)"
        >
          −
        </button>
        <output :aria-labelledby="`site-${i}`">{{ n }}</output>
        <button
          type="button"
          :aria-label="`Un membre de plus sur ${SITES[i]}`"
          :disabled="memberCount >= MAX_MEMBERS"
          @click="setMemberCount(i, n + 1)"
        >
          +
        </button>
      </div>
    </fieldset>
    <details class="lab-fold">
      <summary>Réglages avancés</summary>
      <fieldset>
        <legend>Écritures par seconde et par client</legend>
        <label v-for="rate in WRITE_RATES" :key="rate"
          ><input v-model="draft.writesPerSecond" type="radio" name="writes" :value="rate" />
          <span>{{ rate }}</span></label
        >
      </fieldset>
      <fieldset class="numbers">
        <legend>Réseau, disques et etcd</legend>
        <label
          >Aller-retour entre sites (ms)
          <input v-model.number="roundTrip" type="number" min="0" max="1000" step="any" required
        /></label>
        <label v-for="f in NUMBER_FIELDS" :key="f.key"
          ><span>{{ f.label }}</span>
          <input v-model.number="draft[f.key]" type="number" :min="f.min" :max="f.max" step="any" required
        /></label>
        <label><input v-model="draft.preVote" type="checkbox" /> Pré-vote</label>
        <label
          >etcd
          <select v-model="draft.version">
            <option v-for="version in ETCD_VERSIONS" :key="version">{{ version }}</option>
          </select></label
        >
        <label><input v-model="draft.hasSpares" type="checkbox" /> Une machine en réserve par site</label>
      </fieldset>
    </details>
    <p v-if="error" class="form-error" role="alert">{{ error }}</p>
    <button type="submit" class="build" :disabled="error !== null">Construire ce cluster</button>
  </form>
</template>

<style scoped>
.custom-cluster {
  display: flex;
  flex-wrap: wrap;
  gap: 10px 24px;
  align-items: start;
  font-size: 16px;
}
fieldset {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 14px;
  align-items: center;
}
details {
  align-self: end;
}
legend {
  float: left;
  width: 100%;
  margin: 0 0 4px;
  font-weight: 700;
}
label {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  min-height: 32px;
}
input[type='radio'],
input[type='checkbox'] {
  width: 24px;
  height: 24px;
  accent-color: var(--accent-text);
}
input[type='number'],
select {
  width: 84px;
  height: 32px;
  padding: 0 8px;
  border: 2px solid var(--ink);
  border-radius: 6px;
  font-size: 16px;
  background: var(--surface);
}
.stepper {
  display: inline-flex;
  align-items: center;
  gap: 6px;
}
output {
  min-width: 20px;
  text-align: center;
  font-weight: 700;
}
button {
  min-width: 36px;
  min-height: 36px;
  padding: 0 12px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  font-size: 16px;
}
button:hover:enabled,
button:focus-visible,
input:focus-visible {
  outline: 3px solid var(--accent);
  outline-offset: 1px;
}
button:disabled {
  border-color: var(--off);
  color: var(--ink-quiet);
}
.build {
  align-self: end;
  background: var(--ink);
  color: var(--surface);
  font-weight: 700;
}
.build:disabled {
  background: var(--off-fill);
}
.form-error {
  width: 100%;
  color: var(--bad-text);
  font-weight: 600;
}
</style>
