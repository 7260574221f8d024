<script setup lang="ts">
/**
 * A message in flight: a pill with `text`, a disc with `icon`, the slot's own shape, or a dot. Hollow if refused or
 * lost.
 */
import KitChip from './KitChip.vue'
import KitIcon from './KitIcon.vue'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import { fillOf, inkOf, type Tone } from '../../../core/drawing/tones.ts'

const {
  x = 0,
  y = 0,
  r = 26,
  tone = 'ink',
} = defineProps<{
  x?: number
  y?: number
  /** See `message-ends.ts`. */
  from: string
  to: string
  /** The radius of a disc. */
  r?: number
  /** The outcome depends on this pill, so it has a gold rim. */
  decisive?: boolean
  text?: string
  icon?: IconName
  tone?: Tone
  hollow?: boolean
  label?: string
}>()
</script>

<template>
  <g
    class="message"
    :class="{ wordless: !text }"
    :transform="`translate(${x} ${y})`"
    :data-from="from"
    :data-to="to"
    pointer-events="none"
    :role="label ? 'img' : undefined"
    :aria-label="label"
    :aria-hidden="label ? undefined : true"
  >
    <slot v-if="$slots.default" />
    <KitChip v-else-if="text" v-bind="{ text, tone, hollow }" :size="24" :highlight="decisive" round bordered />
    <template v-else>
      <circle
        :r="icon ? r : 8"
        :fill="hollow ? 'var(--surface)' : fillOf(tone)"
        :stroke="hollow ? inkOf(tone) : 'var(--surface)'"
        stroke-width="3"
      />
      <KitIcon v-if="icon" :name="icon" :size="1.3 * r" :tone="hollow ? tone : 'white'" />
    </template>
  </g>
</template>
