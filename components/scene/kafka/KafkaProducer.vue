<script setup lang="ts">
/** The pod of the producers that run on a site. It is named where the upper floor has room for that. */
import { computed } from 'vue'
import KitPod from '../kit/KitPod.vue'
import KitText from '../kit/KitText.vue'
import { isMiddleSite } from '../lanes/map-routes.ts'
import { isMap } from '../map/layout.ts'
import type { KafkaLayout } from './layout.ts'
import { clientPlace } from './routes.ts'

// `awaited`: the dead broker whose answer a producer still waits for.
const { layout, site } = defineProps<{ layout: KafkaLayout; site: string; lost: boolean; awaited?: string }>()

const place = computed(() => clientPlace(layout, site))
</script>

<template>
  <KitPod v-if="!isMap(layout) || !isMiddleSite(layout, site)" :x="place.x" :y="place.y" :r="24" :lost="lost" />
  <KitText
    v-if="layout.brokerStyle === 'compact'"
    :text="awaited ? `le producteur attend ${awaited}` : 'producteur'"
    v-bind="{ x: place.x, y: place.y - 44, size: 26, width: layout.lanes[site].above.width }"
    :anchor="site === layout.siteNames[0] ? 'start' : 'end'"
    :tone="awaited ? 'warning' : 'ink'"
  />
</template>
