<script setup lang="ts">
/** The settings that explain the picture, in one row: the Service's line of YAML, or plates. */
import { computed } from 'vue'
import KitSetting from '../../kit/KitSetting.vue'
import KitTerminal from '../../kit/KitTerminal.vue'
import { grid, type Box } from '../../kit/layout.ts'
import type { Setting } from './parts.ts'

const { settings, box, focus } = defineProps<{ settings: readonly Setting[]; box: Box; focus: readonly string[] }>()

const TEXTS = {
  trafficDistribution: 'trafficDistribution: PreferSameZone',
  synchronous: 'base synchrone',
  releaseVip: 'VIP liée à la sonde',
}
/** A lower row scales its plates down. */
const PLATE_HEIGHT = 56
const CODE = { width: 764, size: 32 }

const scale = computed(() => Math.min(1, box.height / PLATE_HEIGHT))
const code = computed(() => {
  const kind = focus.includes('trafficDistribution') ? 'changed' : 'output'
  const lines = [{ kind, text: TEXTS.trafficDistribution }] as const
  return { lines, box: { ...box, width: Math.min(box.width, CODE.width) }, maxSize: CODE.size }
})
const cells = computed(() => {
  const row = { x: 0, y: 0, width: box.width / scale.value, height: box.height / scale.value }
  return grid(row, settings.length, 2, 16)
})
</script>

<template>
  <KitTerminal v-if="settings.includes('trafficDistribution')" v-bind="code" />
  <g v-else class="settings" :transform="`translate(${box.x} ${box.y}) scale(${scale})`">
    <KitSetting
      v-for="(name, i) in settings"
      :key="name"
      :box="cells[i]"
      :text="TEXTS[name]"
      :highlight="focus.includes(name)"
    />
  </g>
</template>
