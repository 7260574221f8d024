<script setup lang="ts">
/** The database operator's call to the API, which it needs for a failover, and whether it got an answer. */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitFlow from '../kit/KitFlow.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, type Box } from '../kit/layout.ts'
import { hasReachableMajority } from './contents.ts'
import IconMessage from './IconMessage.vue'

const { view, box } = defineProps<{ view: PlatformView; box: Box }>()

const centre = computed(() => centreOf(box))
const answer = computed(() => {
  if (view.operatorBlocked) return { text: 'sans réponse', tone: 'bad' } as const
  return view.controlPlane.answers
    ? ({ text: 'elle répond', tone: 'good' } as const)
    : ({ text: '…', tone: 'ink' } as const)
})
const isAnswered = computed(() => answer.value.tone === 'good')
/** The operator is on the right of this box. */
const points = computed(() => [box.x + box.width - 4, box.x + 4].map(x => ({ x, y: centre.value.y + 6 })))
/** The call goes to the API, or its answer comes back. */
const flow = computed(() => {
  const route = [box.x + box.width - 36, box.x + 36].map(x => ({ x, y: centre.value.y + 6 }))
  return { route: isAnswered.value ? route.toReversed() : route, periodMs: 2_600, speed: 200, lingerMs: 700 }
})
</script>

<template>
  <g class="operator-call">
    <KitText text="« Allô, l’API ? »" :x="centre.x" :y="centre.y - 34" :size="38" :width="box.width - 8" />
    <KitArrow :points="isAnswered ? points.toReversed() : points" :tone="answer.tone" :dashed="view.operatorBlocked" />
    <KitText v-bind="answer" :x="centre.x" :y="centre.y + 46" :size="36" :width="box.width - 8" />
    <KitFlow :key="String(isAnswered)" v-slot="{ hasArrived }" :flow="flow">
      <IconMessage v-if="isAnswered" icon="check-circle" tone="good" />
      <IconMessage v-else-if="hasArrived && !hasReachableMajority(view)" icon="x-circle" tone="bad" />
      <IconMessage v-else icon="question" />
    </KitFlow>
  </g>
</template>
