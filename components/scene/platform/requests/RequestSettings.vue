<script setup lang="ts">
/** The settings that explain the picture, in one row. */
import { computed } from 'vue'
import KitSetting from '../../kit/KitSetting.vue'
import { grid, type Box } from '../../kit/layout.ts'
import type { Setting } from './parts.ts'

const { settings, box } = defineProps<{ settings: readonly Setting[]; box: Box; focus: readonly string[] }>()

const TEXTS = {
  trafficDistribution: 'trafficDistribution: PreferSameZone',
  synchronous: 'base synchrone',
  releaseVip: 'VIP liée à la sonde',
}
/** A lower row scales its plates down. */
const PLATE_HEIGHT = 56

const scale = computed(() => Math.min(1, box.height / PLATE_HEIGHT))
const isCode = computed(() => settings.includes('trafficDistribution'))
const cells = computed(() => {
  const row = { x: 0, y: 0, width: box.width / scale.value, height: box.height / scale.value }
  return grid(row, settings.length, isCode.value ? 1 : 2, 16)
})
</script>

<template>
  <g class="settings" :transform="`translate(${box.x} ${box.y}) scale(${scale})`">
    <KitSetting
      v-for="(name, i) in settings"
      :key="name"
      :box="cells[i]"
      :text="TEXTS[name]"
      :mono="isCode"
      :highlight="focus.includes(name)"
      remedy
    />
  </g>
</template>
