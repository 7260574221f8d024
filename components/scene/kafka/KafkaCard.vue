<script setup lang="ts">
/** The card behind a site's brokers. It frames those that are in the ISR, and says so on its last line. */
import { fillOf, type Tone } from '../../../core/drawing/tones.ts'
import KitText from '../kit/KitText.vue'
import { centreOf, type Box } from '../kit/layout.ts'
import { STATUS_HEIGHT } from './site-layout.ts'

defineProps<{ box: Box; frames: readonly Box[]; text: string; tone: Tone; lost: boolean }>()
</script>

<template>
  <g class="card" pointer-events="none">
    <rect v-if="!lost" v-bind="box" rx="16" fill="var(--surface)" />
    <rect
      v-for="(frame, i) in frames"
      :key="i"
      class="isr"
      v-bind="frame"
      rx="16"
      fill="none"
      :stroke="fillOf(tone)"
      stroke-width="6"
    />
    <KitText
      v-if="text"
      v-bind="{ text, tone, x: centreOf(box).x, y: box.y + box.height - STATUS_HEIGHT / 2 - 2 }"
      :size="26"
      :width="box.width - 12"
    />
  </g>
</template>
