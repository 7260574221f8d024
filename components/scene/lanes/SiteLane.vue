<script setup lang="ts">
/** A site's network: a wire with a branch towards each machine. While the others wait for the site, a clock instead. */
import { computed } from 'vue'
import KitClock from '../kit/KitClock.vue'
import type { Point } from '../kit/layout.ts'
import { LANE_HEIGHT, type Lane } from './layout.ts'

const { lane, machines } = defineProps<{
  lane: Lane
  machines: readonly Point[]
  lost: boolean
  /** For how long the others have been waiting, µs; 0 if they are not. */
  waited: number
}>()

const wire = computed(() => {
  const branches = machines.map(({ x, y }) => `M${x} ${lane.y}v${(Math.sign(y - lane.y) * LANE_HEIGHT) / 2}`)
  return `M${lane.left} ${lane.y}H${lane.right}${branches.join('')}`
})
</script>

<template>
  <KitClock v-if="waited > 0" :x="(lane.left + lane.right) / 2 - 70" :y="lane.y" :elapsed="waited" />
  <path v-else-if="!lost" :d="wire" fill="none" stroke="var(--link)" stroke-width="3" />
</template>
