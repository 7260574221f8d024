<script setup lang="ts">
/** A VM or a node: a card with a 44-high heading. Slot content uses scene coordinates. */
import { computed } from 'vue'
import KitIcon from './KitIcon.vue'
import KitText from './KitText.vue'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import type { Box } from './layout.ts'
import { fitsUncut } from './text.ts'
import { useReword } from '../../../composables/wording/useReword.ts'
import { inkOf, type Tone } from '../../../core/drawing/tones.ts'

const {
  box,
  name,
  icon = 'desktop-tower',
  tone = 'ink',
  lost,
} = defineProps<{
  box: Box
  name: string
  icon?: IconName
  tone?: Tone
  lost?: boolean
  highlight?: boolean
  /** Without its heading. */
  bare?: boolean
}>()

const drawnTone = computed(() => (lost ? 'lost' : tone))
const reword = useReword()
/** The icon gives way to a name that it would cut. */
const hasIcon = computed(() => fitsUncut(reword(name), box.width - 58))
</script>

<template>
  <g :class="{ 'on-dark': lost }">
    <rect v-if="highlight" v-bind="box" rx="12" fill="none" stroke="var(--gold)" stroke-width="22" />
    <rect
      v-bind="box"
      rx="12"
      fill="var(--surface)"
      :stroke="inkOf(drawnTone)"
      stroke-width="4"
      :stroke-dasharray="lost ? '9 9' : undefined"
    />
    <KitIcon v-if="!bare && hasIcon" :name="icon" :x="box.x + 28" :y="box.y + 25" :size="32" :tone="drawnTone" />
    <KitText
      v-if="!bare"
      :text="name"
      :x="box.x + (hasIcon ? 50 : 8)"
      :y="box.y + 25"
      :size="24"
      :width="box.width - (hasIcon ? 58 : 16)"
      anchor="start"
      :tone="drawnTone"
    />
    <slot />
  </g>
</template>
