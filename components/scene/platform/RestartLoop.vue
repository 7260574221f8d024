<script setup lang="ts">
/** A turning badge at the corner of a pod that its kubelet keeps restarting. */
import { useFlowClock } from '../kit/flow-clock.ts'
import KitIcon from '../kit/KitIcon.vue'

defineProps<{ x: number; y: number; r: number }>()

const TURN_MS = 3_000
const clock = useFlowClock()
</script>

<template>
  <g :transform="`translate(${x + 0.85 * r} ${y + 0.5 * r}) rotate(${(360 * ((clock ?? 0) % TURN_MS)) / TURN_MS})`">
    <circle :r="0.58 * r" fill="var(--surface)" />
    <KitIcon name="arrows-clockwise" :size="r" tone="bad" />
  </g>
</template>
