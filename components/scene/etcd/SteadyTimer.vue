<script setup lang="ts">
/** An election timer that follows a steady flow. It is a component of its own, since it changes on every frame. */
import { useFlowClock } from '../kit/flow-clock.ts'
import KitTimer from '../kit/KitTimer.vue'
import type { SteadyMessage } from '../kit/raft-flows.ts'
import { steadyTimerAt } from './steady-flows.ts'

defineProps<{ r: number; follows: SteadyMessage['type'] }>()
const clock = useFlowClock()
</script>

<template>
  <KitTimer :r="r" :remaining="steadyTimerAt(follows, clock)" />
</template>
