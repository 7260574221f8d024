<script setup lang="ts">
/** A candidate's random wait before it stands, and the range from which it was drawn. */
import { computed } from 'vue'
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, type Box } from '../kit/layout.ts'

const { box } = defineProps<{ box: Box; name: string; minMs: number; maxMs: number; waitMs: number }>()

const size = computed(() => Math.min(box.height / 2.3, box.width / 4.4))
const small = computed(() => ({ size: Math.max(24, 0.45 * size.value), width: box.width }))
</script>

<template>
  <g class="draw" :transform="`translate(${centreOf(box).x} ${centreOf(box).y})`">
    <KitText v-bind="small" :text="`${name} ${minMs > 0 ? 'recommence' : 'tire au sort'}`" :y="-0.85 * size" />
    <KitIcon name="dice-five" :x="-1.65 * size" :size="1.15 * size" tone="vote" />
    <KitText :text="`${waitMs}\u00A0ms`" :x="0.6 * size" :size="size" :width="3.2 * size" tone="vote" />
    <KitText v-bind="small" :text="`entre ${minMs} et ${maxMs}`" :y="0.85 * size" regular />
  </g>
</template>
