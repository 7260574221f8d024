<script setup lang="ts">
/** The pods that have no node. In a tall box, an arrow shows the site that a spread constraint refuses them. */
import { computed } from 'vue'
import type { PlatformView, PodView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitOutcome from '../../kit/KitOutcome.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, inset, splitLeft, type Box } from '../../kit/layout.ts'
import { stableItems } from '../../stable.ts'
import { packCells } from './layout.ts'
import type { Target } from '../menu-items.ts'
import PlatformPod from './PlatformPod.vue'
import { podAppearanceOf } from '../pod-appearance.ts'
import { refusalOf } from './spread.ts'

const { view, pods, box } = defineProps<{
  view: PlatformView
  pods: readonly PodView[]
  box: Box
  focus: readonly string[]
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const MAX_DRAWN = 4
const LINE_HEIGHT = 60
const ARROW_ROOM = 96
/** From a pod's centre, clear of its highlight. */
const POD_CLEARANCE = 50

const isTall = computed(() => box.height > 3 * LINE_HEIGHT)
const halves = computed(() => splitLeft(box, box.width * 0.48))
const refusal = computed(() => refusalOf(view))
/** Along x, towards the site that is refused; 0 if none is. */
const direction = computed(() => (refusal.value ? (refusal.value.site === view.sites[0].name ? -1 : 1) : 0))
/** Leaves room for the arrow. */
const column = computed(() => ({
  ...inset(box, ARROW_ROOM / 2, 0),
  x: box.x + ((1 - direction.value) * ARROW_ROOM) / 2,
}))
const appearances = stableItems(() => {
  const cells = packCells(
    isTall.value ? inset(column.value, 0, LINE_HEIGHT) : halves.value[0],
    Math.min(MAX_DRAWN, pods.length),
    100,
  )
  return cells.map((cell, i) => podAppearanceOf(view, pods[i], cell, true))
})
const lines = computed(() => {
  const count = { text: `${pods.length} Pending`, tone: 'warning', size: box.height > LINE_HEIGHT ? 34 : 26 } as const
  if (!refusal.value || box.height < LINE_HEIGHT) return [count]
  return [count, { text: `${refusal.value.count} contre ${refusal.value.least}\u00A0: refusé`, size: 26 }]
})
/** From the pods to the site's wall, above anything that it could seem to point at. */
const arrow = computed(() => {
  const { x, y } = centreOf(box)
  const podXs = appearances.value.map(pod => direction.value * (centreOf(pod.box).x - x))
  return [Math.max(...podXs) + POD_CLEARANCE, box.width / 2 - 6].map(dx => ({ x: x + direction.value * dx, y }))
})
</script>

<template>
  <g class="pending-pods" data-group="pending">
    <PlatformPod
      v-for="pod in appearances"
      :key="pod.name"
      :pod="pod"
      text-mode="none"
      :highlight="focus.includes('pending') || focus.includes(pod.name)"
      :interactive="interactive"
      @open="(target, from) => emit('open', target, from)"
    />
    <KitOutcome v-if="!isTall" :box="inset(halves[1], 6, 0)" :lines="lines" />
    <KitText v-else v-bind="lines[0]" :x="centreOf(column).x" :y="box.y + LINE_HEIGHT / 2" />
    <template v-if="isTall && refusal">
      <KitArrow :points="arrow" tone="bad" />
      <path :d="`M${arrow[1].x} ${arrow[1].y - 26}v52`" stroke="var(--bad)" stroke-width="8" />
      <KitText
        :text="`${pods.length > 1 ? 'refusés' : 'refusé'} sur ${refusal.site}`"
        :x="centreOf(column).x"
        :y="box.y + box.height - 28"
        :size="30"
        :width="column.width"
        tone="bad"
      />
    </template>
  </g>
</template>
