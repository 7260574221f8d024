<script setup lang="ts">
/** Draws a site's load balancer, with a badge if it holds a VIP, and one if a DNS cache still leads clients to it. */
import { computed } from 'vue'
import type { EntryPointView } from '../../../sim/ui/platform.ts'
import { boxAround, centreOf, grid, type Box } from '../kit/layout.ts'
import KitChip from '../kit/KitChip.vue'
import KitLabelledIcon from '../kit/KitLabelledIcon.vue'
import KitText from '../kit/KitText.vue'
import { loadBalancerIconOf } from './map/routes.ts'

const { addresses, site, box, inwards, lost, highlight } = defineProps<{
  addresses: readonly EntryPointView['api'][]
  site: string
  box: Box
  /** On the map, the direction of the middle column. Requests cross the icon there, so the words are beside it. */
  inwards?: number
  lost: boolean
  highlight: boolean
}>()

/** In a narrower box, the icon shrinks and moves aside for the badges. */
const FULL_WIDTH = 200
/** In a narrower box, the label takes two lines. */
const ONE_LINE_WIDTH = 120
const MIN_LABEL_WIDTH = 80

const isNarrow = computed(() => box.width < FULL_WIDTH)
/** Requests would cover a highlight on the icon that they cross. */
const isLabelGold = computed(() => highlight && !lost && inwards !== undefined)
const label = computed(() => {
  const { x, y } = centreOf(box)
  if (inwards !== undefined) return { x: x - 42 * (inwards || 1), y: y + 16, lines: 2, width: box.width - 84 }
  const lines = box.width < ONE_LINE_WIDTH ? 2 : 1
  return { x, y: y - 38 - 8 * lines, lines, width: box.width + 32 }
})
const badges = computed(() => {
  const texts = addresses
    .filter(({ kind, sites, holders }) => (kind === 'vip' ? holders : sites).includes(site))
    .map(({ kind }) => kind.toUpperCase())
  const { x, y } = centreOf(box)
  if (inwards !== undefined) return texts.length > 0 ? [{ text: texts.join(' '), x: label.value.x, y: y - 36 }] : []
  const column = { x: x + (isNarrow.value ? -6 : 38), y: y - 24, width: 72, height: 84 }
  return grid(column, texts.length, 1).map((cell, i) => ({ text: texts[i], ...centreOf(cell) }))
})
/** A VIP that both sides hold is a fault. */
const isVipShared = computed(() => addresses.some(({ kind, holders }) => kind === 'vip' && holders.length > 1))
const icon = computed(() => {
  const { x, y } = centreOf(box)
  if (inwards !== undefined) return { ...loadBalancerIconOf(box, inwards), size: 64 }
  if (!isNarrow.value) return { x, y: y + 18, size: 68 }
  return { x: x - (badges.value.length > 0 ? 36 : 0), y: y + 18, size: badges.value.length > 0 ? 54 : 66 }
})
</script>

<template>
  <g class="load-balancer" :class="{ 'on-dark': lost }" data-group="load-balancer">
    <rect
      v-if="inwards !== undefined && !lost"
      v-bind="boxAround(icon, 72, 72)"
      rx="12"
      fill="var(--surface)"
      stroke="var(--ink)"
      stroke-width="3"
    />
    <KitLabelledIcon icon="arrows-split" v-bind="{ ...icon, lost }" :highlight="highlight && !isLabelGold" />
    <rect v-if="isLabelGold" v-bind="boxAround(label, label.width, 60)" rx="10" fill="var(--gold)" />
    <KitText
      :text="label.width < MIN_LABEL_WIDTH ? 'LB' : 'load balancer'"
      :tone="isLabelGold ? 'black' : 'ink'"
      v-bind="label"
      :size="24"
    />
    <KitChip
      v-for="badge in badges"
      :key="badge.text"
      v-bind="badge"
      :size="24"
      :tone="lost ? 'bad' : isVipShared && badge.text === 'VIP' ? 'warning' : 'good'"
      round
    />
  </g>
</template>
