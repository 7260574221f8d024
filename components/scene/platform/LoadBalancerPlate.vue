<script setup lang="ts">
/** A load balancer as one shape that holds its icon and its name. Requests may cross the icon. */
import { computed } from 'vue'
import { LOST_LOOK } from '../../../core/drawing/tones.ts'
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import { boxAround, centreOf, type Box } from '../kit/layout.ts'
import { loadBalancerIconOf } from './sites/map/routes.ts'

const { box, inwards, lost, highlight } = defineProps<{
  box: Box
  /** The side that has the name: -1 for the left, otherwise the right. */
  inwards?: number
  lost: boolean
  highlight: boolean
}>()

const look = computed(() => (lost ? LOST_LOOK : { fill: 'var(--surface)', stroke: 'var(--ink)' }))
const icon = computed(() => loadBalancerIconOf(box, inwards))
const iconWidth = computed(() => box.width - 2 * Math.abs(icon.value.x - centreOf(box).x))
const label = computed(() => {
  const { x, y } = centreOf(box)
  return { x: x + (inwards || 1) * (iconWidth.value / 2 - 4), y, width: box.width - iconWidth.value }
})
/** Requests would cover a gold frame as they cross it. */
const isLabelGold = computed(() => highlight && !lost)
</script>

<template>
  <g data-group="load-balancer">
    <rect v-if="highlight && lost" v-bind="box" rx="14" fill="none" stroke="var(--gold)" stroke-width="18" />
    <rect v-bind="{ ...box, ...look }" rx="14" stroke-width="4" />
    <g :transform="`translate(${icon.x} ${icon.y}) rotate(180)`">
      <KitIcon name="arrows-split" :size="0.8 * iconWidth" :tone="lost ? 'lost' : 'ink'" />
    </g>
    <rect v-if="isLabelGold" v-bind="boxAround(label, label.width - 8, box.height - 16)" rx="8" fill="var(--gold)" />
    <KitText
      v-bind="label"
      text="load balancer"
      :size="Math.max(24, box.width / 11)"
      :lines="2"
      :tone="lost ? 'lost' : isLabelGold ? 'black' : 'ink'"
    />
  </g>
</template>
