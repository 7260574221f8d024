<script setup lang="ts">
/** Draws the message lane's arrows. Their labels give way to the messages that need the lane. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitChip from '../../kit/KitChip.vue'
import { stableItems } from '../../stable.ts'
import { arrowsOf } from './arrows.ts'
import type { PlatformMap } from './layout.ts'

const { view, layout } = defineProps<{ view: PlatformView; layout: PlatformMap; isLaneBusy: boolean }>()

const groups = stableItems(() => arrowsOf(view, layout))
</script>

<template>
  <g v-for="{ label, tone, arrows, attributes } in groups" :key="label.text" v-bind="attributes" pointer-events="none">
    <KitArrow v-for="(points, i) in arrows" :key="i" v-bind="{ points, tone }" :dashed="tone === 'bad'" />
    <KitChip
      v-if="!isLaneBusy || label.y < layout.rows.voters"
      v-bind="label"
      :size="24"
      :tone="tone"
      :hollow="tone !== 'gold'"
      round
    />
  </g>
</template>
