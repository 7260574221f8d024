<script setup lang="ts">
/** The customers' requests, on tracks that say in a still picture too where they go. */
import { inkOf } from '../../../core/drawing/tones.ts'
import KitRequests from '../kit/KitRequests.vue'
import { pathThrough } from '../kit/layout.ts'
import type { CustomerFlow } from './customer-flows.ts'

defineProps<{ flows: readonly CustomerFlow[] }>()

const isFailing = ({ outcome }: CustomerFlow) => outcome === 'failed' || outcome === 'overloaded'
</script>

<template>
  <g class="customer-requests" pointer-events="none">
    <!-- A shared track is red only where all its requests will fail. -->
    <path
      v-for="(each, i) in [...flows.filter(isFailing), ...flows.filter(flow => !isFailing(flow))]"
      :key="i"
      :d="pathThrough(each.track)"
      fill="none"
      :stroke="inkOf(isFailing(each) ? 'bad' : 'good')"
      stroke-width="4"
      stroke-linejoin="round"
    />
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
