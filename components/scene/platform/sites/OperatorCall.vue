<script setup lang="ts">
/** The database operator's call to the API, which it needs for a failover, and whether it got an answer. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitFlow from '../../kit/KitFlow.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, type Box, type Point } from '../../kit/layout.ts'
import { trim } from '../../lanes/routes.ts'
import { reachableVoters } from '../contents.ts'
import IconMessage from '../IconMessage.vue'

const {
  view,
  site,
  box,
  isMirrored,
  reach = 0,
  serverFoot,
  isBelowOperator,
} = defineProps<{
  view: PlatformView
  site: string
  box: Box
  /** The operator is on the left of the box, rather than on its right. */
  isMirrored?: boolean
  /** How far the arrow goes beyond the box. */
  reach?: number
  /** Where the arrow turns up to, if the control plane is above the box. */
  serverFoot?: Point
  /** The arrow turns up to the operator too. */
  isBelowOperator?: boolean
}>()

const CLEARANCE = { tail: 26, head: 54 }
/** In a narrower box, the question would be wedged between the operator and the control plane. */
const MIN_QUESTION_WIDTH = 200
/** From the middle of its tail's tip. It clears both of them, and the pods' captions. */
const BUBBLE = 'M0 0l14 16h76q10 0 10 10v26q0 10-10 10h-180q-10 0-10-10v-26q0-10 10-10h76z'

const centre = computed(() => centreOf(box))
const label = computed(() => ({ x: centre.value.x, width: box.width + (isBelowOperator ? -36 : 12) }))
const hasServer = computed(() => reachableVoters(view, site).length > 0)
const isAnswered = computed(() => view.controlPlane.answers && !view.operatorBlocked && hasServer.value)
const tone = computed(() => (view.operatorBlocked ? 'bad' : isAnswered.value ? 'good' : 'ink'))
const hasBubble = computed(() => tone.value === 'ink' && !serverFoot && box.width < MIN_QUESTION_WIDTH)
const server = computed(() => {
  const reached = reachableVoters(view, site)
  return (reached.find(vm => vm.site === site) ?? reached.at(0) ?? view.vms.find(vm => vm.role === 'control-plane'))
    ?.name
})
const line = computed(() => {
  const offsets = [box.width / 2 + (isBelowOperator ? -8 : 8), -box.width / 2 - reach]
  const [start, end] = offsets.map(dx => ({ x: centre.value.x + (isMirrored ? -dx : dx), y: centre.value.y + 6 }))
  return serverFoot ? [start, { ...end, x: serverFoot.x }, serverFoot] : [start, end]
})
/** The call goes to the API, or its answer comes back. */
const oriented = (points: Point[]) => (isAnswered.value ? points.toReversed() : points)
const points = computed(() =>
  oriented(isBelowOperator ? [{ ...line.value[0], y: box.y - 8 }, ...line.value] : line.value),
)
const flow = computed(() => ({
  route: trim(oriented(line.value), CLEARANCE.tail, CLEARANCE.head),
  periodMs: 2_600,
  speed: Math.max(100, (box.width + reach) / 2),
  lingerMs: 700,
}))
</script>

<template>
  <g class="operator-call">
    <g v-if="hasBubble" :transform="`translate(${centre.x} ${centre.y + 34})`">
      <path :d="BUBBLE" fill="var(--surface)" stroke="var(--ink)" stroke-width="3" stroke-linejoin="round" />
      <KitText text="Allô, l’API ?" :y="39" :size="30" :width="184" />
    </g>
    <KitText
      v-else
      :text="isAnswered ? 'réponse' : 'Allô, l’API ?'"
      v-bind="label"
      :y="centre.y - 34"
      :size="isAnswered ? 28 : 38"
    />
    <KitArrow :points="points" :dashed="view.operatorBlocked" :tone="tone" />
    <KitText v-if="tone === 'bad'" text="sans réponse" v-bind="label" :y="centre.y + 46" :size="32" tone="bad" />
    <KitFlow :key="String(isAnswered)" v-slot="{ hasArrived }" :flow="flow">
      <IconMessage v-if="isAnswered" :from="server ?? site" :to="site" icon="check-circle" tone="good" />
      <IconMessage v-else :from="site" :to="server ?? site" icon="question" :tone="hasArrived ? tone : 'ink'" />
    </KitFlow>
  </g>
</template>
