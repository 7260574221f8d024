<script setup lang="ts">
/** Draws a scene's steady flows. They are apart from its simulated messages, which are redrawn on every frame. */
import KitFlow from '../kit/KitFlow.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitMessage from '../kit/KitMessage.vue'
import KitRequests from '../kit/KitRequests.vue'
import type { SteadyFlow } from './traffic.ts'

defineProps<{ flows: readonly SteadyFlow[] }>()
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
      <KitMessage v-if="look === 'heartbeat'" class="heartbeat" v-bind="{ from, to }">
        <KitIcon name="heart" :size="40" tone="vote" />
      </KitMessage>
      <KitMessage v-else v-bind="{ from, to, ...look }" :r="18" />
    </KitFlow>
  </template>
</template>
