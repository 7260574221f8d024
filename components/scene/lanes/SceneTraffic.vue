<script setup lang="ts">
/** Draws a scene's steady flows, and its simulated messages over them. */
import KitFlow from '../kit/KitFlow.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitMessage from '../kit/KitMessage.vue'
import KitRequests from '../kit/KitRequests.vue'
import KitVote from '../kit/KitVote.vue'
import type { Flight, SteadyFlow } from './traffic.ts'

defineProps<{ flows: readonly SteadyFlow[]; flights: readonly Flight[] }>()
</script>

<template>
  <!-- A flow whose route changes, as when a link returns, starts again from its sender. -->
  <template v-for="{ from, to, flow, look } in flows" :key="`${from} ${to} ${flow.offsetMs} ${flow.route.length}`">
    <KitRequests
      v-if="look === 'served' || look === 'failing'"
      v-bind="{ from, to, flow }"
      :failing="look === 'failing'"
    />
    <KitFlow v-else :flow="flow">
      <KitMessage v-if="look === 'heartbeat'" v-bind="{ from, to }">
        <KitIcon name="heart" :size="40" tone="vote" />
      </KitMessage>
      <KitMessage v-else v-bind="{ from, to, ...look }" :r="18" />
    </KitFlow>
  </template>
  <template v-for="({ look, ...place }, i) in flights" :key="i">
    <KitVote v-if="look === 'vote'" v-bind="place" />
    <KitMessage v-else v-bind="{ ...place, ...look }" :r="22" />
  </template>
</template>
