<script setup lang="ts">
/** The customers' faces, and how many of them get no answer. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitButton from '../../kit/KitButton.vue'
import KitFaces from '../../kit/KitFaces.vue'
import KitHighlight from '../../kit/KitHighlight.vue'
import KitText from '../../kit/KitText.vue'
import { boxAround, centreOf, inset, type Box } from '../../kit/layout.ts'
import { customersText, faceCountOf } from '../labels.ts'
import type { Target } from '../menu-items.ts'
import { useShownTraffic } from '../useShownTraffic.ts'
import type { RequestLayout } from './layout.ts'

const { view, layout, awaitsRequests } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  focus: readonly string[]
  /** Playback is pausing on a change of the traffic, which the requests show before the faces do. */
  awaitsRequests: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const TEXT_HEIGHT = 42

const traffic = useShownTraffic(
  () => view.service!,
  () => awaitsRequests,
)
/** While the faces are behind the requests, their sentence would be false. */
const isCurrent = computed(() => customersText(traffic.value) === customersText(view.service!))
const tone = computed(() => (traffic.value.failed > 0 ? 'bad' : traffic.value.degraded > 0 ? 'warning' : 'good'))
const places = computed(() => {
  const { y, height, width } = layout.result
  const { x } = centreOf(layout.result)
  const faceSize = height - TEXT_HEIGHT
  return {
    faces: boxAround({ x, y: y + 2 + faceSize / 2 }, faceCountOf(traffic.value) * faceSize, faceSize),
    text: { x, y: y + height - TEXT_HEIGHT / 2, width },
  }
})
</script>

<template>
  <KitHighlight v-if="focus.includes('clients')" :box="inset(layout.result, -10, -2)" />
  <KitButton
    class="users"
    :box="layout.result"
    :label="customersText(traffic)"
    :interactive="interactive"
    @open="emit('open', { kind: 'service', name: traffic.name }, layout.result)"
  >
    <KitFaces
      :box="places.faces"
      :served="traffic.served / traffic.rate"
      :waiting="traffic.degraded / traffic.rate"
      :count="faceCountOf(traffic)"
    />
    <KitText v-if="isCurrent" :text="customersText(traffic)" v-bind="places.text" :size="30" :tone="tone" />
  </KitButton>
</template>
