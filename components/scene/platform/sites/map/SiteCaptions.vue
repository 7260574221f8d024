<script setup lang="ts">
/** What the map writes inside a site: captions, the count of its pods, what they wait for, or the operator's call. */
import { computed } from 'vue'
import { plural } from '../../../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import KitChip from '../../../kit/KitChip.vue'
import KitText from '../../../kit/KitText.vue'
import { centreOf, ROOF_OVERHANG } from '../../../kit/layout.ts'
import { stableComputed, stableItems } from '../../../stable.ts'
import { siteLayoutOf } from '../layout.ts'
import { isOperatorCalling, promotionWaitText } from '../operator-call.ts'
import OperatorCall from '../OperatorCall.vue'
import { spreadCountOf } from '../spread.ts'
import { CAPTION_SIZE, captionsOf } from './captions.ts'
import type { PlatformMap } from './layout.ts'
import { inwardsOf } from './routes.ts'

const { view, layout, site, showsRole } = defineProps<{
  view: PlatformView
  layout: PlatformMap
  site: string
  showsRole: boolean
}>()

const siteLayout = computed(() => siteLayoutOf(layout, site))
const note = computed(() => siteLayout.value.note)
const countBox = computed(() => siteLayout.value.podCount)
const captions = stableItems(() => captionsOf(view, layout, site, showsRole))
const wait = computed(() => promotionWaitText(view, site))
const wallToWall = computed(() => layout.middle.width + 2 * ROOF_OVERHANG)
/** Between two sites, only a cut is in the way of a call to the other one's API. */
const reach = computed(() =>
  view.sites.length === 2 && siteLayout.value.vms.length === 0 && !view.links[0].cut ? wallToWall.value : 0,
)
const podCount = stableComputed(() => {
  // Votes pass where it is written.
  if (!countBox.value || view.store?.voteMessages.length) return undefined
  const count = spreadCountOf(view, site)
  if (count === null) return { text: 'ne compte plus' }
  const text = plural(count, 'pod', 'pods')
  const areWorkersStopped = view.vms.every(vm => vm.site !== site || vm.role !== 'node' || vm.status !== 'running')
  if (areWorkersStopped) return { text: count === 0 ? text : `${text} à l’arrêt` }
  // A new pod is counted before the Service sends it any customer.
  const isStarting = siteLayout.value.pods.some(pod => !view.service?.endpoints.some(({ name }) => name === pod.name))
  const load = view.service?.loads.find(each => each.site === site && each.inflow > each.capacity)
  if (!load || isStarting) return { text }
  return { text: `${text} à ${Math.round((100 * load.inflow) / load.capacity)}\u00A0%`, tone: 'bad' as const }
})
</script>

<template>
  <g pointer-events="none">
    <KitText v-for="(caption, i) in captions" :key="i" v-bind="caption" :size="CAPTION_SIZE" />
    <KitChip
      v-if="wait"
      :text="wait"
      :x="centreOf(layout.sites[site]).x"
      :y="layout.rows.messages - 12"
      :size="24"
      :width="layout.lanes[site].above.width"
      tone="warning"
      hollow
      round
    />
    <g v-if="countBox && podCount" class="pod-count" :transform="`translate(${countBox.x} ${countBox.y})`">
      <KitText v-bind="podCount" :x="countBox.width / 2" :y="26" :size="42" :width="countBox.width" />
      <path :d="`M0 ${countBox.height}v-12h${countBox.width}v12`" fill="none" stroke="var(--ink)" stroke-width="3" />
    </g>
    <OperatorCall
      v-if="note && isOperatorCalling(view, siteLayout)"
      v-bind="{ view, site, reach }"
      :box="note"
      :is-mirrored="inwardsOf(layout, site) > 0"
    />
  </g>
</template>
