<script setup lang="ts">
/**
 * The footer of the Kubernetes cluster drawing: a kubectl terminal, the control plane's status or the RPO/RTO timeline
 * on the left, Pending pods and the impact on users on the right.
 */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { inset, splitLeft, splitTop, type Box } from '../kit/layout.ts'
import { stableComputed, stableItems } from '../stable.ts'
import { soleSpreadConstraintOf } from './contents.ts'
import { unscheduledPods } from './pod-display.ts'
import { packCells, type PlatformLayout } from './layout.ts'
import type { Target } from './menu-items.ts'
import { podAppearanceOf } from './pod-appearance.ts'
import { terminalLines } from './terminal.ts'
import { skippedWaitOf } from './wait.ts'
import { isWitnessVoteAwaited } from './witness-vote.ts'
import { apiText, trafficText, pendingReasonText } from './labels.ts'
import KitButton from '../kit/KitButton.vue'
import KitClock from '../kit/KitClock.vue'
import KitHighlight from '../kit/KitHighlight.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import KitText from '../kit/KitText.vue'
import ControlPlaneStatus from './ControlPlaneStatus.vue'
import PlatformPod from './PlatformPod.vue'
import PlatformResult from './PlatformResult.vue'
import RecoveryTimeline from './RecoveryTimeline.vue'

const { view, at, layout, focus, detail, isPlaying } = defineProps<{
  view: PlatformView
  /** Simulated time, µs. */
  at: number
  layout: PlatformLayout
  focus: readonly string[]
  isPlaying: boolean
  detail: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const MAX_PENDING_DRAWN = 4

const terminalContent = stableComputed(() => terminalLines(view, at, focus, detail))
const wait = computed(() => (isPlaying && !detail && !layout.isStacked ? skippedWaitOf(view, at) : 0))
const isTrafficChanging = computed(() => {
  const changedAt = view.service?.previous.until
  return at === changedAt || (changedAt === view.stretchedStorage?.staleSince && isWitnessVoteAwaited(view, at))
})
/** When pods are in rows by workload, a row already shows its waiting pod. */
const pendingPods = computed(() =>
  layout.grouping === 'workload'
    ? unscheduledPods(view)
    : view.pods.filter(pod => pod.node === '' && pod.why !== 'none'),
)
// Pending pods take a strip above the result. A scene about topology spread always reserves a taller one.
const boxes = stableComputed(() => {
  const [pendingArea, resultBox] = splitTop(
    layout.result,
    soleSpreadConstraintOf(view) ? 84 : pendingPods.value.length > 0 ? 34 : 0,
  )
  const [pendingPodsBox, pendingCountBox] = splitLeft(pendingArea, pendingArea.width * 0.48)
  return { pendingPodsBox, pendingCountBox, resultBox }
})
const pendingAppearances = stableItems(() =>
  packCells(boxes.value.pendingPodsBox, Math.min(MAX_PENDING_DRAWN, pendingPods.value.length)).map((box, i) =>
    podAppearanceOf(view, pendingPods.value[i], box, true),
  ),
)
const pendingLines = computed(() => {
  const countLine = { text: `${pendingPods.value.length} Pending`, tone: 'warning', size: 26 } as const
  if (!soleSpreadConstraintOf(view)) return [countLine]
  return [
    { ...countLine, size: 36 },
    { text: `replicas: ${view.workloads[0].replicas}`, size: 26 },
  ]
})
const statisticsLines = computed(() => {
  if (!detail) return []
  const reasons = pendingPods.value.slice(0, 2).map(pod => `${pod.name} Pending (${pendingReasonText(pod)})`)
  return [[apiText(view), ...reasons].filter(Boolean).join(' · '), view.service ? trafficText(view.service) : '']
})
</script>

<template>
  <KitHighlight v-if="focus.includes('kubectl')" :box="inset(layout.command, -4)" />
  <!-- The button over it has the same facts in its label. -->
  <g
    v-if="view.controlPlane.members > 0 && terminalContent.length === 0"
    class="control-plane-status"
    aria-hidden="true"
  >
    <ControlPlaneStatus :view="view" :box="layout.command" :wait="wait" />
  </g>
  <KitButton
    v-if="view.controlPlane.members > 0"
    class="kubectl"
    :box="layout.command"
    :label="[...terminalContent.map(line => line.text), apiText(view)].join(', ')"
    :interactive="interactive && view.clients.length > 0"
    @open="emit('open', { kind: 'client', name: view.clients[0].name }, layout.command)"
  >
    <KitTerminal v-if="terminalContent.length > 0" :box="layout.command" :lines="terminalContent" :max-size="34" />
  </KitButton>
  <RecoveryTimeline
    v-else-if="layout.command.width * layout.command.height > 0"
    v-bind="{ view, at, focus }"
    :box="layout.command"
  />
  <KitClock v-else-if="wait" :x="0" :y="layout.footer.y + 94" :elapsed="wait" />
  <g v-if="pendingPods.length > 0" class="pending-pods">
    <PlatformPod
      v-for="pod in pendingAppearances"
      :key="pod.name"
      :pod="pod"
      text-mode="none"
      :highlight="focus.includes('pending') || focus.includes(pod.name)"
      :interactive="interactive"
      @open="(target, box) => emit('open', target, box)"
    />
    <KitOutcome :box="inset(boxes.pendingCountBox, 6, 0)" :lines="pendingLines" />
  </g>
  <PlatformResult
    :view="view"
    :box="boxes.resultBox"
    :detail="detail"
    :highlight="focus.includes('clients')"
    :awaits-requests="isPlaying && isTrafficChanging"
    :hides-durations="focus.includes('votes')"
    :interactive="interactive"
    @open="name => emit('open', { kind: 'service', name }, boxes.resultBox)"
  />
  <KitText
    v-for="(text, i) in statisticsLines"
    :key="i"
    :text="text"
    :y="layout.height - 38 + i * 26"
    :size="20"
    :width="layout.width"
    anchor="start"
    regular
  />
</template>
