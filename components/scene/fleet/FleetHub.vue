<script setup lang="ts">
/**
 * A hub inside a cluster's site, or on its own site with its links. It has no roof, which would
 * make it look like a third site with a vote. An arrow goes to each cluster that gets its policy.
 */
import { computed } from 'vue'
import type { FleetView, SiteView } from '../../../sim/ui/fleet.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitButton from '../kit/KitButton.vue'
import KitSiteMap from '../kit/KitSiteMap.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, ROOF_TOP, splitTop, type Point } from '../kit/layout.ts'
import { stableComputed } from '../stable.ts'
import { isBlocked } from '../topology/labels.ts'
import { policyText } from './labels.ts'
import type { FleetTarget } from './menu-items.ts'
import type { FleetLayout } from './places.ts'
import { policyRouteOf } from './traffic.ts'

const { view, site, layout, focus, detail } = defineProps<{
  view: FleetView
  site: SiteView
  layout: FleetLayout
  focus: readonly string[] | null
  interactive: boolean
  detail: boolean
}>()
defineEmits<{ open: [target: FleetTarget, at: Point] }>()

const hub = computed(() => site.hub!)
const title = computed(() => (layout.hostedHub ? 'méta-cluster' : site.name))
const box = computed(() => layout.hostedHub ?? splitTop(layout.sites[site.name], ROOF_TOP)[1])
const links = computed(() => view.links.filter(({ from, to }) => !layout.hostedHub && [from, to].includes(site.name)))
const pulls = stableComputed(() =>
  view.sites
    .filter(({ name, decides }) => hub.value.up && decides && !isBlocked(view.links, site.name, name))
    .filter(({ cluster }) => view.clusters.some(({ name, registered }) => name === cluster && registered))
    .map(({ name }) => policyRouteOf(layout, site, name))
    .filter(points => points.length > 0),
)
/** A slide leaves the hub out until it has a part in the story. */
const isUnused = computed(() => {
  const isIntact = hub.value.up && !links.value.some(link => link.cut)
  const manages = hub.value.policy > 0 || view.clusters.some(cluster => cluster.registered)
  return isIntact && !manages && !focus?.includes(title.value)
})
const lines = computed(() => {
  const { up, policy } = hub.value
  // Google hosts the hub of Anthos, so a hub inside a site names no product.
  if (layout.hostedHub) return up ? ['méta-cluster'] : ['méta-cluster', 'éteint']
  return ['ACM, Anthos', 'méta-cluster', !up ? 'éteint' : policy > 0 ? policyText(policy) : detail ? site.name : '']
})
</script>

<template>
  <g :class="{ 'pointer-only': isUnused }">
    <KitSiteMap
      v-bind="{ layout, links, focus, interactive, detail }"
      machines
      @open="(target, at) => $emit('open', target, at)"
    />
    <g pointer-events="none"
      ><KitArrow v-for="(points, i) in pulls" :key="i" class="pull" :points="points" tone="vote"
    /></g>
    <g :class="[layout.hostedHub ? 'hub' : 'site', { 'off on-dark': !hub.up }]" :data-name="title">
      <rect
        v-bind="box"
        rx="16"
        :fill="hub.up ? 'var(--surface)' : 'var(--lost)'"
        :stroke="hub.up ? 'var(--vote)' : 'var(--lost-ink)'"
        stroke-width="4"
        :stroke-dasharray="hub.up ? undefined : '10 8'"
      />
      <rect v-if="focus?.includes(title)" v-bind="box" rx="16" fill="none" stroke="var(--gold)" stroke-width="10" />
      <KitButton
        class="site-name"
        v-bind="{ box, interactive }"
        :label="hub.up ? title : `${title} : éteint`"
        @open="$emit('open', { kind: 'site', name: site.name }, centreOf(box))"
      />
      <!-- Outside the button, whose name must start with its visible text. -->
      <g pointer-events="none">
        <KitText
          v-for="(text, i) in lines"
          :key="i"
          v-bind="{ text, x: centreOf(box).x, size: 26, width: box.width - 16 }"
          :y="centreOf(box).y + (i - (lines.length - 1) / 2) * (layout.hostedHub ? 28 : 35)"
          :tone="hub.up && i === 0 ? 'vote' : 'ink'"
        />
      </g>
    </g>
  </g>
</template>
