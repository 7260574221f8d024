<script setup lang="ts">
/** An SVG terminal showing commands, their output or configuration. A box 80 units high holds two lines. */
import { computed } from 'vue'
import { useReword } from '../../../composables/wording/useReword.ts'
import KitText from './KitText.vue'
import { inset, PORTRAIT_WIDTH, type Box } from './layout.ts'
import type { TerminalLine } from '../../../core/drawing/terminal-line.ts'
import { MIN_PAPER_SIZE, useIsOnPaper } from './paper.ts'
import { fitText, measureText, MIN_PHONE_SIZE, PROMPT_WIDTH, stackLines, wrapTerminalLines } from './text.ts'

const {
  box,
  lines,
  maxSize = 26,
} = defineProps<{
  box: Box
  lines: readonly TerminalLine[]
  /** A snippet with room to spare grows up to this size. */
  maxSize?: number
}>()

const TONES = { command: 'ink', output: 'ink', error: 'bad', success: 'good', changed: 'black' } as const
const reword = useReword()
const reworded = computed(() => lines.map(line => ({ ...line, text: reword(line.text) })))
const textWidth = computed(() => box.width - 44)
/** A phone's narrow terminal wraps the lines that would become too small to read. */
const shown = computed(() =>
  box.width <= PORTRAIT_WIDTH ? wrapTerminalLines(reworded.value, textWidth.value, MIN_PHONE_SIZE) : reworded.value,
)
/** All the lines of a snippet shrink together, so that its indentation stays aligned. */
const sizeToFit = (largest: number) =>
  Math.min(
    ...shown.value.map(({ text, kind }) => {
      const width = textWidth.value - (kind === 'command' ? PROMPT_WIDTH : 0)
      return fitText(text, { size: largest, width, mono: true }).size
    }),
  )
const minSize = useIsOnPaper() ? MIN_PAPER_SIZE : 0
const size = computed(() => {
  const lineHeight = Math.floor((box.height - 10) / shown.value.length)
  const roomySize = sizeToFit(Math.min(maxSize, Math.floor(lineHeight * 0.7)))
  return Math.max(
    roomySize,
    Math.min(Math.max(minSize, lineHeight), shown.value.length < 4 ? 26 : Math.max(minSize, sizeToFit(25))),
  )
})
const rows = computed(() =>
  stackLines(
    shown.value.map(({ text, kind = 'output' }) => ({
      text,
      tone: TONES[kind],
      regular: kind === 'command' || kind === 'output',
      indent: kind === 'command' ? PROMPT_WIDTH : 0,
      size: kind === 'changed' && shown.value.length < 3 && box.height >= 50 * shown.value.length ? 32 : size.value,
    })),
    // Descenders need more room under the last line than capitals do above the first.
    { ...box, y: box.y + 2, height: box.height - 10 },
  ),
)
/** Behind each changed line, without its indentation. */
const marks = computed(() =>
  rows.value
    .filter(({ tone }) => tone === TONES.changed)
    .map(({ text, y, size }) => {
      const fitted = fitText(text, { size, width: textWidth.value, mono: true })
      const [end, width] = [fitted.lines[0], fitted.lines[0].trimStart()].map(part =>
        measureText(part, fitted.size, true),
      )
      return { x: box.x + 16 + end - width, y: y - 0.54 * size, width: width + 16, height: 1.14 * size }
    }),
)
</script>

<template>
  <g class="terminal">
    <rect v-bind="inset(box, 1.5)" rx="12" fill="var(--surface)" stroke="var(--ink)" stroke-width="3" />
    <rect v-for="(mark, i) in marks" :key="`mark ${i}`" v-bind="mark" rx="6" fill="var(--gold)" />
    <template v-for="({ indent, ...row }, i) in rows" :key="i">
      <KitText v-if="indent" v-bind="row" text="$" :x="box.x + 24" anchor="start" tone="quiet" mono />
      <KitText v-bind="row" :x="box.x + 24 + indent" :width="textWidth - indent" anchor="start" mono reworded />
      <!-- Separates the lines in the text that assistive technology reads. -->
      {{ ' ' }}
    </template>
  </g>
</template>

<style scoped>
.terminal :deep(text) {
  white-space: pre;
}
</style>
