<script setup lang="ts">
/** The cluster's health as users see it: happy or sad faces for the customers, or for each application. */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { boxAround, centreOf, grid, type Box } from '../kit/layout.ts'
import { podGroupingOf } from './contents.ts'
import { workloadRowsOf } from './map/workload-rows.ts'
import { iconOf } from './pod-appearance.ts'
import { customersText, storeLossText } from './labels.ts'
import { FACES_WIDTH } from './result-boxes.ts'
import { useShownTraffic } from './useShownTraffic.ts'
import { isTraitUnderName, traitOf } from './workload-fates.ts'
import KitButton from '../kit/KitButton.vue'
import KitChip from '../kit/KitChip.vue'
import KitText from '../kit/KitText.vue'
import KitFaces from '../kit/KitFaces.vue'
import KitIcon from '../kit/KitIcon.vue'
import type { MapLayout } from '../map/layout.ts'
import MapResult from '../map/MapResult.vue'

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
const applications = computed(() => {
  const isLossTheOnlyFault = lossLine.value && view.workloads.every(({ alive }) => alive > 0)
  if (podGroupingOf(view) !== 'workload' || isLossTheOnlyFault) return []
  const cells = grid(area.value, view.workloads.length)
  return workloadRowsOf(view, map?.rows.requests ?? 0).map(({ workload, y, height }, i) => {
    const { name, alive: runningPodCount } = workload
    const trait = isTraitUnderName(view) ? traitOf(workload) : ''
    const place = map ? { x: centreOf(box).x, y } : centreOf(cells[i])
    const isPartlyFailing = name === view.service?.name && traffic.value.failed > 0
    const [face, tone] =
      runningPodCount === 0
        ? (['smiley-sad', 'bad'] as const)
        : isPartlyFailing
          ? (['smiley-meh', 'warning'] as const)
          : (['smiley', 'good'] as const)
    return { name, isServing: runningPodCount > 0, face, tone, icon: iconOf(view, name), trait, height, ...place }
  })
})
/** An application VM's losses are on its timeline. Any other takes the place of the good news. */
const lossLine = computed(() => {
  const { service, vms } = view
  const isServingAll = service === null || service.failed + service.degraded === 0
  if (!isServingAll || vms.some(vm => vm.role === 'app')) return ''
  return storeLossText(view)
})
const customersLine = computed(() => lossLine.value || customersText(view.service!))
const shownLine = computed(() => (isBehind.value ? ' ' : customersLine.value))
/** The sentence breaks before what happens to the customers, or before what etcd has lost. */
const mapLines = computed(() => {
  const [headline, detail] = shownLine.value.split(/ (?=sans |servi|attendent|perdue?s?$)|(?<=a perdu) /)
  const { failed, degraded } = traffic.value
  const tone = failed > 0 || lossLine.value ? 'bad' : degraded > 0 ? 'warning' : 'good'
  return { headline, detail, tone: highlight || lossLine.value ? tone : undefined } as const
})
const applicationsLabel = computed(() =>
  applications.value.map(({ name, isServing }) => `${name} : ${isServing ? 'répond' : 'sans réponse'}`).join(', '),
)
</script>

<template>
  <g
    v-for="{ name, face, icon, tone, x, y, height, trait } in applications"
    :key="name"
    :transform="`translate(${x} ${y})`"
  >
    <template v-if="map">
      <KitIcon :name="face" :x="-84" :size="Math.min(54, height)" :tone="tone" />
      <KitText :text="name" :x="-50" :y="trait ? -14 : 0" :size="32" :width="box.width / 2 + 46" anchor="start" />
      <KitText v-if="trait" :text="trait" :x="-50" :y="16" :size="24" anchor="start" regular />
      <path
        v-if="name !== applications[0].name"
        :d="`M${-box.width / 2} ${-height / 2}h${box.width}`"
        stroke="var(--link)"
        stroke-width="1.5"
      />
    </template>
    <template v-else>
      <KitIcon :name="face" :y="-box.height * 0.2" :size="box.height * 0.58" :tone="tone" />
      <KitIcon :name="icon" :y="box.height * 0.3" :size="box.height * 0.4" />
    </template>
  </g>
  <KitButton
    v-if="view.service"
    class="users"
    :box="area"
    :label="applicationsLabel || customersLine"
    :interactive="interactive"
    @open="emit('open', view.service.name)"
  >
    <MapResult v-if="map && applications.length === 0" v-bind="{ ...faces, ...mapLines }" :layout="map" />
    <KitFaces
      v-else-if="applications.length === 0"
      :box="area"
      v-bind="faces"
      :text="shownLine"
      :tone="lossLine ? 'bad' : undefined"
    />
  </KitButton>
  <g v-if="growth > 0" :transform="`translate(${growthPoint.x} ${growthPoint.y})`">
    <KitChip :text="`+${growth}\u00A0%`" :y="-18" :size="32" tone="gold" round />
    <KitText text="de charge" :y="34" />
  </g>
</template>
