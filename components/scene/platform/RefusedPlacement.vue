<script setup lang="ts">
/** The scheduler's attempts to place a Pending pod on a running site, which the spread constraint refuses. */
import type { PlatformView } from '../../../sim/ui/platform.ts'
import KitChip from '../kit/KitChip.vue'
import KitFlow from '../kit/KitFlow.vue'
import KitMessage from '../kit/KitMessage.vue'
import KitPod from '../kit/KitPod.vue'
import { stableComputed } from '../stable.ts'
import { laneYOf } from './customer-flows.ts'
import type { PlatformLayout } from './layout.ts'

const { view, layout } = defineProps<{ view: PlatformView; layout: PlatformLayout }>()

const flows = stableComputed(() => {
  const node = view.nodes.find(({ ready, running }) => ready && running)
  if (!node || !view.controlPlane.answers || !view.pods.some(pod => pod.node === '' && pod.why === 'spread')) return []
  const walls = layout.sites[node.site]
  const [x, y, startX] = [walls.x > 0 ? walls.x - 22 : walls.width + 22, laneYOf(layout) - 6, layout.result.x + 60]
  const route = [
    { x: startX, y: y + 56 },
    { x: startX, y },
    { x, y },
    { x, y: y - 96 },
  ]
  return [{ route, periodMs: 4_500, lingerMs: 2_200 }]
})
</script>

<template>
  <KitFlow v-for="(flow, i) in flows" :key="i" v-slot="{ hasArrived }" :flow="flow">
    <KitMessage class="refused-placement">
      <KitPod :r="32" pending />
      <KitChip v-if="hasArrived" text="refusé" :y="50" :size="24" tone="bad" round />
    </KitMessage>
  </KitFlow>
</template>
