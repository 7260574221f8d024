<script setup lang="ts">
/** A dot that keeps travelling along a path that is in use. It stands for no particular message. */
import { inject } from 'vue'
import { pathThrough, type Point } from './layout.ts'
import { SHOWS_TRAFFIC } from './traffic.ts'

defineProps<{ points: readonly Point[]; bothWays?: boolean }>()
const showsTraffic = inject(SHOWS_TRAFFIC, () => false)
</script>

<template>
  <circle v-if="showsTraffic()" r="10" fill="var(--good)">
    <animateMotion
      :path="pathThrough(points)"
      :dur="bothWays ? '3.2s' : '1.6s'"
      :keyPoints="bothWays ? '0;1;0' : '0;1'"
      :keyTimes="bothWays ? '0;0.5;1' : '0;1'"
      calcMode="linear"
      repeatCount="indefinite"
    />
  </circle>
</template>
