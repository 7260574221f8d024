<script setup lang="ts">
/** Draws the arrows of the orders and of the copies, on which their messages travel. */
import KitArrow from '../kit/KitArrow.vue'
import KitIcon from '../kit/KitIcon.vue'
import type { KafkaArrow } from './arrows.ts'

defineProps<{ arrows: readonly KafkaArrow[] }>()
</script>

<template>
  <g
    v-for="({ kind, points, tone, dashed, isCut }, i) in arrows"
    :key="i"
    :class="`${kind}-arrow`"
    pointer-events="none"
  >
    <KitArrow v-bind="{ points, tone, dashed }" />
    <template v-if="isCut">
      <circle :cx="points.at(-1)!.x" :cy="points.at(-1)!.y" r="18" fill="var(--paper)" />
      <KitIcon name="x-circle" v-bind="points.at(-1)" :size="42" tone="bad" />
    </template>
  </g>
</template>
