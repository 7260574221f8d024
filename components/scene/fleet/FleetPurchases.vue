<script setup lang="ts">
/** Purchases under their count: parcels, struck out once they are lost, or holes where a replica lacks them. */
import { computed } from 'vue'
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import { boxAround } from '../kit/layout.ts'
import type { SitePlaces } from './places.ts'
import type { Purchases } from './purchases.ts'

const { purchases, shelf } = defineProps<{
  purchases: Purchases
  shelf: NonNullable<SitePlaces['shelf']>
  highlight?: boolean
}>()

const MAX_PARCELS = 4
const SPACING = 52

const count = computed(() => Math.min(MAX_PARCELS, purchases.count))
const row = computed(() => boxAround({ x: shelf.x, y: shelf.parcelsY ?? 0 }, count.value * SPACING + 12, 58))
const tone = computed(() => (purchases.state === 'lost' ? 'bad' : 'ink'))
const centreAt = (rank: number) => ({ x: shelf.x + (rank - (count.value + 1) / 2) * SPACING, y: shelf.parcelsY! })
</script>

<template>
  <g class="purchases" :class="purchases.state">
    <KitText :text="purchases.text" :x="shelf.x" :y="shelf.y" :width="shelf.width" :size="shelf.size" :tone="tone" />
    <g v-if="shelf.parcelsY && purchases.state === 'missing'" fill="none" stroke="var(--ink-soft)" stroke-width="3">
      <rect v-for="rank in count" :key="rank" v-bind="boxAround(centreAt(rank), 36)" rx="8" stroke-dasharray="7 6" />
    </g>
    <template v-else-if="shelf.parcelsY">
      <rect v-if="highlight" v-bind="row" rx="12" fill="var(--gold)" />
      <KitIcon
        v-for="rank in count"
        :key="rank"
        name="package"
        v-bind="centreAt(rank)"
        :size="SPACING"
        :tone="highlight ? 'black' : tone"
      />
      <path
        v-if="purchases.state === 'lost'"
        :d="`M${row.x} ${shelf.parcelsY + 14}l${row.width} -28`"
        stroke="var(--bad)"
        stroke-width="6"
      />
    </template>
  </g>
</template>
