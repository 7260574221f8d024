<script setup lang="ts">
/** A site's load as a share of its capacity. The mark at one half is the most that the other site could absorb. */
import { computed } from 'vue'
import type { ServiceView } from '../../../../sim/ui/platform.ts'
import { centreOf, type Box } from '../../kit/layout.ts'
import { fillOf } from '../../../../core/drawing/tones.ts'
import KitText from '../../kit/KitText.vue'

const { load, box } = defineProps<{
  load: ServiceView['loads'][number]
  box: Box
  /** The other site is already lost, so the mark no longer applies. */
  isAlone: boolean
  highlight: boolean
}>()

const MIN_HEIGHT_WITH_WORDS = 80

const percent = computed(() => Math.round((100 * load.inflow) / load.capacity))
const tone = computed(() => (percent.value > 100 || load.collapsed ? 'bad' : 'good'))
const hasWords = computed(() => box.height >= MIN_HEIGHT_WITH_WORDS)
const labelWidth = computed(() => box.width * 0.56)
const bar = computed(() => ({
  x: box.x + labelWidth.value,
  y: box.y + 8,
  width: box.width - labelWidth.value - 6,
  height: 38,
  rx: 6,
}))
</script>

<template>
  <g class="load" data-group="load">
    <KitText
      :text="`${percent}\u00A0%`"
      :x="box.x + 4"
      :y="bar.y + 18"
      :size="hasWords ? 68 : 48"
      :width="labelWidth - 20"
      anchor="start"
      :tone="tone"
    />
    <rect v-if="highlight" v-bind="bar" fill="none" stroke="var(--gold)" stroke-width="18" />
    <rect v-bind="bar" fill="var(--surface)" stroke="var(--ink)" stroke-width="3" />
    <rect v-bind="bar" :width="bar.width * Math.min(1, percent / 100)" :fill="fillOf(tone)" />
    <KitText
      v-if="hasWords"
      :text="percent > 100 ? 'débordé' : 'de charge'"
      :x="box.x + 4"
      :y="bar.y + 68"
      anchor="start"
      :tone="tone"
    />
    <template v-if="hasWords && !isAlone">
      <path :d="`M${centreOf(bar).x} ${bar.y - 6}v50`" stroke="var(--ink)" stroke-width="3" />
      <KitText :text="'seuil\u00A0: 50\u00A0%'" :x="centreOf(bar).x" :y="bar.y + 68" :size="24" />
    </template>
  </g>
</template>
