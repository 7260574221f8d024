<script setup lang="ts">
/** An icon with a label under it, such as a database, a server or an operator. Centred on (x, y). */
import { computed } from 'vue'
import KitIcon from './KitIcon.vue'
import KitText from './KitText.vue'
import { boxAround } from './layout.ts'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import { LOST_LOOK, type Tone } from '../../../core/drawing/tones.ts'

const {
  x = 0,
  y = 0,
  size = 80,
  tone = 'ink',
  width = 220,
} = defineProps<{
  icon: IconName
  x?: number
  y?: number
  size?: number
  tone?: Tone
  label?: string
  /** Room for the label. */
  width?: number
  lost?: boolean
  highlight?: boolean
}>()

const background = computed(() => ({ ...boxAround({ x: 0, y: 0 }, size * 1.1), rx: size / 6 }))
</script>

<template>
  <g :transform="`translate(${x} ${y})`">
    <rect
      v-if="highlight"
      v-bind="background"
      fill="var(--surface)"
      stroke="var(--gold)"
      stroke-width="18"
      paint-order="stroke"
    />
    <rect v-if="lost" v-bind="{ ...background, ...LOST_LOOK }" stroke-width="3" />
    <KitIcon :name="icon" :size="lost ? size * 0.85 : size" :tone="lost ? 'lost' : tone" />
    <slot />
    <KitText v-if="label" :text="label" :y="size * 0.55 + 26" :size="26" :width="width" :tone="tone" />
  </g>
</template>
