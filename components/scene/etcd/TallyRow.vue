<script setup lang="ts">
/** The marks of a vote count with its text beside them, on a line that starts at x and is centred on y. */
import { computed } from 'vue'
import KitTally from '../kit/KitTally.vue'
import KitText from '../kit/KitText.vue'
import type { Tone } from '../../../core/drawing/tones.ts'
import type { Tally } from './tally.ts'

const { tally, size } = defineProps<{ tally: Tally; x: number; y: number; width: number; size: number; tone?: Tone }>()

/** `KitTally` draws its marks this far above its centre. */
const MARKS_OFFSET = 24
const marksWidth = computed(() => Math.min(3, tally.total) * Math.min(56, 1.5 * size))
</script>

<template>
  <g :transform="`translate(${x} ${y})`">
    <KitTally
      :votes="tally.votes"
      :total="tally.total"
      text=""
      :x="marksWidth / 2"
      :y="MARKS_OFFSET"
      :width="marksWidth"
    />
    <KitText
      :text="tally.text"
      :x="marksWidth + 10"
      :size="size"
      :width="width - marksWidth - 10"
      :tone="tone"
      anchor="start"
    />
  </g>
</template>
