<script setup lang="ts">
/** Histogram and summary table of recorded and simulated failover times, for one pre-vote setting. */
import { computed } from 'vue'
import { secondsTextOfMs } from '../../../sim/ui/numbers.ts'
import { recordedFailovers, summaryOf, type Failover } from '../../../sim/ui/study.ts'
import { layOutHistogram, FRAME } from './histogram.ts'
import { countText, percentText } from './number-formats.ts'

const { preVote, simulated } = defineProps<{ preVote: boolean; simulated: readonly Failover[] }>()

const recorded = computed(() => recordedFailovers(preVote))
const drawing = computed(() => layOutHistogram(recorded.value, simulated))
const rows = computed(() => [
  { key: 'real', name: 'mesurés', summary: summaryOf(recorded.value) },
  ...(simulated.length > 0 ? [{ key: 'simulated', name: 'simulés', summary: summaryOf(simulated) }] : []),
])
</script>

<template>
  <section class="chart">
    <h2>{{ preVote ? 'Avec pré-vote, par défaut dès 3.5' : 'Sans pré-vote, par défaut en 3.4' }}</h2>
    <svg :viewBox="`0 0 ${FRAME.width} ${FRAME.height}`" aria-hidden="true">
      <rect v-for="(bar, i) in drawing.bars" :key="i" class="bar" v-bind="bar" />
      <circle v-for="(dot, i) in drawing.dots" :key="i" class="dot" :cx="dot.x" :cy="dot.y" :r="drawing.radius" />
      <path class="axis" :d="`M0 ${FRAME.base}H${FRAME.width}`" />
      <g v-for="t in drawing.ticks" :key="t.text">
        <path class="axis" :d="`M${t.x} ${FRAME.base}v6`" />
        <text :x="t.x" :y="FRAME.base + 24">{{ t.text }}</text>
      </g>
    </svg>
    <table>
      <thead>
        <tr>
          <td />
          <th scope="col">médiane</th>
          <th scope="col">max.</th>
          <th scope="col">élection refaite</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ key, name, summary } in rows" :key="key">
          <th scope="row"><span :class="['key', key]" aria-hidden="true" />{{ countText(summary.runs) }} {{ name }}</th>
          <td>
            <b>{{ secondsTextOfMs(summary.medianMs) }}</b>
          </td>
          <td>{{ secondsTextOfMs(summary.maxMs) }}</td>
          <td>
            <template v-if="key === 'real'">{{ summary.multiCampaignCount }} sur {{ summary.runs }}</template>
            <template v-else>{{ percentText(summary.multiCampaignCount / summary.runs) }}</template>
          </td>
        </tr>
        <tr v-if="rows.length < 2" class="none" aria-hidden="true">
          <th>&nbsp;</th>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.chart {
  min-width: 0;
}
.chart h2 {
  margin: 0 0 4px;
  font-size: 23px;
  font-weight: 700;
  line-height: 1.2;
}
svg {
  width: 100%;
}
.bar {
  fill: var(--committed);
  stroke: var(--accent);
  stroke-width: 1.5;
}
.dot {
  fill: var(--ink);
}
.axis {
  stroke: var(--ink);
  stroke-width: 2;
  fill: none;
}
text {
  font-size: 18.5px;
  text-anchor: middle;
  fill: var(--ink);
}
table {
  margin-top: 4px;
  width: 100%;
  font-size: 18.5px;
  line-height: 1.25;
}
th,
td {
  padding: 1px 4px;
  text-align: right;
  font-weight: 400;
}
thead th {
  font-size: 18.5px;
  color: var(--ink-soft);
}
th[scope='row'] {
  text-align: left;
  white-space: nowrap;
  color: var(--ink);
}
.key {
  display: inline-block;
  width: 13px;
  height: 13px;
  margin-right: 8px;
  vertical-align: -1px;
}
.key.real {
  border-radius: 50%;
  background: var(--ink);
}
.key.simulated {
  background: var(--committed);
  border: 1.5px solid var(--accent);
}
</style>
