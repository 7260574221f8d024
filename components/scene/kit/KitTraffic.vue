<script setup lang="ts">
/** A dot that keeps travelling along a path that is in use. It stands for no particular message. */
import { computed, inject } from 'vue'
import { pathThrough, type Point } from './layout.ts'
import { SHOWS_TRAFFIC } from './traffic.ts'

const { points, bothWays } = defineProps<{ points: readonly Point[]; bothWays?: boolean }>()
const showsTraffic = inject(SHOWS_TRAFFIC, () => false)

const ONE_WAY = { dur: '1.6s', keyPoints: '0;1', keyTimes: '0;1' }
const THERE_AND_BACK = { dur: '3.2s', keyPoints: '0;1;0', keyTimes: '0;0.5;1' }
const motion = computed(() => ({ path: pathThrough(points), ...(bothWays ? THERE_AND_BACK : ONE_WAY) }))
</script>

<template>
  <circle v-if="showsTraffic()" r="10" fill="var(--good)">
    <animateMotion v-bind="motion" calcMode="linear" repeatCount="indefinite" />
  </circle>
</template>
