<script setup lang="ts">
/** A vote on its way, the same for every system. It carries the tick that it adds to the tally. 116 × 48. */
import { fillOf } from '../../../core/drawing/tones.ts'
import KitIcon from './KitIcon.vue'
import KitMessage from './KitMessage.vue'
import KitText from './KitText.vue'

defineProps<{ x?: number; y?: number; from: string; to: string }>()
</script>

<template>
  <KitMessage class="granted-vote" v-bind="{ x, y, from, to }">
    <rect
      x="-58"
      y="-24"
      width="116"
      height="48"
      rx="24"
      :fill="fillOf('vote')"
      stroke="var(--gold)"
      stroke-width="6"
    />
    <KitIcon name="check-circle" :x="-31" :size="42" tone="white" />
    <KitText text="oui" :x="18" :size="32" :width="64" tone="white" />
  </KitMessage>
</template>
