<script setup lang="ts">
/** A site's lane: for how long the others have been waiting for the site, or else the wires that messages follow. */
import { computed } from 'vue'
import { spanText } from '../../../sim/ui/numbers.ts'
import KitText from '../kit/KitText.vue'
import type { Point } from '../kit/layout.ts'
import { isMap, MAP_RADIUS } from '../map/layout.ts'
import { LANE_HEIGHT, type LaneLayout } from './layout.ts'
import { isMiddleSite } from './map-routes.ts'

const { layout, site, machines, joinsMiddle } = defineProps<{
  layout: LaneLayout
  site: string
  machines: readonly Point[]
  lost: boolean
  /** For how long the others have been waiting, µs; 0 if they are not. */
  waited: number
  /** On the map, a middle site is drawn. */
  joinsMiddle?: boolean
}>()

const MIN_SENTENCE_WIDTH = 260

const lane = computed(() => layout.lanes[site])
const wire = computed(() => {
  const { left, right, entryX, y } = lane.value
  const branches = machines.map(machine => {
    const gap = Math.abs(machine.y - y) - MAP_RADIUS
    const length = isMap(layout) && gap <= 1.5 * LANE_HEIGHT ? gap : LANE_HEIGHT / 2
    return `M${entryX} ${y}H${machine.x}v${Math.sign(machine.y - y) * length}`
  })
  if (!isMap(layout)) {
    const drop = lane.value.bypass ? `M${lane.value.bypass.x} ${y}V${lane.value.bypass.y}` : ''
    return `M${left} ${y}H${right}${branches.join('')}${drop}`
  }
  const voters = machines.filter(machine => machine.y < y)
  const toMiddle = joinsMiddle && voters.length === 1 ? `M${entryX} ${voters[0].y}H${voters[0].x}` : ''
  return branches.join('') + toMiddle
})
</script>

<template>
  <template v-if="!isMap(layout) || !isMiddleSite(layout, site)">
    <KitText
      v-if="waited > 0"
      v-bind="{ x: (lane.left + lane.right) / 2, y: lane.y, size: 26, width: lane.above.width }"
      :text="
        lost
          ? `muet${lane.above.width < MIN_SENTENCE_WIDTH ? '' : ' depuis'} ${spanText(waited)}`
          : `${spanText(waited)} de retard`
      "
      :tone="lost ? 'ink' : 'bad'"
    />
    <path v-else-if="!lost" :d="wire" fill="none" stroke="var(--link)" stroke-width="3" />
  </template>
</template>
