<script setup lang="ts">
/** A quorum member, such as an etcd member, drawn as a named circle. Slot content is positioned from its centre. */
import { computed } from 'vue'
import KitCrown from './KitCrown.vue'
import KitText from './KitText.vue'
import { inkOf, type Tone } from '../../../core/drawing/tones.ts'

const {
  name,
  x = 0,
  y = 0,
  r = 52,
  tone = 'ink',
} = defineProps<{
  name: string
  x?: number
  y?: number
  r?: number
  tone?: Tone
  leader?: boolean
  /** A member without a vote has a dotted ring. */
  learner?: boolean
  lost?: boolean
  highlight?: boolean
}>()

const MAX_ONE_LINE_CHARACTERS = 7
/** A long name wraps in a narrower block, whose corners stay inside the circle. */
const nameLayout = computed(() =>
  name.length > MAX_ONE_LINE_CHARACTERS
    ? { size: Math.max(16, r * 0.42), width: r * 1.5, lines: 3 }
    : { size: Math.max(24, r * 0.62), width: 2 * r - 12 },
)
</script>

<template>
  <g class="voter" :data-name="name" :transform="`translate(${x} ${y})`">
    <circle v-if="highlight" :r="r + 14" fill="var(--gold)" />
    <circle v-if="lost" :r="r + 5" fill="var(--lost)" />
    <circle
      :r="r"
      :fill="lost ? 'none' : 'var(--surface)'"
      :stroke="inkOf(lost ? 'lost' : tone)"
      stroke-width="5"
      :stroke-dasharray="lost ? '9 9' : learner ? '3 6' : undefined"
    />
    <KitText :text="name" v-bind="nameLayout" :tone="lost ? 'lost' : 'ink'" />
    <KitCrown v-if="leader" :y="-r - (highlight ? 14 : 4)" :size="Math.min(58, r * 1.12)" />
    <slot />
  </g>
</template>
