<script setup lang="ts">
/** What the map writes inside a site: captions, the count of its pods, what they wait for, or the operator's call. */
import { computed } from 'vue'
import { plural } from '../../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitChip from '../../kit/KitChip.vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf } from '../../kit/layout.ts'
import { stableItems } from '../../stable.ts'
import { isSiteLost, soleSpreadConstraintOf } from '../contents.ts'
import { siteLayoutOf } from '../layout.ts'
import { isOperatorCalling } from '../operator-call.ts'
import OperatorCall from '../OperatorCall.vue'
import { spreadCountOf } from '../spread.ts'
import { awaitedPodOf, evictionWaitText } from '../workload-fates.ts'
import { CAPTION_SIZE, captionsOf, MAX_CAPTIONS_IN_ROW, podsOf } from './captions.ts'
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
const wait = computed(() => (comparesWorkloads.value ? evictionWaitText(view, site) : ''))
/** The columns of the workloads that run nowhere, with the state of their pod here, if there is one. */
const stoppedColumns = stableItems(() =>
  siteLayout.value.columns
    .filter(({ name }) => comparesWorkloads.value && view.workloads.some(w => w.name === name && w.alive === 0))
    .map(({ name, box }) => {
      const pods = podsOf(view, layout, site, name)
      const isReleased = view.nodes.some(node => node.outOfService && pods.some(pod => pod.node === node.name))
      const isAwaited = pods.includes(awaitedPodOf(view, name)!)
      const state = isReleased ? 'hors service' : isAwaited ? 'Terminating' : ''
      // A crowded row has captions in its place.
      const text = view.workloads.length <= MAX_CAPTIONS_IN_ROW ? state : ''
      return { x: centreOf(box).x, text, isEmpty: pods.length === 0 && !isSiteLost(view, site) }
    }),
)
/** Between two sites, nothing is in the way of a call to the other one's API. */
const reach = computed(() => (view.sites.length === 2 && siteLayout.value.vms.length === 0 ? layout.middle.width : 0))
const podCount = computed(() => {
  // Votes for the third site pass where it is written.
  if (!soleSpreadConstraintOf(view) || (view.sites.length > 2 && view.store?.voteMessages.length)) return null
  const count = spreadCountOf(view, site)
  if (count === null) return { text: 'ignorée', remark: 'par la contrainte' }
  const text = plural(count, 'pod', 'pods')
  if (isSiteLost(view, site)) return { text, remark: count === 0 ? 'la zone compte encore' : 'à l’arrêt' }
  const isOverloaded = view.service?.loads.some(load => load.site === site && load.collapsed)
  return { text, remark: isOverloaded ? `débordé${count > 1 ? 's' : ''}` : '', tone: 'bad' as const }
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
      tone="warning"
      hollow
      round
    />
    <template v-for="{ x, text, isEmpty } in stoppedColumns" :key="x">
      <KitIcon v-if="isEmpty" name="hourglass-medium" :x="x" :y="layout.rows.pods" :size="56" tone="bad" />
      <KitChip v-if="text" v-bind="{ x, text }" :y="layout.rows.requests" :size="24" tone="warning" hollow round />
    </template>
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
