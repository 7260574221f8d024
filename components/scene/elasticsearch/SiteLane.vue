<script setup lang="ts">
/** A site's lane: for how long the others have been waiting for the site, or else the wires that messages follow. */
import { computed } from 'vue'
import { linkName } from '../../../core/drawing/link-name.ts'
import { spanText } from '../../../sim/ui/numbers.ts'
import KitText from '../kit/KitText.vue'
import type { Point } from '../kit/layout.ts'
import { isMap, MAP_RADIUS } from '../map/layout.ts'
import { LANE_HEIGHT, type LaneLayout } from '../lanes/layout.ts'
import { isMiddleSite } from '../lanes/map-routes.ts'

const { layout, site, machines, onlyPeer } = defineProps<{
  layout: LaneLayout
  site: string
  machines: readonly Point[]
  /** Set while two sites are drawn. Their link may leave below the lane, to pass a third site that is still to come. */
  onlyPeer?: string
  lost: boolean
  /** For how long the others have been waiting, µs; 0 if they are not. */
  waited: number
}>()

const MIN_SENTENCE_WIDTH = 260

const lane = computed(() => layout.lanes[site])
/** Where the site's links leave it. The wire goes no further than those, and than the machines. */
const linkXs = computed(() =>
  Object.keys(layout.sites).flatMap(to => layout.links[linkName({ from: site, to })]?.points[0].x ?? []),
)
const wire = computed(() => {
  const { y } = lane.value
  const branches = machines.map(machine => {
    const gap = Math.abs(machine.y - y) - MAP_RADIUS
    const length = isMap(layout) && gap <= 1.5 * LANE_HEIGHT ? gap : LANE_HEIGHT / 2
    return `M${machine.x} ${y}v${Math.sign(machine.y - y) * length}`
  })
  const xs = [...machines.map(({ x }) => x), ...linkXs.value]
  const exit = onlyPeer && layout.links[linkName({ from: site, to: onlyPeer })].points[0]
  const toLink = exit ? `M${exit.x} ${y}V${exit.y}` : ''
  return `M${Math.min(...xs)} ${y}H${Math.max(...xs)}${branches.join('')}${toLink}`
})
</script>

<template>
  <template v-if="!isMap(layout) || !isMiddleSite(layout, site)">
    <KitText
      v-if="waited > 0"
      v-bind="{ x: (lane.left + lane.right) / 2, y: lane.y, size: 26, width: lane.above.width }"
      :text="`muet${lane.above.width < MIN_SENTENCE_WIDTH ? '' : ' depuis'} ${spanText(waited)}`"
    />
    <path v-else-if="!lost" :d="wire" fill="none" stroke="var(--link)" stroke-width="3" />
  </template>
</template>
