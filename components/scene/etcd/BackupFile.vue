<script setup lang="ts">
/** The latest backup, beside the client that saved it, with the last value that it holds. */
import { computed } from 'vue'
import KitChip from '../kit/KitChip.vue'
import KitLabelledIcon from '../kit/KitLabelledIcon.vue'
import KitText from '../kit/KitText.vue'
import { centreOf } from '../kit/layout.ts'
import type { ClientPlace } from './layout.ts'

const { place } = defineProps<{ place: ClientPlace; value?: string; lost: boolean }>()

const width = computed(() => place.cell.width / place.scale)
/** In a row, the name takes the icon's room. */
const name = computed(() =>
  place.inline ? { x: (centreOf(place.cell).x - place.x) / place.scale, y: 0 } : { x: 0, y: 40 },
)
</script>

<template>
  <g class="backup" :class="{ 'on-dark': lost }" :transform="`translate(${place.x} ${place.y}) scale(${place.scale})`">
    <KitLabelledIcon v-if="!place.inline" icon="database" :size="52" :lost="lost" />
    <KitText text="sauvegarde" :size="24" v-bind="{ ...name, width }" />
    <KitChip v-if="value" :text="value" :x="name.x" :y="name.y + 38" :size="24" v-bind="{ width, lost }" round />
  </g>
</template>
