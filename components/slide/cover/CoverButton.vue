<script setup lang="ts">
/** A site or a member of the cover's cluster, which a visitor switches off or on. Its `.hit` shape shows the focus. */
import type { Point } from '../../scene/kit/layout.ts'

const { label } = defineProps<{
  /** What a press does. Undefined before an audience, where it does nothing. */
  label?: string
  /** The origin of its content. */
  at?: Point
}>()
const emit = defineEmits<{ press: [] }>()

function press(): void {
  if (label) emit('press')
}
</script>

<template>
  <g
    class="touch"
    :style="at && { transform: `translate(${at.x}px, ${at.y}px)` }"
    :role="label && 'button'"
    :tabindex="label && 0"
    :aria-label="label"
    @pointerdown.prevent
    @click="press"
    @keydown.enter.space.stop.prevent="press"
  >
    <slot />
  </g>
</template>

<style scoped>
.touch {
  outline: none;
}
.touch :deep(.hit) {
  fill: transparent;
}
.touch[role='button']:hover > :deep(.hit) {
  fill: var(--hover);
}
.touch:focus-visible > :deep(.hit) {
  stroke: var(--accent);
  stroke-width: 5;
}
</style>
