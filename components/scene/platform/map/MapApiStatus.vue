<script setup lang="ts">
/** The result of a cluster without customers: its votes and the calls to a dead server, or whether its API answers. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitChip from '../../kit/KitChip.vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitTally from '../../kit/KitTally.vue'
import { centreOf } from '../../kit/layout.ts'
import MapResult from '../../map/MapResult.vue'
import { stableComputed } from '../../stable.ts'
import { lastLostControlPlanesOf } from '../api-outage.ts'
import { apiStatusOf, storeLossText } from '../labels.ts'
import { vmBox } from '../layout.ts'
import { tallyOf } from '../votes.ts'
import type { PlatformMap } from './layout.ts'

const { view, layout } = defineProps<{ view: PlatformView; layout: PlatformMap; showsTally: boolean }>()

const status = stableComputed(() => apiStatusOf(view))
const centre = computed(() => centreOf(layout.result))
const lostCalls = stableComputed(() =>
  (view.controlPlane.isDisrupted && view.controlPlane.answers ? lastLostControlPlanesOf(view) : []).map(vm => {
    const { x, y } = centreOf(vmBox(layout, vm.name, vm.site)!)
    return [layout.result.y, y + 52].map(y => ({ x, y }))
  }),
)
const loss = computed(() => storeLossText(view))
</script>

<template>
  <template v-if="showsTally">
    <g v-for="(points, i) in lostCalls" :key="i">
      <KitArrow :points="points" tone="bad" dashed />
      <KitChip text="appels" v-bind="points[0]" :size="24" tone="bad" round />
    </g>
    <g :transform="`translate(${centre.x} ${centre.y + 18}) scale(1.75)`">
      <KitTally v-bind="tallyOf(view)!" :width="layout.width / 2" />
    </g>
  </template>
  <template v-else>
    <MapResult :layout="layout" :headline="status.text" :tone="status.tone" :detail="loss" detail-tone="bad" />
    <KitIcon v-if="!loss" :name="status.icon" :tone="status.tone" :x="centre.x" :y="centre.y + 28" :size="96" />
  </template>
</template>
