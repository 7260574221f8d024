<script setup lang="ts">
/** The dotted outline of a third zone. */
import KitText from '../../scene/kit/KitText.vue'

defineProps<{ x: number }>()
</script>

<template>
  <g class="zone" :transform="`translate(${x} 0)`">
    <path d="M-68 126V264H68V126M-76 126V78H76V126Z" />
    <KitText text="3ᵉ zone" :x="0" :y="102" :size="26" tone="quiet" />
    <KitText text="?" :x="0" :y="196" :size="64" tone="quiet" />
  </g>
</template>

<style scoped>
path {
  fill: none;
  stroke: var(--link);
  stroke-width: 3;
  stroke-dasharray: 0.1 8;
  stroke-linecap: round;
}
</style>
