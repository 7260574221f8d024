<script setup lang="ts">
/** A site's load as a share of its capacity. The mark at one half is the most that the other site could absorb. */
import { computed } from 'vue'
import type { ServiceView } from '../../../sim/ui/platform.ts'
import { centreOf, type Box } from '../kit/layout.ts'
import { fillOf } from '../../../core/drawing/tones.ts'
import KitText from '../kit/KitText.vue'

const { load, box } = defineProps<{ load: ServiceView['loads'][number]; box: Box; highlight: boolean }>()

const MIN_WIDTH_WITH_WORDS = 340

const percent = computed(() => Math.round((100 * load.inflow) / load.capacity))
const tone = computed(() => (percent.value > 100 || load.collapsed ? 'bad' : 'good'))
const text = computed(() => {
  const share = `${percent.value}\u00A0%`
  if (box.width < MIN_WIDTH_WITH_WORDS) return share
  return percent.value > 100 ? `${share}\u00A0: débordé` : `charge ${share}`
})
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
      :text="text"
      :x="box.x + 4"
      :y="bar.y + 19"
      :size="36"
      :width="labelWidth - 20"
      anchor="start"
      :tone="tone"
    />
    <rect v-if="highlight" v-bind="bar" fill="none" stroke="var(--gold)" stroke-width="18" />
    <rect v-bind="bar" fill="var(--surface)" stroke="var(--ink)" stroke-width="3" />
    <rect v-bind="bar" :width="bar.width * Math.min(1, percent / 100)" :fill="fillOf(tone)" />
    <path
      v-if="box.height > 2 * bar.height"
      :d="`M${centreOf(bar).x} ${bar.y - 6}v50`"
      stroke="var(--ink)"
      stroke-width="3"
    />
    <KitText
      v-if="box.height > 2 * bar.height"
      :text="'seuil\u00A0: 50\u00A0%'"
      :x="centreOf(bar).x"
      :y="bar.y + 64"
      :size="24"
    />
  </g>
</template>
