<script setup lang="ts">
/** The database operator's call to the API, which it needs for a failover, and whether it got an answer. */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitFlow from '../kit/KitFlow.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, type Box } from '../kit/layout.ts'
import { hasReachableMajority, reachableVoters } from './contents.ts'
import IconMessage from './IconMessage.vue'

const { view, site, box, isMirrored } = defineProps<{
  view: PlatformView
  site: string
  box: Box
  /** The operator is on the left of the box, rather than on its right. */
  isMirrored?: boolean
}>()

/** A narrower call has either its question or its answer. */
const TWO_LINES_WIDTH = 200

const hasTwoLines = computed(() => box.width >= TWO_LINES_WIDTH)
const centre = computed(() => centreOf(box))
const answer = computed(() => {
  if (view.operatorBlocked) return { text: 'sans réponse', tone: 'bad' } as const
  return view.controlPlane.answers
    ? ({ text: 'l’API répond', tone: 'good' } as const)
    : ({ text: '…', tone: 'ink' } as const)
})
const isAnswered = computed(() => answer.value.tone === 'good')
const server = computed(() => {
  const reached = reachableVoters(view, site)
  return (reached.find(vm => vm.site === site) ?? reached.at(0) ?? view.vms.find(vm => vm.role === 'control-plane'))
    ?.name
})
const lineWithin = (margin: number) =>
  (isMirrored ? [-1, 1] : [1, -1]).map(side => ({
    x: centre.value.x + side * (box.width / 2 - margin),
    y: centre.value.y + 6,
  }))
const points = computed(() => lineWithin(8))
/** The call goes to the API, or its answer comes back. */
const flow = computed(() => {
  const route = lineWithin(36)
  return {
    route: isAnswered.value ? route.toReversed() : route,
    periodMs: 2_600,
    speed: Math.max(100, box.width / 2),
    lingerMs: 700,
  }
})
</script>

<template>
  <g class="operator-call">
    <KitText
      v-if="hasTwoLines || !isAnswered"
      text="Allô, l’API ?"
      :x="centre.x"
      :y="centre.y - 34"
      :size="38"
      :width="box.width + 12"
    />
    <KitArrow :points="isAnswered ? points.toReversed() : points" :tone="answer.tone" />
    <KitText
      v-if="hasTwoLines || isAnswered"
      v-bind="answer"
      :x="centre.x"
      :y="centre.y + (hasTwoLines ? 46 : -34)"
      :size="36"
      :width="box.width + 12"
    />
    <KitFlow :key="String(isAnswered)" v-slot="{ hasArrived }" :flow="flow">
      <IconMessage v-if="isAnswered" :from="server" :to="site" icon="check-circle" tone="good" />
      <IconMessage
        v-else-if="hasArrived && !hasReachableMajority(view)"
        :from="site"
        :to="server"
        icon="question"
        tone="bad"
      />
      <IconMessage v-else :from="site" :to="server" icon="question" />
    </KitFlow>
  </g>
</template>
