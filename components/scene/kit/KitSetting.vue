<script setup lang="ts">
/** A setting that is a remedy, on a green plate with a tick. */
import { inkOf } from '../../../core/drawing/tones.ts'
import KitIcon from './KitIcon.vue'
import KitText from './KitText.vue'
import { centreOf, inset, type Box } from './layout.ts'

defineProps<{ box: Box; text: string; highlight?: boolean }>()
</script>

<template>
  <g class="setting">
    <rect
      v-bind="inset(box, 1.5)"
      rx="12"
      :fill="highlight ? 'var(--gold)' : 'var(--good-tint)'"
      :stroke="inkOf(highlight ? 'ink' : 'good')"
      stroke-width="3"
    />
    <KitIcon name="check-circle" :x="box.x + 36" :y="centreOf(box).y" :size="44" :tone="highlight ? 'black' : 'good'" />
    <KitText
      :text="text"
      :x="box.x + 68"
      :y="centreOf(box).y"
      :size="30"
      :width="box.width - 82"
      anchor="start"
      :tone="highlight ? 'black' : 'ink'"
    />
  </g>
</template>
