<script setup lang="ts">
/**
 * Compares eight quorum-based systems under the same site failures (« Même règle, huit noms »). Each Slidev click shows
 * a preset failure; the user can also fail or restore sites and let time pass.
 */
import { computed } from 'vue'
import { evaluateSystems, lostZonesOf, useQuorumSituation, zonesOf } from '../study/quorums.ts'
import type { Zone } from '../../../sim/ui/study.ts'
import PointerControls from '../PointerControls.vue'
import { captionOf, MARK_LABELS } from './quorum-systems.ts'
import NodeMark from './NodeMark.vue'
import QuorumTile from './QuorumTile.vue'

defineProps<{ alt: string }>()

// A situation is a number of sites and the losses, restorations and waits applied in order (`moves`). The user may
// override the click's preset while `live`, which is false in previews and print.
const { value: situation, isOverridden, live, set, reset } = useQuorumSituation()
const statuses = computed(() => evaluateSystems(situation.value))
const zones = computed(() => zonesOf(situation.value))
const lostZones = computed(() => lostZonesOf(situation.value))
const caption = computed(() => captionOf(situation.value))
const LEGEND = ['voter', 'leader', 'witness', 'standby'] as const

const toggle = (zone: Zone) =>
  set({
    ...situation.value,
    moves: [...situation.value.moves, { type: lostZones.value.includes(zone) ? 'restore' : 'lose', zone }],
  })
const wait = () => set({ ...situation.value, moves: [...situation.value.moves, { type: 'wait' }] })
const resetWithSites = (sites: 2 | 3) => set({ sites, moves: [] })
</script>

<template>
  <div class="eight" role="group" :aria-label="alt">
    <p class="caption" :class="{ long: caption.length > 76 }" role="status">{{ caption }}</p>
    <div class="tiles">
      <QuorumTile v-for="status in statuses" :key="status.system.id" :status="status" :zones="zones" />
    </div>
    <div class="foot">
      <ul class="legend" aria-hidden="true">
        <li v-for="mark in LEGEND" :key="mark">
          <svg viewBox="-14 -14 28 28"><NodeMark :mark="mark" /></svg>{{ MARK_LABELS[mark] }}
        </li>
      </ul>
      <PointerControls v-if="live" class="manual-controls">
        <button
          v-for="n in [2, 3] as const"
          :key="n"
          type="button"
          :aria-pressed="zones.length === n"
          @pointerdown.prevent
          @click="resetWithSites(n)"
        >
          {{ n === 2 ? 'Deux sites' : 'Trois zones' }}
        </button>
        <span class="rule" />
        <button
          v-for="zone in zones"
          :key="zone"
          type="button"
          :aria-pressed="lostZones.includes(zone)"
          @pointerdown.prevent
          @click="toggle(zone)"
        >
          Sans {{ zone }}
        </button>
        <button type="button" @pointerdown.prevent @click="wait">Laisser le temps</button>
        <button v-if="isOverridden" type="button" @pointerdown.prevent @click="reset">Revenir</button>
      </PointerControls>
    </div>
  </div>
</template>

<style scoped>
.eight {
  display: flex;
  flex-direction: column;
  gap: 8px;
}
.eight .caption {
  font-size: 26px;
  line-height: 1.15;
}
.eight .long {
  font-size: 19px;
}
.tiles {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: 8px 26px;
}
.foot {
  position: relative;
}
.legend svg {
  width: 34px;
}
.legend {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 28px;
  list-style: none;
  font-size: 24px;
  line-height: 26px;
  color: var(--ink-soft);
}
.legend li {
  display: flex;
  align-items: center;
  gap: 5px;
  margin: 0;
  padding: 0;
}
/* The controls replace the legend while the pointer is active. */
.manual-controls {
  position: absolute;
  inset: 0;
  background: var(--paper);
  gap: 8px;
}
.rule {
  width: 8px;
}
button {
  min-height: 28px;
  padding: 0 12px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  font-size: 16px;
  color: var(--ink);
}
button[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
button:hover,
button:focus-visible {
  outline: 3px solid var(--accent);
}
</style>
