<script setup lang="ts">
/** A pod: a hexagon around its application’s icon. It is hollow while pending. */
import KitIcon from './KitIcon.vue'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import { fillOf, inkOf, type Tone } from '../../../core/drawing/tones.ts'

const {
  x = 0,
  y = 0,
  r = 48,
  icon = 'storefront',
  tone = 'good',
} = defineProps<{
  x?: number
  y?: number
  r?: number
  icon?: IconName
  tone?: Tone
  pending?: boolean
  lost?: boolean
  highlight?: boolean
}>()

function hexagon(radius: number): string {
  const [dx, dy] = [radius * Math.cos(Math.PI / 6), radius / 2]
  return `M0 ${-radius}L${dx} ${-dy}V${dy}L0 ${radius}L${-dx} ${dy}V${-dy}Z`
}
</script>

<template>
  <g :transform="`translate(${x} ${y})`">
    <path v-if="highlight" :d="hexagon(r * 1.25)" fill="var(--gold)" />
    <path :d="hexagon(r)" :fill="lost ? 'var(--lost)' : pending ? 'var(--surface)' : fillOf(tone)" />
    <path
      v-if="lost || pending"
      :d="hexagon(r * 0.93)"
      fill="none"
      :stroke="inkOf(lost ? 'lost' : 'warning')"
      :stroke-width="r / 12"
      :stroke-dasharray="lost ? r / 6 : undefined"
    />
    <KitIcon
      :name="pending && !lost ? 'hourglass-medium' : icon"
      :size="r"
      :tone="lost ? 'lost' : pending ? 'warning' : 'white'"
    />
  </g>
</template>
