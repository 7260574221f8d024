<script setup lang="ts">
/** Draws a site's load balancer, with a badge if it holds a VIP, or if a DNS cache still leads clients to it. */
import { computed } from 'vue'
import type { EntryPointView } from '../../../../sim/ui/platform.ts'
import { boxAround, centreOf, type Box } from '../../kit/layout.ts'
import KitChip from '../../kit/KitChip.vue'
import LoadBalancerPlate from '../LoadBalancerPlate.vue'
import { loadBalancerPlateOf } from './map/routes.ts'

const { addresses, site, box, inwards } = defineProps<{
  addresses: readonly EntryPointView['api'][]
  site: string
  box: Box
  /** The side that has the name: 1 for the right, -1 for the left. Absent where requests pass along the foot. */
  inwards?: number
  lost: boolean
  highlight: boolean
}>()

/** Where requests pass along the plate's foot, it is taller. */
const PHONE_HEIGHT = 100
/** The badge is above the name, clear of the requests that cross the icon. */
const BADGE_OFFSET = { x: 34, y: 14 }

const plate = computed(() => {
  const onMap = loadBalancerPlateOf(box)
  return inwards === undefined ? boxAround(centreOf(box), onMap.width, PHONE_HEIGHT) : onMap
})
const badge = computed(() => ({
  text: addresses
    .filter(({ kind, sites, holders }) => (kind === 'vip' ? holders : sites).includes(site))
    .map(({ kind }) => kind.toUpperCase())
    .join(' '),
  x: centreOf(box).x + (inwards || 1) * BADGE_OFFSET.x,
  y: plate.value.y - BADGE_OFFSET.y,
}))
/** A VIP that both sides hold is a fault. */
const isVipShared = computed(() => addresses.some(({ kind, holders }) => kind === 'vip' && holders.length > 1))
</script>

<template>
  <g class="load-balancer" :class="{ 'on-dark': lost }">
    <LoadBalancerPlate v-bind="{ inwards, lost, highlight }" :box="plate" />
    <KitChip
      v-if="badge.text"
      v-bind="badge"
      :size="24"
      :tone="lost ? 'bad' : isVipShared && badge.text === 'VIP' ? 'warning' : 'good'"
      round
    />
  </g>
</template>
