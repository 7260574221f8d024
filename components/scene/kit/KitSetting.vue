<script setup lang="ts">
/** A setting or a step, on a light plate with a tick. A remedy is green; what is merely in force is not. */
import { inkOf } from '../../../core/drawing/tones.ts'
import KitIcon from './KitIcon.vue'
import KitText from './KitText.vue'
import { centreOf, inset, type Box } from './layout.ts'

defineProps<{ box: Box; text: string; mono?: boolean; remedy?: boolean; highlight?: boolean }>()
</script>

<template>
  <g class="setting">
    <rect
      v-bind="inset(box, 1.5)"
      rx="12"
      :fill="highlight ? 'var(--gold)' : remedy ? 'var(--good-tint)' : 'var(--surface)'"
      :stroke="inkOf(remedy && !highlight ? 'good' : 'ink')"
      stroke-width="3"
    />
    <KitIcon
      name="check-circle"
      :x="box.x + 36"
      :y="centreOf(box).y"
      :size="44"
      :tone="highlight ? 'black' : remedy ? 'good' : 'ink'"
    />
    <KitText
      v-bind="{ text, mono }"
      :x="box.x + 68"
      :y="centreOf(box).y"
      :size="30"
      :width="box.width - 82"
      anchor="start"
      :tone="highlight ? 'black' : 'ink'"
    />
  </g>
</template>
