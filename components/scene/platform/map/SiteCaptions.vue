<script setup lang="ts">
/** What the map writes inside a site: captions, the count of its pods, what they wait for, or the operator's call. */
import { computed } from 'vue'
import { plural } from '../../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitChip from '../../kit/KitChip.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, inset } from '../../kit/layout.ts'
import { stableItems } from '../../stable.ts'
import { isSiteLost, soleSpreadConstraintOf } from '../contents.ts'
import { siteLayoutOf } from '../layout.ts'
import { isOperatorCalling, promotionWaitText } from '../operator-call.ts'
import OperatorCall from '../OperatorCall.vue'
import { spreadCountOf } from '../spread.ts'
import { awaitedPodOf, evictionWaitText, outOfServiceText } from '../workload-fates.ts'
import { CAPTION_SIZE, captionsOf, MAX_CAPTIONS_IN_ROW, podsOf, within } from './captions.ts'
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
const captions = stableItems(() => captionsOf(view, layout, site, showsRole))
const comparesWorkloads = computed(() => layout.grouping === 'workload' && inwardsOf(layout, site) !== 0)
const wait = computed(() => (comparesWorkloads.value ? evictionWaitText(view, site) : promotionWaitText(view, site)))
/** Under a StatefulSet's old pod: the doubt that keeps it from being replaced, then the taint that settles it. */
const remarks = stableItems(() => {
  // A crowded row has captions in their place.
  if (!comparesWorkloads.value || view.workloads.length > MAX_CAPTIONS_IN_ROW) return []
  return siteLayout.value.columns.flatMap(({ name, box }) => {
    const workload = view.workloads.find(each => each.name === name)!
    const isAwaited = podsOf(view, layout, site, name).includes(awaitedPodOf(view, name)!)
    const text = isAwaited ? 'vraiment mort\u202F?' : outOfServiceText(view, workload, site)
    const point = { x: centreOf(box).x, y: layout.rows.requests - 2 }
    return text ? [within(inset(layout.lanes[site].below, 14), text, point)] : []
  })
})
/** Between two sites, nothing is in the way of a call to the other one's API. */
const reach = computed(() => (view.sites.length === 2 && siteLayout.value.vms.length === 0 ? layout.middle.width : 0))
const podCount = computed(() => {
  // Votes for the third site pass where it is written.
  if (!soleSpreadConstraintOf(view) || (view.sites.length > 2 && view.store?.voteMessages.length)) return null
  const count = spreadCountOf(view, site)
  if (count === null) return { text: 'ignoré', remark: 'par la contrainte' }
  const text = plural(count, 'pod', 'pods')
  if (isSiteLost(view, site)) return { text, remark: count === 0 ? 'la zone compte encore' : 'à l’arrêt' }
  // A new pod is counted before the Service sends it any customer.
  const isStarting = siteLayout.value.pods.some(pod => !view.service?.endpoints.some(({ name }) => name === pod.name))
  const load = view.service?.loads.find(each => each.site === site && each.inflow > each.capacity)
  const remark = load && !isStarting ? `${Math.round((100 * load.inflow) / load.capacity)}\u00A0% de charge` : ''
  return { text, remark, tone: 'bad' as const }
})
</script>

<template>
  <g pointer-events="none">
    <KitText v-for="(caption, i) in captions" :key="i" v-bind="caption" :size="comparesWorkloads ? 24 : CAPTION_SIZE" />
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
    <KitChip v-for="remark in remarks" :key="remark.x" v-bind="remark" :size="24" tone="warning" hollow round />
    <g v-if="note && podCount" class="pod-count" :transform="`translate(${centreOf(note).x} ${centreOf(note).y})`">
      <KitText :text="podCount.text" :y="-12" :size="60" :width="note.width - 16" />
      <KitText :text="podCount.remark" :y="42" :size="CAPTION_SIZE" :width="note.width" :tone="podCount.tone" />
    </g>
    <OperatorCall
      v-else-if="note && isOperatorCalling(view, siteLayout)"
      v-bind="{ view, site, reach }"
      :box="note"
      :is-mirrored="inwardsOf(layout, site) > 0"
    />
  </g>
</template>
