<script setup lang="ts">
/**
 * Text centred vertically on y, in the speakers' words. To fit `width`, it wraps up to `lines`, then shrinks, then is
 * cut with an ellipsis. On paper, it keeps a legible height and is condensed to the same width.
 */
import { computed } from 'vue'
import { useReword } from '../../../composables/wording/useReword.ts'
import { MIN_PAPER_SIZE, useIsOnPaper } from './paper.ts'
import { fitText, measureText } from './text.ts'
import { inkOf, type Tone } from '../../../core/drawing/tones.ts'

const {
  text,
  x = 0,
  y = 0,
  size = 28,
  width = Infinity,
  lines = 1,
  anchor = 'middle',
  tone = 'ink',
  mono,
  regular,
  reworded,
} = defineProps<{
  text: string
  x?: number
  y?: number
  size?: number
  width?: number
  lines?: number
  anchor?: 'start' | 'middle' | 'end'
  tone?: Tone
  mono?: boolean
  regular?: boolean
  /** The caller has already applied the speakers' words. */
  reworded?: boolean
}>()

const reword = useReword()
const shownText = computed(() => (reworded ? text : reword(text)))
const fitted = computed(() => fitText(shownText.value, { size, width, lines, mono }))
const isOnPaper = useIsOnPaper()
const drawnSize = computed(() => Math.max(fitted.value.size, isOnPaper ? Math.min(size, MIN_PAPER_SIZE) : 0))
const condensing = (line: string) =>
  drawnSize.value > fitted.value.size
    ? { textLength: measureText(line, fitted.value.size, mono), lengthAdjust: 'spacingAndGlyphs' }
    : undefined
const LINE_HEIGHT_EM = 1.15
const CENTRE_TO_BASELINE_EM = 0.34
const baseline = (row: number) =>
  y + drawnSize.value * (CENTRE_TO_BASELINE_EM + LINE_HEIGHT_EM * (row - (fitted.value.lines.length - 1) / 2))
// UnoCSS would read a `font-size` attribute as a utility class.
const style = computed(() => ({
  fontSize: `${drawnSize.value}px`,
  fontWeight: regular ? (mono ? 600 : 400) : 700,
  // Hinting rounds each character's width on Linux, which would push a long command out of its box.
  ...(mono && { fontFamily: 'var(--font-code)', textRendering: 'geometricPrecision' as const }),
}))
</script>

<template>
  <text
    :x="x"
    :y="baseline(0)"
    :text-anchor="anchor"
    :fill="inkOf(tone)"
    :style="style"
    v-bind="fitted.lines.length === 1 ? condensing(fitted.lines[0]) : undefined"
    data-reworded
    ><template v-if="fitted.lines.length === 1">{{ fitted.lines[0] }}</template
    ><tspan v-for="(line, row) in fitted.lines" v-else :key="row" :x="x" :y="baseline(row)" v-bind="condensing(line)">{{
      line
    }}</tspan></text
  >
</template>
