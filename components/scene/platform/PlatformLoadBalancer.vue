<script setup lang="ts">
/** Draws a site's load balancer, with a badge for each kind of address that now leads clients to it. */
import { computed } from 'vue'
import type { EntryPointView } from '../../../sim/worlds/platform/view.ts'
import { centreOf, grid, type Box } from '../kit/layout.ts'
import KitChip from '../kit/KitChip.vue'
import KitLabelledIcon from '../kit/KitLabelledIcon.vue'

const { entryPoint, site, box } = defineProps<{
  entryPoint: EntryPointView
  site: string
  box: Box
  lost: boolean
  highlight: boolean
}>()

const ICON_SIZE = 68

const centre = computed(() => ({ x: centreOf(box).x - 16, y: centreOf(box).y - 18 }))
const badges = computed(() => {
  const addresses = [entryPoint.api, entryPoint.service].filter(address => address.sites.includes(site))
  const texts = entryPoint.sites.length > 1 ? [...new Set(addresses.map(({ kind }) => kind.toUpperCase()))] : []
  const column = { x: centre.value.x + 48, y: centre.value.y - 42, width: 72, height: 84 }
  return grid(column, texts.length, 1).map((cell, i) => ({ text: texts[i], ...centreOf(cell) }))
})
</script>

<template>
  <g class="load-balancer">
    <KitLabelledIcon
      icon="arrows-split"
      label="répartiteur"
      :size="ICON_SIZE"
      v-bind="{ ...centre, lost, highlight }"
    />
    <KitChip v-for="badge in badges" :key="badge.text" v-bind="badge" :size="24" :tone="lost ? 'bad' : 'good'" round />
  </g>
</template>
