<script setup lang="ts">
/**
 * The pod of the producers that run on a site. It is large and named where it has the lower floor to itself. A
 * simulated client outlives its site, so the pod is never drawn as lost.
 */
import { computed } from 'vue'
import KitPod from '../kit/KitPod.vue'
import KitText from '../kit/KitText.vue'
import { isMiddleSite } from '../lanes/map-routes.ts'
import { isMap, MAP_RADIUS } from '../map/layout.ts'
import type { KafkaLayout } from './layout.ts'
import { clientPlace } from './routes.ts'

const { layout, site } = defineProps<{ layout: KafkaLayout; site: string; isSiteLost: boolean }>()

const place = computed(() => clientPlace(layout, site))
/** A narrow site has no room beside the pod. */
const label = computed(() => {
  const { x, y } = place.value
  if (layout.mode === 'narrow') return { x, y: y + MAP_RADIUS + 24 }
  const isLeft = x < layout.width / 2
  return { x: x + (isLeft ? -1 : 1) * (MAP_RADIUS + 10), y, anchor: isLeft ? 'end' : 'start' } as const
})
</script>

<template>
  <KitPod
    v-if="!isMap(layout) || !isMiddleSite(layout, site)"
    v-bind="{ x: place.x, y: place.y, r: layout.producerPod ? MAP_RADIUS : 24 }"
  />
  <KitText v-if="layout.producerPod" :text="isSiteLost ? 'épargné' : 'producteur'" v-bind="label" :size="26" />
</template>
