<script setup lang="ts">
/** Draws a site's load balancer, with a badge if it holds a VIP, and one if a DNS cache still leads clients to it. */
import { computed } from 'vue'
import type { EntryPointView } from '../../../sim/ui/platform.ts'
import { centreOf, grid, type Box } from '../kit/layout.ts'
import KitChip from '../kit/KitChip.vue'
import KitLabelledIcon from '../kit/KitLabelledIcon.vue'
import KitText from '../kit/KitText.vue'

const { addresses, site, box } = defineProps<{
  addresses: readonly EntryPointView['api'][]
  site: string
  box: Box
  lost: boolean
  highlight: boolean
}>()

/** In a narrower box, the icon shrinks and moves aside for the badges. */
const FULL_WIDTH = 200
/** In a narrower box, the label takes two lines. */
const ONE_LINE_WIDTH = 120

const isNarrow = computed(() => box.width < FULL_WIDTH)
const badges = computed(() => {
  const texts = addresses
    .filter(({ kind, sites, holders }) => (kind === 'vip' ? holders : sites).includes(site))
    .map(({ kind }) => kind.toUpperCase())
  const { x, y } = centreOf(box)
  const column = { x: x + (isNarrow.value ? -6 : 38), y: y - 24, width: 72, height: 84 }
  return grid(column, texts.length, 1).map((cell, i) => ({ text: texts[i], ...centreOf(cell) }))
})
/** A VIP that both sides hold is a fault. */
const isVipShared = computed(() => addresses.some(({ kind, holders }) => kind === 'vip' && holders.length > 1))
const icon = computed(() => {
  const { x, y } = centreOf(box)
  if (!isNarrow.value) return { x, y: y + 18, size: 68 }
  return { x: x - (badges.value.length > 0 ? 36 : 0), y: y + 18, size: badges.value.length > 0 ? 54 : 66 }
})
</script>

<template>
  <g class="load-balancer">
    <KitLabelledIcon icon="arrows-split" v-bind="{ ...icon, lost, highlight }" />
    <KitText
      text="load balancer"
      :x="centreOf(box).x"
      :y="icon.y - (box.width < ONE_LINE_WIDTH ? 72 : 64)"
      :lines="box.width < ONE_LINE_WIDTH ? 2 : 1"
      :size="24"
      :width="box.width + 32"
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
