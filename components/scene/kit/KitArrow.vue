<script setup lang="ts">
/** An arrow through `points`, with its head on the last one. */
import { computed } from 'vue'
import { pathThrough, type Point } from './layout.ts'
import { inkOf, type Tone } from '../../../core/drawing/tones.ts'

const { points, tone = 'ink' } = defineProps<{ points: readonly Point[]; tone?: Tone; dashed?: boolean }>()

const head = computed(() => {
  const [from, to] = points.slice(-2)
  return `translate(${to.x} ${to.y}) rotate(${(Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI})`
})
</script>

<template>
  <g fill="none" :stroke="inkOf(tone)" stroke-width="6" stroke-linecap="round" stroke-linejoin="round">
    <path :d="pathThrough(points)" :stroke-dasharray="dashed ? '4 12' : undefined" />
    <path d="M-14 -12L0 0L-14 12" :transform="head" />
  </g>
</template>
