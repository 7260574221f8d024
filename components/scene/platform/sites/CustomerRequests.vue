<script setup lang="ts">
/** The customers' requests, on tracks that say in a still picture too where they go. */
import { computed } from 'vue'
import { inkOf } from '../../../../core/drawing/tones.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitRequests from '../../kit/KitRequests.vue'
import KitText from '../../kit/KitText.vue'
import { lengthOf, pathThrough, pointAlong, type Point } from '../../kit/layout.ts'
import type { CustomerFlow } from './customer-flows.ts'

const { flows } = defineProps<{ flows: readonly CustomerFlow[] }>()

/** A shorter stretch of a track has no room for an arrowhead. */
const MIN_STRETCH = 100

const isFailing = ({ outcome }: CustomerFlow) => outcome === 'failed' || outcome === 'overloaded'
/** A shared track is red only where all its requests will fail. */
const tracks = computed(() =>
  [...flows.filter(isFailing), ...flows.filter(flow => !isFailing(flow))].map(each => ({
    d: pathThrough(each.track),
    tone: isFailing(each) ? ('bad' as const) : ('good' as const),
    arrowheads: each.isForwarded ? arrowheadsOn(each.flow.route) : [],
    label: each.label,
  })),
)

/** One in the middle of each long stretch, since a face hides the end of the track. */
const arrowheadsOn = (track: readonly Point[]) =>
  track
    .slice(1)
    .map((end, i) => [track[i], end])
    .filter(stretch => lengthOf(stretch) > MIN_STRETCH)
    .map(stretch => [0.5, 0.51].map(share => pointAlong(stretch, share)))
</script>

<template>
  <g class="customer-requests" pointer-events="none">
    <template v-for="({ d, tone, arrowheads, label }, i) in tracks" :key="i">
      <path :d="d" fill="none" :stroke="inkOf(tone)" stroke-width="4" stroke-linejoin="round" />
      <KitArrow v-for="(points, j) in arrowheads" :key="j" v-bind="{ points, tone }" />
      <KitText v-if="label" v-bind="label" :size="26" :width="150" :tone="tone" />
    </template>
    <!-- What the tracks pass behind. -->
    <slot />
    <KitRequests
      v-for="each in flows"
      :key="each.key"
      :flow="each.flow"
      :from="each.from"
      :to="each.to"
      :failing="isFailing(each)"
      :late="each.outcome === 'late'"
    />
  </g>
</template>
