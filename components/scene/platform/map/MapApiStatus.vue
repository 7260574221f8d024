<script setup lang="ts">
/** The result of a cluster without customers: whether its API answers, and the calls that still go to a dead server. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitIcon from '../../kit/KitIcon.vue'
import { centreOf } from '../../kit/layout.ts'
import MapResult from '../../map/MapResult.vue'
import { stableComputed } from '../../stable.ts'
import { lastLostControlPlanesOf } from '../api-outage.ts'
import { apiStatusOf, storeLossText } from '../labels.ts'
import { vmBox } from '../layout.ts'
import type { PlatformMap } from './layout.ts'
import { inwardsOf } from './routes.ts'

const { view, layout } = defineProps<{ view: PlatformView; layout: PlatformMap }>()

const status = stableComputed(() => apiStatusOf(view))
const centre = computed(() => centreOf(layout.result))
const lostCalls = stableComputed(() =>
  (view.controlPlane.isDisrupted && view.controlPlane.answers ? lastLostControlPlanesOf(view) : []).map(vm => {
    const [box, inwards] = [vmBox(layout, vm.name, vm.site)!, inwardsOf(layout, vm.site)]
    const [x, y] = [centreOf(box).x, layout.result.y + (inwards === 0 ? 0 : 30)]
    return [
      { x: centre.value.x - (inwards * layout.result.width) / 2, y },
      { x, y },
      { x, y: box.y + box.height + 4 },
    ]
  }),
)
</script>

<template>
  <KitArrow v-for="(points, i) in lostCalls" :key="i" :points="points" tone="bad" />
  <MapResult
    :layout="layout"
    :headline="status.text"
    :tone="status.tone"
    :detail="storeLossText(view)"
    detail-tone="bad"
  />
  <KitIcon
    v-if="!storeLossText(view)"
    :name="status.icon"
    :tone="status.tone"
    :x="centre.x"
    :y="centre.y + 28"
    :size="96"
  />
</template>
