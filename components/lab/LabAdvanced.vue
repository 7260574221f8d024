<script setup lang="ts">
/**
 * Collapsed expert controls of the simulator's sandbox page: the random seed, and statistics over many simulations on
 * latency and disks (timings) and on the distance to a third zone (witness).
 */
import { computed, defineAsyncComponent, ref } from 'vue'
import type { Lab } from './useLab.ts'
import type { EtcdDescription } from '../../sim/ui/etcd.ts'
import type { AnyRenderer } from '../scene/renderer.ts'

const LabTimings = defineAsyncComponent(() => import('./LabTimings.vue'))
const LabWitness = defineAsyncComponent(() => import('./LabWitness.vue'))

const { lab } = defineProps<{ lab: Lab<unknown>; renderer?: AnyRenderer | null }>()
/** Input of the latency and disk statistics, which exist only for etcd. */
const cluster = computed(() => lab.scenario.value.description as EtcdDescription)
const showsTimings = ref(false)
const showsWitness = ref(false)

/** Restarts the run with another seed. Ignores anything but a uint32. */
function reseed(event: Event): void {
  const seed = Number((event.target as HTMLInputElement).value)
  if (Number.isInteger(seed) && seed >= 0 && seed <= 0xffff_ffff) void lab.open({ ...lab.source.value, seed })
}
</script>

<template>
  <details class="lab-fold">
    <summary>Hasard et mesures</summary>
    <div class="setup lab-buttons">
      <label
        >Numéro du tirage au sort
        <input type="number" min="0" max="4294967295" :value="lab.source.value.seed" @change="reseed"
      /></label>
      <button type="button" @click="lab.tryNextSeed">Autre tirage</button>
      <template v-if="renderer?.hasTimings">
        <button type="button" :aria-pressed="showsTimings" @click="showsTimings = !showsTimings">
          Distance et disques
        </button>
        <button type="button" :aria-pressed="showsWitness" @click="showsWitness = !showsWitness">Troisième zone</button>
      </template>
    </div>
    <template v-if="lab.frame.value && renderer?.hasTimings">
      <LabWitness v-if="showsWitness" :key="JSON.stringify(cluster)" :cluster="cluster" />
      <LabTimings v-if="showsTimings" :key="JSON.stringify(cluster)" :cluster="cluster" />
    </template>
  </details>
</template>

<style scoped>
.timings,
.witness {
  display: flex;
  flex-direction: column;
  gap: 10px;
  padding-top: 12px;
  border-top: 2px solid var(--edge);
  font-size: 17px;
}
</style>
