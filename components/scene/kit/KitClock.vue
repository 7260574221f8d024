<script setup lang="ts">
/** The simulated time that has passed during a wait that playback skips. It starts at x; unlabelled, it is 200 wide. */
import { SECOND, spanText, type Micros } from '../../../sim/ui/numbers.ts'
import KitIcon from './KitIcon.vue'
import KitText from './KitText.vue'

defineProps<{
  x: number
  y: number
  elapsed: Micros
  /** Comes before the time, such as « coupé depuis ». */
  label?: string
}>()
</script>

<template>
  <g class="wait-clock" :transform="`translate(${x} ${y})`">
    <KitIcon name="clock" :x="20" :size="40" />
    <KitText
      :text="`${label ?? ''} ${spanText(Math.floor(elapsed / SECOND) * SECOND)}`.trim()"
      :x="48"
      anchor="start"
    />
  </g>
</template>
