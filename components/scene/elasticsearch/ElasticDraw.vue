<script setup lang="ts">
/** A candidate's random wait before it stands: a die on the range of possible waits, and the time that has passed. */
import { computed } from 'vue'
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, inset, splitLeft, type Box } from '../kit/layout.ts'
import type { Draw } from './traffic.ts'

const { box, draw } = defineProps<{ box: Box; draw: Draw }>()

const BOUND_WIDTH = 110
const MIN_WIDTH_WITH_RANGE = 700

const hasRange = computed(() => box.width >= MIN_WIDTH_WITH_RANGE)
const halves = computed(() => splitLeft(box, (hasRange.value ? 0.52 : 1) * box.width))
const range = computed(() => inset(halves.value[1], BOUND_WIDTH, 0))
const xOf = (ms: number) =>
  range.value.x + range.value.width * Math.max(0, (ms - draw.minMs) / (draw.maxMs - draw.minMs))
</script>

<template>
  <g class="draw" :transform="`translate(0 ${centreOf(box).y})`">
    <KitText
      :text="`${draw.name} tire au sort\u00A0: ${draw.waitMs}\u00A0ms`"
      v-bind="{ x: box.x, size: Math.min(38, 0.75 * box.height), width: halves[0].width }"
      anchor="start"
      tone="vote"
    />
    <template v-if="hasRange">
      <path :d="`M${range.x} 0h${range.width}`" stroke="var(--rule)" stroke-width="14" stroke-linecap="round" />
      <path :d="`M${range.x} 0H${xOf(draw.elapsedMs)}`" stroke="var(--vote)" stroke-width="14" stroke-linecap="round" />
      <KitIcon name="dice-five" :x="xOf(draw.waitMs)" :size="Math.min(72, 1.1 * box.height)" tone="vote" />
      <KitText :text="`${draw.minMs}`" :x="range.x - 26" :size="26" anchor="end" />
      <KitText :text="`${draw.maxMs}\u00A0ms`" :x="box.x + box.width" :size="26" anchor="end" />
    </template>
  </g>
</template>
