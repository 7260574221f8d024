<script setup lang="ts">
/**
 * What a site's row says of a workload, beyond its pods. A StatefulSet's pod is drawn inside its node, which someone
 * must declare out of service.
 */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitText from '../../kit/KitText.vue'
import KitVm from '../../kit/KitVm.vue'
import { centreOf, type Box } from '../../kit/layout.ts'
import { measureText } from '../../kit/text.ts'
import { stableComputed } from '../../stable.ts'
import { sliceOf } from '../layout.ts'
import { rowTextOf, statefulNodeOf } from '../workload-fates.ts'
import type { PlatformMap } from './layout.ts'
import { inwardsOf } from './routes.ts'

const { view, layout, name, site, box, hasPods } = defineProps<{
  view: PlatformView
  layout: PlatformMap
  name: string
  site: string
  /** The part of the row that the pods leave free. */
  box: Box
  hasPods: boolean
}>()

/** Of a card, for its icon and its margins. */
const HEADING_PADDING = 60
const GAP = 10
const MIN_TEXT_WIDTH = 120

const card = stableComputed(() => {
  const node = statefulNodeOf(view, name, site)
  if (!node) return undefined
  const isLeft = inwardsOf(layout, site) > 0
  const heading = hasPods ? node.name : `${node.name} hors service`
  const width = Math.min(box.width, measureText(heading, 24) + HEADING_PADDING)
  const look = { name: heading, lost: !node.running }
  if (!hasPods) return { ...look, box: sliceOf(box, isLeft ? 'left' : 'right', 0, width) }
  // The pod's slot is square, and the heading is on its left.
  const podX = isLeft ? box.x + box.width : box.x - box.height
  return { ...look, box: { ...box, x: podX - width + GAP / 2, width: width + box.height } }
})
const label = stableComputed(() => {
  const taken = card.value?.box
  const isLeft = inwardsOf(layout, site) > 0
  const x = isLeft ? (taken?.x ?? box.x + box.width) - GAP : (taken ? taken.x + taken.width : box.x) + GAP
  const width = isLeft ? x - box.x : box.x + box.width - x
  const place = { x, y: centreOf(box).y, width, anchor: isLeft ? 'end' : 'start' } as const
  return width < MIN_TEXT_WIDTH ? undefined : { ...rowTextOf(view, name, site), ...place }
})
</script>

<template>
  <g class="workload-row" :data-name="name" pointer-events="none">
    <KitVm v-if="card" v-bind="card" />
    <KitText v-if="label?.text" v-bind="label" :size="26" />
  </g>
</template>
