<script setup lang="ts">
/** The cluster's health as users see it: happy or sad faces for the customers. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { boxAround, centreOf, type Box } from '../../kit/layout.ts'
import { hasLoadGauge } from '../contents.ts'
import { customersText, storeLossText } from '../labels.ts'
import { FACES_WIDTH } from './result-boxes.ts'
import { useShownTraffic } from '../useShownTraffic.ts'
import KitButton from '../../kit/KitButton.vue'
import KitChip from '../../kit/KitChip.vue'
import KitText from '../../kit/KitText.vue'
import KitFaces from '../../kit/KitFaces.vue'
import type { MapLayout } from '../../map/layout.ts'
import MapResult from '../../map/MapResult.vue'

const { view, box, map, highlight, awaitsRequests } = defineProps<{
  view: PlatformView
  box: Box
  highlight: boolean
  map?: MapLayout
  /** Playback is pausing on a change of the traffic, which the requests show before the faces do. */
  awaitsRequests?: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [service: string] }>()

const { traffic, faces, isBehind } = useShownTraffic(
  () => view.service!,
  () => awaitsRequests,
)
const area = computed(() => boxAround(centreOf(box), Math.min(FACES_WIDTH, box.width), box.height))
/** In per cent, if the traffic last changed because more customers came. It needs room beside the faces. */
const growth = computed(() => {
  const hasRoom = map ? view.sites.length < 3 && view.pods.every(pod => pod.node) : box.width - area.value.width >= 300
  if (!view.service || !hasRoom) return 0
  const { served, degraded, failed } = view.service.previous
  return Math.round(100 * (view.service.rate / (served + degraded + failed || view.service.rate) - 1))
})
const growthPoint = computed(() =>
  map ? centreOf(map.middle) : { ...centreOf(box), x: area.value.x + area.value.width + 76 },
)
/** Beside gauges, a second percentage would be taken for theirs, so the badge gives a cause instead. */
const growthTexts = computed(() => {
  if (!hasLoadGauge(view)) return [`+${growth.value}\u00A0%`, 'de charge']
  return map ? ['un projet de plus'] : ['un projet', 'de plus']
})
/** An application VM's losses are on its timeline. Any other takes the place of the good news. */
const lossLine = computed(() => {
  const { service, vms } = view
  const isServingAll = service === null || service.failed + service.degraded === 0
  if (!isServingAll || vms.some(vm => vm.role === 'app')) return ''
  return storeLossText(view)
})
/** Among several applications, the faces are those of one only, which may be well while another is stopped. */
const subject = computed(() => (view.workloads.length > 1 && view.database === '' ? view.service!.workload : ''))
const customersLine = computed(() => {
  const prefix = subject.value && `${subject.value}\u00A0: `
  return lossLine.value || prefix + customersText(view.service!)
})
const shownLine = computed(() => (isBehind.value ? ' ' : customersLine.value))
/** The sentence breaks after its subject, before what happens to the customers, or before what etcd has lost. */
const mapLines = computed(() => {
  const lineBreak =
    subject.value && !lossLine.value ? /\u00A0: / : / (?=sans |servi|attendent|perdue?s?$)|(?<=a perdu) /
  const [headline, detail] = shownLine.value.split(lineBreak)
  const { failed, degraded } = traffic.value
  const tone = failed > 0 || lossLine.value ? 'bad' : degraded > 0 ? 'warning' : 'good'
  return { headline, detail, tone: highlight || lossLine.value ? tone : undefined } as const
})
</script>

<template>
  <KitButton
    v-if="view.service"
    class="users"
    :box="area"
    :label="customersLine"
    :interactive="interactive"
    @open="emit('open', view.service.name)"
  >
    <MapResult v-if="map" v-bind="{ ...faces, ...mapLines }" :layout="map" />
    <KitFaces v-else :box="area" v-bind="faces" :text="shownLine" :tone="lossLine ? 'bad' : undefined" />
  </KitButton>
  <g v-if="growth > 0" :transform="`translate(${growthPoint.x} ${growthPoint.y})`">
    <KitChip :text="growthTexts[0]" :y="-18" :size="30" tone="gold" round />
    <KitText v-if="growthTexts[1]" :text="growthTexts[1]" :y="34" />
  </g>
</template>
