<script setup lang="ts">
/** Draws the message lane's arrows. Their labels give way to the messages that need the lane. */
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import KitArrow from '../../../kit/KitArrow.vue'
import KitChip from '../../../kit/KitChip.vue'
import KitFlow from '../../../kit/KitFlow.vue'
import KitMessage from '../../../kit/KitMessage.vue'
import KitText from '../../../kit/KitText.vue'
import { LANE_HEIGHT } from '../../../lanes/layout.ts'
import { stableItems } from '../../../stable.ts'
import { arrowsOf } from './arrows.ts'
import type { PlatformMap } from './layout.ts'

const { view, layout, focus } = defineProps<{
  view: PlatformView
  layout: PlatformMap
  focus: readonly string[]
  isLaneBusy: boolean
}>()

const WRITE_TIMING = { periodMs: 1_400, speed: 160 }

const groups = stableItems(() => arrowsOf(view, layout, focus))
</script>

<template>
  <g
    v-for="{ label, isShort, tone, arrows, attributes, writes } in groups"
    :key="label?.text"
    v-bind="attributes"
    pointer-events="none"
  >
    <KitArrow v-for="(points, i) in arrows" :key="i" v-bind="{ points, tone }" :dashed="tone === 'bad'" />
    <KitText v-if="label && isShort" v-bind="label" :size="24" :tone="tone" />
    <KitChip
      v-else-if="label && (!isLaneBusy || Math.abs(label.y - layout.rows.messages) > LANE_HEIGHT)"
      v-bind="label"
      :size="24"
      :tone="tone"
      :hollow="tone !== 'gold'"
      round
    />
    <KitFlow v-if="writes" :flow="{ route: writes.route, ...WRITE_TIMING }">
      <KitMessage :from="writes.from" :to="writes.to" icon="hard-drive" :r="22" tone="good" />
    </KitFlow>
  </g>
</template>
