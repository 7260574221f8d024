<script setup lang="ts">
/**
 * A site's lane. It says for how long the others have been waiting for the site. Otherwise, on a phone, it has a wire
 * with a branch towards each machine.
 */
import { computed } from 'vue'
import { spanText } from '../../../sim/ui/numbers.ts'
import KitClock from '../kit/KitClock.vue'
import KitText from '../kit/KitText.vue'
import type { Point } from '../kit/layout.ts'
import { isMap } from '../map/layout.ts'
import { LANE_HEIGHT, type LaneLayout } from './layout.ts'
import { isMiddleSite } from './map-routes.ts'

const {
  layout,
  site,
  machines = [],
  lowered,
} = defineProps<{
  layout: LaneLayout
  site: string
  machines?: readonly Point[]
  lost: boolean
  /** For how long the others have been waiting, µs; 0 if they are not. */
  waited: number
  /** Puts that time under the lane. */
  lowered?: boolean
}>()

const lane = computed(() => layout.lanes[site])
const centre = computed(() => ({
  x: (lane.value.left + lane.value.right) / 2,
  y: lane.value.y + (lowered ? 1.5 * LANE_HEIGHT : 0),
}))
const wire = computed(() => {
  const { left, right, y } = lane.value
  const branches = machines.map(machine => `M${machine.x} ${y}v${(Math.sign(machine.y - y) * LANE_HEIGHT) / 2}`)
  return `M${left} ${y}H${right}${branches.join('')}`
})
</script>

<template>
  <template v-if="waited > 0 && !(isMap(layout) && isMiddleSite(layout, site))">
    <KitClock v-if="lost" :x="centre.x - 70" :y="centre.y" :elapsed="waited" />
    <KitText v-else v-bind="centre" :text="`${spanText(waited)} de retard`" :width="lane.above.width" tone="bad" />
  </template>
  <path v-else-if="!lost && !isMap(layout)" :d="wire" fill="none" stroke="var(--link)" stroke-width="3" />
</template>
