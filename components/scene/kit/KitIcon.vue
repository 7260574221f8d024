<script setup lang="ts">
/** A Phosphor icon centred on (x, y). */
import { ICON_GRID, iconPath, type IconName } from './icons.ts'
import { inkOf, type Tone } from './tones.ts'

const {
  x = 0,
  y = 0,
  size = 56,
  tone = 'ink',
} = defineProps<{ name: IconName; x?: number; y?: number; size?: number; tone?: Tone }>()
</script>

<template>
  <path
    :d="iconPath(name)"
    :transform="`translate(${x - size / 2} ${y - size / 2}) scale(${size / ICON_GRID})`"
    :fill="inkOf(tone)"
  />
</template>
