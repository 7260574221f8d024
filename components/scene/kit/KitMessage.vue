<script setup lang="ts">
/** A message in flight: a pill with `text`, a disc with `icon`, or a dot. Hollow if refused or about to be dropped. */
import KitChip from './KitChip.vue'
import KitIcon from './KitIcon.vue'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import { fillOf, inkOf, type Tone } from '../../../core/drawing/tones.ts'

const { tone = 'ink' } = defineProps<{
  x: number
  y: number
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
    :transform="`translate(${x} ${y})`"
    pointer-events="none"
    :role="label ? 'img' : undefined"
    :aria-label="label"
    :aria-hidden="label ? undefined : true"
  >
    <KitChip v-if="text" :text="text" :size="24" :tone="tone" :hollow="hollow" round bordered />
    <template v-else>
      <circle
        :r="icon ? 26 : 8"
        :fill="hollow ? 'var(--surface)' : fillOf(tone)"
        :stroke="hollow ? inkOf(tone) : 'var(--surface)'"
        stroke-width="3"
      />
      <KitIcon v-if="icon" :name="icon" :size="34" :tone="hollow ? tone : 'white'" />
    </template>
  </g>
</template>
