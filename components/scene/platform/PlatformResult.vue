<script setup lang="ts">
/**
 * Shows the Kubernetes cluster's health as users see it: happy or sad faces for the customers or for each application,
 * or the API server's status and downtime when no customer traffic (`view.service`) is simulated.
 */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { boxAround, centreOf, grid, inset, type Box } from '../kit/layout.ts'
import { podGroupingOf } from './contents.ts'
import { iconOf } from './pod-appearance.ts'
import { customersText, faceCountOf, storeLossText } from './labels.ts'
import { useShownTraffic } from './useShownTraffic.ts'
import KitButton from '../kit/KitButton.vue'
import KitChip from '../kit/KitChip.vue'
import KitText from '../kit/KitText.vue'
import KitFaces from '../kit/KitFaces.vue'
import KitHighlight from '../kit/KitHighlight.vue'
import KitIcon from '../kit/KitIcon.vue'
import ApiStatus from './ApiStatus.vue'

const { view, box, awaitsRequests } = defineProps<{
  view: PlatformView
  box: Box
  highlight: boolean
  /** Keeps the API's downtime displayed once the failure is fully repaired. */
  detail: boolean
  hidesDurations?: boolean
  /** Playback is pausing on a change of the traffic, which the requests show before the faces do. */
  awaitsRequests?: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [service: string] }>()

const traffic = useShownTraffic(
  () => view.service!,
  () => awaitsRequests,
)
const area = computed(() => boxAround(centreOf(box), Math.min(440, box.width), box.height))
/** In per cent, if the traffic last changed because more customers came. It needs room beside the faces. */
const growth = computed(() => {
  if (!view.service || box.width - area.value.width < 300) return 0
  const { served, degraded, failed } = view.service.previous
  return Math.round(100 * (view.service.rate / (served + degraded + failed || view.service.rate) - 1))
})
const applications = computed(() => {
  if (podGroupingOf(view) !== 'workload') return []
  const cells = grid(area.value, view.workloads.length)
  return view.workloads.map(({ name, alive: runningPodCount }, i) => {
    const isPartlyFailing = name === view.service?.name && traffic.value.failed > 0
    const [face, tone] =
      runningPodCount === 0
        ? (['smiley-sad', 'bad'] as const)
        : isPartlyFailing
          ? (['smiley-meh', 'warning'] as const)
          : (['smiley', 'good'] as const)
    return { name, isServing: runningPodCount > 0, face, tone, icon: iconOf(view, name), ...centreOf(cells[i]) }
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
/** Blank while the faces are behind the requests: the old sentence is false, and the new one would come too soon. */
const shownLine = computed(() =>
  customersText(traffic.value) === customersText(view.service!) ? customersLine.value : ' ',
)
const applicationsLabel = computed(() =>
  applications.value.map(({ name, isServing }) => `${name} : ${isServing ? 'répond' : 'sans réponse'}`).join(', '),
)
</script>

<template>
  <KitHighlight v-if="highlight" :box="inset(area, -10, 0)" />
  <KitButton
    v-if="view.service"
    class="users"
    :box="area"
    :label="applicationsLabel || customersLine"
    :interactive="interactive"
    @open="emit('open', view.service.name)"
  >
    <g v-for="{ name, face, icon, tone, x, y } in applications" :key="name">
      <KitIcon :name="face" :x="x" :y="y - box.height * 0.2" :size="box.height * 0.58" :tone="tone" />
      <KitIcon :name="icon" :x="x" :y="y + box.height * 0.3" :size="box.height * 0.4" />
    </g>
    <KitFaces
      v-if="applications.length === 0"
      :box="area"
      :served="traffic.served / traffic.rate"
      :waiting="traffic.degraded / traffic.rate"
      :count="faceCountOf(traffic)"
      :text="shownLine"
      :tone="lossLine ? 'bad' : undefined"
    />
  </KitButton>
  <ApiStatus v-else-if="view.controlPlane.members > 0" v-bind="{ view, detail, hidesDurations }" :box="area" />
  <g v-if="growth > 0" :transform="`translate(${area.x + area.width + 76} ${centreOf(area).y})`">
    <KitChip :text="`+${growth}\u00A0%`" :y="-18" :size="32" tone="gold" round />
    <KitText text="de charge" :y="34" />
  </g>
</template>
