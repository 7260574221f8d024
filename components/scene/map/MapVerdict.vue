<script setup lang="ts">
/** Whether the cluster can decide, such as « API arrêtée », in large type after a sign. It starts at the box's left. */
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, type Box } from '../kit/layout.ts'

defineProps<{ box: Box; text: string; tone: 'good' | 'warning' | 'vote' | 'bad' }>()

const ICONS = { good: 'check-circle', warning: 'hourglass-medium', vote: 'hourglass-medium', bad: 'x-circle' } as const
</script>

<template>
  <g class="map-verdict">
    <KitIcon :name="ICONS[tone]" :x="box.x + 32" :y="centreOf(box).y" :size="54" :tone="tone" />
    <KitText
      v-bind="{ text, tone }"
      :x="box.x + 70"
      :y="centreOf(box).y"
      :size="40"
      :width="box.width - 70"
      anchor="start"
    />
  </g>
</template>
