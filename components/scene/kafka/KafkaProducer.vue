<script setup lang="ts">
/** The pod of a site's producers. A simulated client outlives its site, so it is never drawn as lost. */
import { computed } from 'vue'
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import KitPod from '../kit/KitPod.vue'
import KitText from '../kit/KitText.vue'
import { producerLabel } from './footer.ts'
import type { KafkaLayout } from './layout.ts'
import { SHOP_RADIUS } from './routes.ts'

const { cluster, layout, site } = defineProps<{ cluster: KafkaView; layout: KafkaLayout; site: string }>()

const place = computed(() => layout.shops[site])
const text = computed(() => {
  const isTogether = (other: string) => layout.shops[other].x === place.value.x
  const producers = cluster.clients.filter(client => client.kind === 'producer' && isTogether(client.site))
  const label = producerLabel(cluster, producers)
  const isDrawnElsewhere = producers.length === 1 && site in layout.sites && !layout.hasShopsOnSites
  return isDrawnElsewhere ? `${label}, sur ${site}` : label
})
const label = computed(() => {
  const { x, y } = place.value
  if (y !== layout.orderY) return { x, y: y + SHOP_RADIUS + 16, width: layout.result.width - 40 }
  const left = x + SHOP_RADIUS + 4
  return {
    x: left,
    y: y + (layout.hasShopsOnSites ? 0 : 18),
    width: layout.width - left - 12,
    anchor: 'start',
  } as const
})
</script>

<template>
  <g class="producer" pointer-events="none">
    <KitPod v-bind="place" :r="SHOP_RADIUS" />
    <KitText v-bind="label" :text="text" :size="26" />
  </g>
</template>
