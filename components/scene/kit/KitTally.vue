<script setup lang="ts">
/** Votes obtained out of `total`, and whether they reach the quorum. 92 high, centred on (x, y). */
import { computed } from 'vue'
import KitIcon from './KitIcon.vue'
import KitText from './KitText.vue'
import { inkOf } from '../../../core/drawing/tones.ts'

const {
  votes,
  total,
  needed,
  awaited = 0,
  x = 0,
  y = 0,
  width = 250,
  inline,
  markXs,
} = defineProps<{
  votes: number
  total: number
  needed?: number
  x?: number
  y?: number
  width?: number
  text?: string
  /** Votes that can still come. If they would make a quorum, the count is no failure. */
  awaited?: number
  /** Whose votes these are, where something else votes too. */
  subject?: string
  /** On one line that starts at x, with the text after the ticks. */
  inline?: boolean
  /** Puts each mark under its voter: the ticks come first, then the awaited votes. Relative to x. */
  markXs?: readonly number[]
}>()

const quorum = computed(() => needed ?? Math.floor(total / 2) + 1)
const hasQuorum = computed(() => votes >= quorum.value)
const isPending = computed(() => !hasQuorum.value && votes + awaited >= quorum.value)
const spacing = computed(() => (inline ? Math.min(50, (0.4 * width) / total) : Math.min(56, width / total)))
const xOf = (voter: number) => markXs?.[voter - 1] ?? (voter - (inline ? 0.5 : (total + 1) / 2)) * spacing.value
const tickY = computed(() => (inline ? 0 : -24))
const ringOf = (voter: number) => ({ cx: xOf(voter), cy: tickY.value, r: spacing.value * 0.35, fill: 'none' })
const textPlace = computed(() => {
  const start = total * spacing.value + 14
  return inline ? ({ x: start, width: width - start, anchor: 'start' } as const) : { y: 28, width }
})
const summary = computed(() => {
  if (isPending.value) return 'vote en cours'
  return hasQuorum.value ? `${votes} voix sur ${total}` : `${votes} voix, il en faut ${quorum.value}`
})
</script>

<template>
  <g class="tally" :transform="`translate(${x} ${y})`">
    <template v-for="voter in total" :key="voter">
      <KitIcon
        v-if="voter <= votes"
        name="check-circle"
        :x="xOf(voter)"
        :y="tickY"
        :size="spacing * 0.94"
        :tone="hasQuorum ? 'good' : isPending ? 'vote' : 'ink'"
      />
      <circle
        v-else-if="isPending && voter <= votes + awaited"
        class="awaited"
        v-bind="ringOf(voter)"
        :stroke="inkOf('vote')"
        stroke-width="6"
      />
      <circle
        v-else
        v-bind="ringOf(voter)"
        :stroke="inkOf(hasQuorum || isPending ? 'quiet' : 'bad')"
        stroke-width="4"
        pathLength="60"
        stroke-dasharray="6 4"
      />
    </template>
    <KitText
      :text="text ?? (subject ? `${subject}\u00A0: ${summary}` : summary)"
      v-bind="textPlace"
      :tone="hasQuorum ? 'good' : isPending ? 'vote' : 'bad'"
    />
  </g>
</template>
