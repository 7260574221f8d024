<script setup lang="ts">
/** The result for users, between the sites: a headline, a detail, and the faces from which their requests leave. */
import { computed } from 'vue'
import type { Tone } from '../../../core/drawing/tones.ts'
import KitChip from '../kit/KitChip.vue'
import KitFaces from '../kit/KitFaces.vue'
import KitText from '../kit/KitText.vue'
import { boxAround, centreOf } from '../kit/layout.ts'
import type { MapLayout } from './layout.ts'

const { layout } = defineProps<{
  layout: Pick<MapLayout, 'result' | 'rows'>
  headline: string
  detail?: string
  /** Makes the headline large. Without it, the result is not what is being said. */
  tone?: Tone
  detailTone?: Tone
  highlight?: boolean
  /** As for `KitFaces`. Without `served`, there are no faces. */
  served?: number
  waiting?: number
  count?: number
}>()

const column = computed(() => ({ x: centreOf(layout.result).x, width: layout.result.width }))
const faces = computed(() => boxAround({ x: column.value.x, y: layout.rows.requests }, column.value.width - 8, 48))
</script>

<template>
  <g class="outcome">
    <KitChip v-if="highlight" v-bind="column" :text="headline" :y="layout.result.y + 26" :size="34" tone="gold" round />
    <KitText
      v-else
      v-bind="column"
      :text="headline"
      :y="layout.result.y + (tone ? 30 : 38)"
      :size="tone ? 40 : 28"
      :tone="tone"
    />
    <!-- Separates the lines in the text that assistive technology reads. -->
    {{ ' ' }}
    <KitText v-if="detail" v-bind="column" :text="detail" :y="layout.result.y + 74" :tone="detailTone" />
    <KitFaces v-if="served !== undefined" v-bind="{ served, waiting, count }" :box="faces" />
  </g>
</template>
