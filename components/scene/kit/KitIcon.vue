<script setup lang="ts">
/** A Phosphor icon centred on (x, y). The speakers' icon for their application replaces the shop front. */
import { computed } from 'vue'
import { renamedApplication } from '../../../composables/wording/reword.ts'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import { ICON_GRID, iconPath } from './icons.ts'
import { inkOf, type Tone } from '../../../core/drawing/tones.ts'

const {
  name,
  x = 0,
  y = 0,
  size = 56,
  tone = 'ink',
} = defineProps<{ name: IconName; x?: number; y?: number; size?: number; tone?: Tone }>()

const path = computed(() => {
  const chosen = name === 'storefront' ? renamedApplication.value?.icon : undefined
  return iconPath((chosen || name) as IconName)
})
</script>

<template>
  <path
    :d="path"
    :transform="`translate(${x - size / 2} ${y - size / 2}) scale(${size / ICON_GRID})`"
    :fill="inkOf(tone)"
  />
</template>
