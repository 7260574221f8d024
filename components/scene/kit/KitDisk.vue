<script setup lang="ts">
/** A wiped disk: red, struck out and marked with an eraser, so that it cannot pass for a restart. */
import KitIcon from './KitIcon.vue'
import KitLabelledIcon from './KitLabelledIcon.vue'

defineProps<{ y: number; size: number }>()
</script>

<template>
  <KitLabelledIcon icon="hard-drive" :y="y" :size="size" tone="bad">
    <g :transform="`scale(${size / 64})`" stroke-linecap="round">
      <path d="M-26 -24L26 24" stroke="var(--surface)" stroke-width="13" />
      <path d="M-26 -24L26 24" stroke="var(--bad)" stroke-width="5" />
      <circle cx="22" cy="-20" r="17" fill="var(--surface)" />
      <KitIcon name="eraser" :x="22" :y="-20" :size="30" tone="bad" />
    </g>
  </KitLabelledIcon>
</template>
