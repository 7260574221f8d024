<script setup lang="ts">
/** One architecture of the comparison: its sites, its state, and a bar for the customers. Opening it adds the API's. */
import { computed } from 'vue'
import type { Failure, Outcome } from '../../../sim/ui/catalogue.ts'
import type { Architecture } from '../../figure/chart/architecture-rows.ts'
import ArchitectureSites from '../../figure/chart/ArchitectureSites.vue'
import InlineIcon from '../../figure/InlineIcon.vue'
import { inkOf } from '../../../core/drawing/tones.ts'
import { phaseAt, spansOf, statusAt } from './lanes.ts'

const { architecture, outcome, time, horizon, awakeAt, isOpen } = defineProps<{
  architecture: Architecture
  failure: Failure
  /** Undefined while it is being measured. */
  outcome?: Outcome
  /** Times since the failure, µs. */
  time: number
  horizon: number
  awakeAt: number
  isOpen: boolean
}>()
defineEmits<{ toggle: [] }>()

const BARS = [
  { part: 'api', label: 'API' },
  { part: 'served', label: 'clients' },
] as const

const voters = computed(() =>
  outcome ? phaseAt(outcome, time).voters.slice(0, architecture.voters.length) : architecture.voters,
)
const status = computed(() => outcome && statusAt(outcome, time, awakeAt))
const bars = computed(() =>
  BARS.filter(({ part }) => isOpen || part === 'served').map(({ part, label }) => ({
    label,
    spans: outcome ? spansOf(outcome, part, horizon) : [],
  })),
)
</script>

<template>
  <div class="lane">
    <span class="heading">
      <ArchitectureSites class="screen-only" :voters="voters" :failure="outcome && failure" />
      <!-- On paper, the icon names the architecture, and does not follow its repair. -->
      <ArchitectureSites class="print-only" :voters="architecture.voters" />
      <span class="name">{{ architecture.name }}</span>
      <button
        type="button"
        class="screen-only"
        :aria-label="`Ouvrir ${architecture.name}`"
        :aria-expanded="isOpen"
        @click="$emit('toggle')"
      >
        {{ isOpen ? '✕' : '›' }}
      </button>
      <span v-if="status" class="status" :style="{ color: inkOf(status.tone) }">
        <InlineIcon :name="status.icon" :tone="status.tone" /> <span>{{ status.text }}</span>
      </span>
      <span v-else class="status">calcul…</span>
    </span>
    <span v-for="{ label, spans } in bars" :key="label" class="bar" aria-hidden="true">
      <span class="label">{{ label }}</span>
      <span class="track">
        <span v-for="({ level, share }, i) in spans" :key="i" :class="level" :style="{ flexGrow: share }" />
        <span class="future" :style="{ scale: `${1 - time / horizon} 1` }" />
      </span>
    </span>
  </div>
</template>

<style src="./levels.css" scoped></style>
<style scoped>
.lane {
  position: relative;
  padding: 0.25em 0;
  break-inside: avoid;
}
.heading {
  display: flex;
  align-items: center;
  margin-bottom: 3px;
  font-weight: 700;
  line-height: 1.3;
  white-space: nowrap;
}
.sites {
  flex: none;
}
.name {
  overflow: hidden;
  text-overflow: ellipsis;
}
.status {
  margin-left: auto;
}
.bar {
  display: grid;
  grid-template-columns: var(--label-width) minmax(0, 1fr);
  align-items: center;
  color: var(--ink-soft);
  font-size: 12px;
  line-height: 13px;
}
.track {
  position: relative;
  display: flex;
  height: 10px;
  background: var(--off-fill);
}
/* A few seconds stay visible on a clock of hours. */
.track > * {
  flex-basis: 0;
  min-width: 2px;
}
.future {
  position: absolute;
  inset: 0;
  background: var(--off-fill);
  transform-origin: right;
}
button {
  min-width: 24px;
  min-height: 24px;
  margin-block: -4px;
  color: var(--accent-text);
}
/* The whole lane opens the architecture. */
button::after {
  content: '';
  position: absolute;
  z-index: 1;
  inset: 0;
}
.lane:hover .name {
  text-decoration: underline;
}
/* The pictogram moves beside the bars, which leaves a whole line to the name and the state. */
@media screen {
  .lane {
    padding: 5px 0 9px;
    border-top: 1px solid var(--rule);
  }
  .heading {
    margin-bottom: 4px;
  }
  .heading .sites {
    position: absolute;
    bottom: 9px;
    font-size: 14px;
  }
  .status {
    font-size: 0.94em;
  }
  .bar {
    font-size: 13px;
    line-height: 16px;
  }
  .label {
    padding-right: 6px;
    text-align: right;
  }
  .track {
    height: 12px;
  }
}
@media (forced-colors: active) {
  .sites,
  .track {
    forced-color-adjust: none;
  }
}
@media screen and (--large) {
  .bar {
    font-size: 15px;
    line-height: 18px;
  }
}
</style>
