<script setup lang="ts">
/** The customers' faces, with how many of them get no answer or what became of their purchases. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitButton from '../../kit/KitButton.vue'
import KitFaces from '../../kit/KitFaces.vue'
import KitText from '../../kit/KitText.vue'
import { boxAround, centreOf, splitTop, type Box, type SceneLayout } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import MapResult from '../../map/MapResult.vue'
import { customersText } from '../labels.ts'
import type { Target } from '../menu-items.ts'
import { useShownTraffic } from '../useShownTraffic.ts'
import { customersResultOf, purchasesResultOf, type Result } from './result.ts'

const { view, layout, awaitsRequests, countsPurchases } = defineProps<{
  view: PlatformView
  layout: SceneLayout
  highlight?: boolean
  countsPurchases?: boolean
  /** Playback is pausing on a change of the traffic, which the requests show before the faces do. */
  awaitsRequests: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const TEXT_HEIGHT = 42

const { traffic, faces, isBehind } = useShownTraffic(
  () => view.service!,
  () => awaitsRequests,
)
const result = computed((): Result => {
  if (isBehind.value) return { headline: '', detail: '' }
  return (countsPurchases && purchasesResultOf(view)) || customersResultOf(view.service!)
})
const sentence = computed(() =>
  `${result.value.headline}${result.value.isClause ? ',' : ''} ${result.value.detail}`.trim(),
)
const upright = computed(() => {
  const [row, text] = splitTop(layout.result, layout.result.height - TEXT_HEIGHT)
  return {
    faces: boxAround(centreOf(row), faces.value.count * row.height, row.height),
    text: { ...centreOf(text), width: text.width, size: 30, tone: result.value.tone ?? 'good' },
  }
})
</script>

<template>
  <KitButton
    class="users"
    :box="layout.result"
    :label="sentence || customersText(traffic)"
    :interactive="interactive"
    @open="emit('open', { kind: 'service', name: traffic.name }, layout.result)"
  >
    <MapResult
      v-if="isMap(layout)"
      v-bind="{ ...faces, layout, highlight }"
      :headline="result.headline"
      :detail="result.detail"
      :tone="result.tone"
    />
    <template v-else>
      <KitFaces v-bind="faces" :box="upright.faces" />
      <KitText v-bind="upright.text" :text="sentence" />
    </template>
  </KitButton>
</template>
