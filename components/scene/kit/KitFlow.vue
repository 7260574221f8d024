<script setup lang="ts">
/** Moves the messages of a steady flow. The slot draws one around the origin, and is told whether it `hasArrived`. */
import { computed, onBeforeMount } from 'vue'
import { useFlowClock } from './flow-clock.ts'
import { flowMessagesAt, type Flow } from './flow.ts'

const { flow } = defineProps<{ flow: Flow }>()

const clock = useFlowClock()
/** A flow that starts while the scene moves must leave its sender, rather than appear all along its route. */
let startedAt = -Infinity
onBeforeMount(() => (startedAt = clock.value ?? -Infinity))

const messages = computed(() =>
  flowMessagesAt(flow, clock.value).filter(({ sentAt }) => clock.value === null || sentAt >= startedAt),
)
</script>

<template>
  <g class="flow" aria-hidden="true" pointer-events="none">
    <g v-for="({ x, y, hasArrived }, i) in messages" :key="i" :transform="`translate(${x} ${y})`">
      <slot :has-arrived="hasArrived" />
    </g>
  </g>
</template>
