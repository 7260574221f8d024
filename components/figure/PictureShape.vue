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
import { centreOf, type Box } from '../scene/kit/layout.ts'
import { fillOf, inkOf } from '../../core/drawing/tones.ts'
import type { Shape } from '../../core/drawing/picture.ts'

const { shape, box } = defineProps<{
  shape: Shape
  box: Box
  canvasWidth: number
  /** The lost sites, over which an outline is drawn again in light colours. */
  darkBoxes: readonly Box[]
}>()

/** A lower card has no room for a heading, and is drawn as a chip. */
const MIN_CARD_HEIGHT = 90

const centre = computed(() => centreOf(box))
const appearance = computed(() => ({ tone: shape.tone, lost: shape.state === 'lost', highlight: shape.highlight }))
const label = computed(() => ({
  ...centre.value,
  text: shape.label,
  width: box.width,
  size: shape.size,
  tone: shape.tone ?? 'ink',
}))
</script>

<template>
  <g class="thing" :class="{ 'on-dark': shape.onDark }">
    <KitVoter
      v-if="shape.kind === 'member'"
      v-bind="{ ...centre, ...appearance }"
      :name="shape.label"
      :r="box.height / 2"
      :leader="shape.state === 'leader'"
    />
    <KitPod
      v-else-if="shape.kind === 'pod'"
      v-bind="{ ...centre, ...appearance }"
      :r="box.height / 2"
      :icon="shape.icon"
      :pending="shape.state === 'pending'"
    />
    <KitLabelledIcon
      v-else-if="shape.kind === 'icon'"
      v-bind="{ ...centre, ...appearance }"
      :icon="shape.icon ?? 'question'"
      :size="box.height"
      :label="shape.label"
      :width="Math.min(280, 2 * centre.x, 2 * (canvasWidth - centre.x))"
    />
    <KitText v-else-if="shape.kind === 'text'" v-bind="label" :lines="shape.maxLines ?? 2" :regular="shape.regular" />
    <KitChip v-else-if="shape.kind === 'code'" v-bind="label" mono />
    <KitTerminal v-else-if="shape.kind === 'terminal'" :box="box" :lines="shape.lines ?? []" />
    <rect v-else-if="shape.kind === 'link'" v-bind="box" fill="var(--link)" />
    <template v-else-if="shape.kind === 'bar'">
      <rect v-bind="box" :rx="Math.min(12, box.width / 4)" :fill="fillOf(label.tone)" />
      <KitText v-if="shape.label" v-bind="label" :lines="box.height > box.width ? 2 : 1" tone="white" />
    </template>
    <template v-else-if="shape.kind === 'group'">
      <rect v-if="shape.highlight" v-bind="box" rx="22" fill="none" stroke="var(--gold)" stroke-width="18" />
      <rect v-bind="box" rx="22" fill="none" :stroke="inkOf(label.tone)" stroke-width="5" />
      <svg
        v-for="(dark, i) in darkBoxes"
        :key="i"
        v-bind="dark"
        class="on-dark"
        :viewBox="`${dark.x} ${dark.y} ${dark.width} ${dark.height}`"
      >
        <rect v-bind="box" rx="22" fill="none" :stroke="inkOf(label.tone)" stroke-width="5" />
      </svg>
      <KitChip v-if="shape.label" v-bind="label" :y="box.y" :size="30" round :bordered="darkBoxes.length > 0" />
    </template>
    <KitVm v-else-if="shape.kind === 'box'" v-bind="appearance" :box="box" name="" bare />
    <KitChip v-else-if="box.height < MIN_CARD_HEIGHT" v-bind="label" hollow />
    <KitVm v-else v-bind="appearance" :box="box" :name="shape.label" :icon="shape.icon" />
    <KitText v-if="shape.sub" :text="shape.sub" :x="centre.x" :y="box.y + box.height + 32" :size="26" />
  </g>
</template>
