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

/** Puts the name under the records that leave to the right. */
const ROUTE_CLEARANCE = 34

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
  const [left, right] = [x - SHOP_RADIUS - 4, x + SHOP_RADIUS + 4]
  const sendsRight = layout.mode !== 'portrait' && Object.values(layout.cards).some(card => card.x > x)
  if (sendsRight && layout.hasShopsOnSites && layout.sites[site]?.x === 0)
    return { x: left, y, width: left - 12, anchor: 'end' } as const
  return {
    x: right,
    y: y + (sendsRight ? ROUTE_CLEARANCE : 0),
    width: layout.width - right - 12,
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
