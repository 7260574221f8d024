<script setup lang="ts">
/**
 * Draws a "pull" arrow to the management hub (the third site) from each cluster that reaches it and has quorum. The
 * detail layer adds the other multi-cluster tools: Spinnaker for delivery, and Submariner for the network.
 */
import { computed } from 'vue'
import type { FleetView } from '../../../sim/ui/fleet.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitChip from '../kit/KitChip.vue'
import KitText from '../kit/KitText.vue'
import { linkName } from '../../../core/drawing/link-name.ts'
import { stableComputed } from '../stable.ts'
import type { FleetLayout } from './layout.ts'

const { view, layout } = defineProps<{ view: FleetView; layout: FleetLayout; detail: boolean }>()

const spinnakerPosition = computed(() => ({
  x: layout.width / 2,
  y: layout.sites[view.sites[2].name].height + 30,
}))
const sides = stableComputed(() =>
  view.sites.slice(0, 2).map(site => {
    const hub = view.sites[2]
    const name = linkName({ from: site.name, to: hub.name })
    const { points, middle, label } = layout.links[name]
    const registered = view.clusters.some(cluster => cluster.name === site.cluster && cluster.registered)
    const cut = view.links.some(link => link.cut && linkName(link) === name)
    return { points, middle, label, up: site.up, isPulling: registered && site.decides && hub.hub?.up && !cut }
  }),
)
</script>

<template>
  <g pointer-events="none">
    <template v-for="({ points, middle, label, up, isPulling }, i) in sides" :key="i">
      <g v-if="isPulling" class="pull">
        <KitArrow :points="points" tone="vote" />
        <KitText v-if="label" text="pull" :x="middle.x" :y="middle.y + 38" tone="vote" />
      </g>
      <KitArrow v-if="up && detail" :points="[spinnakerPosition, { x: points[0].x, y: spinnakerPosition.y }]" />
    </template>
    <template v-if="detail">
      <KitChip text="Spinnaker déploie" v-bind="spinnakerPosition" tone="ink" hollow round />
      <KitText text="Submariner relie" :x="spinnakerPosition.x" :y="spinnakerPosition.y + 110" :size="26" />
    </template>
  </g>
</template>
