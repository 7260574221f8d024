<script setup lang="ts">
/** A site's part of a workload's band, behind its pods: what they wait for, or how they came back. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import KitChip from '../../../kit/KitChip.vue'
import KitIcon from '../../../kit/KitIcon.vue'
import KitText from '../../../kit/KitText.vue'
import { centreOf, inset } from '../../../kit/layout.ts'
import { isMap } from '../../../map/layout.ts'
import { stableComputed } from '../../../stable.ts'
import { isSiteLost } from '../../contents.ts'
import { sliceOf, type BandCell, type PlatformLayout } from '../layout.ts'
import { fateOf, outOfServiceNodeOf } from './fates.ts'

const { view, layout, site, cell } = defineProps<{
  view: PlatformView
  layout: PlatformLayout
  site: string
  cell: BandCell
}>()

const OVERLAP = 24
const WORDS_MARGIN = 16
/** Any wider, a question would break at its hyphen. */
const MAX_WIDTH_EM = 7.6

const workload = computed(() => view.workloads.find(({ name }) => name === cell.name)!)
const isLost = computed(() => isSiteLost(view, site))
/** Its inner corners are hidden under the middle of the band. */
const floor = computed(() => sliceOf(cell.box, cell.side, -OVERLAP, cell.box.width + OVERLAP))
const fate = stableComputed(() => (isLost.value ? undefined : fateOf(view, workload.value, site)))
const taintedNode = computed(() => outOfServiceNodeOf(view, workload.value, site))
const words = computed(() => {
  const box = inset(cell.words, isMap(layout) ? WORDS_MARGIN : 4, 0)
  const size = Math.min(28, Math.floor(0.42 * box.height))
  const [x, anchor] = cell.side === 'left' ? [box.x + box.width, 'end' as const] : [box.x, 'start' as const]
  return { x, anchor, size, y: centreOf(box).y, width: Math.min(box.width, MAX_WIDTH_EM * size) }
})
/** It takes the place of the pod that has gone. */
const chip = computed(() => {
  const box = cell.isEmpty ? cell.box : cell.words
  const text = `${cell.isEmpty && isMap(layout) ? 'nœud ' : ''}${taintedNode.value} hors service`
  return { text, ...centreOf(box), width: box.width }
})
</script>

<template>
  <g class="band-cell" :data-name="cell.name" pointer-events="none">
    <rect v-if="!isLost" v-bind="floor" rx="12" fill="var(--surface)" />
    <KitChip v-if="taintedNode" v-bind="chip" :data-group="cell.name" tone="gold" round />
    <template v-else-if="fate">
      <KitIcon
        v-if="fate.icon && cell.isEmpty"
        :name="fate.icon"
        v-bind="centreOf(cell.podsBox)"
        :size="54"
        tone="warning"
      />
      <KitText v-bind="words" :text="fate.text" :tone="fate.tone" :lines="2" />
    </template>
  </g>
</template>
