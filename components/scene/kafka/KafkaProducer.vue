<script setup lang="ts">
/** The pod of the producers that run on a site. It is named where the lower floor has room for that. */
import { computed } from 'vue'
import KitPod from '../kit/KitPod.vue'
import KitText from '../kit/KitText.vue'
import { isLeftSite, isMiddleSite, withoutCorridor } from '../lanes/map-routes.ts'
import { isMap, MAP_RADIUS } from '../map/layout.ts'
import type { KafkaLayout } from './layout.ts'
import { clientPlace } from './routes.ts'

// `awaited`: the dead broker whose answer a producer still waits for.
const { layout, site } = defineProps<{ layout: KafkaLayout; site: string; lost: boolean; awaited?: string }>()

const place = computed(() => clientPlace(layout, site))
const label = computed(() => {
  if (!isMap(layout) || layout.brokerStyle !== 'upstairs') return undefined
  const floor = withoutCorridor(layout, site)
  const side = isLeftSite(layout, site)
    ? ({ x: floor.x + floor.width, anchor: 'end' } as const)
    : ({ x: floor.x, anchor: 'start' } as const)
  return { ...side, y: place.value.y + MAP_RADIUS, width: floor.width }
})
</script>

<template>
  <g v-if="!isMap(layout) || !isMiddleSite(layout, site)">
    <KitPod :x="place.x" :y="label?.y ?? place.y" :r="label ? MAP_RADIUS : 24" :lost="lost" />
    <KitText v-if="label" v-bind="label" text="producteur" />
    <KitText
      v-if="label && awaited"
      v-bind="label"
      :text="`attend encore ${awaited}`"
      :y="label.y + 32"
      tone="warning"
    />
  </g>
</template>
