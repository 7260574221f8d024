<script setup lang="ts">
/** A quorum member, such as an etcd member, drawn as a named circle. Slot content is positioned from its centre. */
import { computed } from 'vue'
import KitCrown from './KitCrown.vue'
import KitText from './KitText.vue'
import { fitsUncut, fitText, measureText, MIN_SIZE } from './text.ts'
import { useReword } from '../../../composables/wording/useReword.ts'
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
const reword = useReword()
const text = computed(() => reword(name))
/** A long name wraps in a narrower block, whose corners stay inside the circle. */
const inside = computed(() =>
  text.value.length > MAX_ONE_LINE_CHARACTERS
    ? { size: Math.max(MIN_SIZE, r * 0.42), width: r * 1.5, lines: 3 }
    : { size: Math.max(24, r * 0.62), width: 2 * r - 12, lines: 1 },
)
/** A name that the circle would cut is drawn across its ring, on a plate. */
const across = computed(() => {
  const layout = { size: MIN_SIZE, width: 2 * r + 10, lines: 2 }
  const fits = ({ width, lines }: typeof layout) => fitsUncut(text.value, width, lines)
  if (fits(inside.value) || !fits(layout)) return null
  const { lines } = fitText(text.value, layout)
  const [width, height] = [Math.max(...lines.map(line => measureText(line, MIN_SIZE))) + 2, 20 * lines.length]
  return { layout, plate: { x: -width / 2, y: -height / 2, width, height } }
})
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
    <rect v-if="across" v-bind="across.plate" rx="6" :fill="lost ? 'var(--lost)' : 'var(--surface)'" />
    <KitText :text="text" v-bind="across?.layout ?? inside" reworded :tone="lost ? 'lost' : 'ink'" />
    <KitCrown v-if="leader" :y="-r - (highlight ? 14 : 4)" :size="Math.min(58, r * 1.12)" />
    <slot />
  </g>
</template>
