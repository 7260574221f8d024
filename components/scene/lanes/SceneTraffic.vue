<script setup lang="ts">
/** Draws a scene's steady flows, and its simulated messages over them. */
import KitMessage from '../kit/KitMessage.vue'
import KitVote from '../kit/KitVote.vue'
import SceneFlows from './SceneFlows.vue'
import type { Flight, SteadyFlow } from './traffic.ts'

defineProps<{ flows: readonly SteadyFlow[]; flights: readonly Flight[] }>()
</script>

<template>
  <SceneFlows :flows="flows" />
  <template v-for="({ look, ...place }, i) in flights" :key="i">
    <KitVote v-if="look === 'vote'" v-bind="place" />
    <KitMessage v-else v-bind="{ ...place, ...look }" :r="22" />
  </template>
</template>
