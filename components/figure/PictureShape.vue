<script setup lang="ts">
/** Draws one shape of a static illustration by choosing the shared SVG component (`Kit*`) for its kind. */
import { computed } from 'vue'
import KitChip from '../scene/kit/KitChip.vue'
import KitPod from '../scene/kit/KitPod.vue'
import KitTerminal from '../scene/kit/KitTerminal.vue'
import KitText from '../scene/kit/KitText.vue'
import KitLabelledIcon from '../scene/kit/KitLabelledIcon.vue'
import KitVm from '../scene/kit/KitVm.vue'
import KitVoter from '../scene/kit/KitVoter.vue'
import type { IconName } from '../scene/kit/icons.ts'
import { centreOf } from '../scene/kit/layout.ts'
import type { Box } from '../scene/kit/layout.ts'
import { fillOf, inkOf } from '../scene/kit/tones.ts'
import type { Shape } from './picture.ts'

const { thing, box } = defineProps<{ thing: Shape; box: Box }>()

const CARD_ICONS: Partial<Record<Shape['kind'], IconName>> = {
  machine: 'hard-drives',
  client: 'user',
  api: 'steering-wheel',
  cluster: 'steering-wheel',
  operator: 'arrows-clockwise',
}
/** A lower card has no room for a heading, and is drawn as a chip. */
const MIN_CARD_HEIGHT = 90

const centre = computed(() => centreOf(box))
const appearance = computed(() => ({ tone: thing.tone, lost: thing.state === 'lost', highlight: thing.highlight }))
const label = computed(() => ({
  ...centre.value,
  text: thing.label,
  width: box.width,
  size: thing.size,
  tone: thing.tone ?? 'ink',
}))
</script>

<template>
  <g class="thing">
    <KitVoter
      v-if="thing.kind === 'member'"
      v-bind="{ ...centre, ...appearance }"
      :name="thing.label"
      :r="box.height / 2"
      :leader="thing.state === 'leader'"
    />
    <KitPod
      v-else-if="thing.kind === 'pod'"
      v-bind="{ ...centre, ...appearance }"
      :r="box.height / 2"
      :icon="thing.icon"
      :pending="thing.state === 'pending'"
    />
    <KitLabelledIcon
      v-else-if="thing.kind === 'icon'"
      v-bind="{ ...centre, ...appearance }"
      :icon="thing.icon ?? 'question'"
      :size="box.height"
      :label="thing.label"
      :width="280"
    />
    <KitText v-else-if="thing.kind === 'text'" v-bind="label" :lines="2" :regular="thing.regular" />
    <KitChip v-else-if="thing.kind === 'code'" v-bind="label" mono />
    <KitTerminal v-else-if="thing.kind === 'terminal'" :box="box" :lines="thing.lines ?? []" />
    <rect v-else-if="thing.kind === 'link'" v-bind="box" fill="var(--link)" />
    <template v-else-if="thing.kind === 'bar'">
      <rect v-bind="box" :rx="Math.min(12, box.width / 4)" :fill="fillOf(label.tone)" />
      <KitText v-if="thing.label" v-bind="label" :lines="box.height > box.width ? 2 : 1" tone="white" />
    </template>
    <template v-else-if="thing.kind === 'group'">
      <rect v-if="thing.highlight" v-bind="box" rx="22" fill="none" stroke="var(--gold)" stroke-width="18" />
      <rect v-bind="box" rx="22" fill="none" :stroke="inkOf(label.tone)" stroke-width="5" />
      <KitChip v-bind="label" :y="box.y" :size="30" round />
    </template>
    <KitChip v-else-if="box.height < MIN_CARD_HEIGHT" v-bind="label" hollow />
    <KitVm v-else v-bind="appearance" :box="box" :name="thing.label" :icon="thing.icon ?? CARD_ICONS[thing.kind]" />
    <KitText v-if="thing.sub" :text="thing.sub" :x="centre.x" :y="box.y + box.height + 32" :size="26" />
  </g>
</template>
