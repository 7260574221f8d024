<script setup lang="ts">
/** Customers as a row of faces above a sentence. `served` and `waiting` are shares from 0 to 1; the rest fail. */
import { computed } from 'vue'
import KitIcon from './KitIcon.vue'
import KitText from './KitText.vue'
import type { Box } from './layout.ts'
import type { Tone } from '../../../core/drawing/tones.ts'

const {
  box,
  served,
  waiting = 0,
  count = 6,
} = defineProps<{ box: Box; served: number; waiting?: number; count?: number; text?: string; tone?: Tone }>()

const EPSILON = 1e-6

/** Rounding must not turn a partial outage into none or into a total one. */
function faceCountFor(share: number): number {
  if (share < EPSILON) return 0
  return share > 1 - EPSILON ? count : Math.max(1, Math.min(count - 1, Math.round(share * count)))
}

const spacing = computed(() => Math.min(70, box.width / count))
const faces = computed(() => {
  const [failedCount, unhappyCount] = [faceCountFor(1 - served - waiting), faceCountFor(1 - served)]
  // Unhappy faces are spread along the row. Side by side, they would seem to be the customers of the site above them.
  return Array.from({ length: count }, (_, i) => {
    const rank = (i * unhappyCount) / count
    if ((i * unhappyCount) % count >= unhappyCount) return { name: 'smiley', tone: 'good' } as const
    if (Math.floor(rank) < failedCount) return { name: 'smiley-sad', tone: 'bad' } as const
    return { name: 'smiley-meh', tone: 'warning' } as const
  })
})
</script>

<template>
  <g class="faces" :transform="`translate(${box.x + box.width / 2} ${box.y + box.height / 2})`">
    <KitIcon
      v-for="(face, i) in faces"
      :key="i"
      v-bind="face"
      :x="(i - (count - 1) / 2) * spacing"
      :y="text ? -22 : 0"
      :size="spacing * 0.95"
    />
    <KitText v-if="text" :text="text" :y="34" :width="box.width" :tone="tone" />
  </g>
</template>
