<script setup lang="ts">
/** What surrounds the sites: a terminal, the control plane's status or a timeline, Pending pods, and the result. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import type { TerminalLine } from '../../../../core/drawing/terminal-line.ts'
import { centreOf, type Box } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import { stableComputed } from '../../stable.ts'
import { hasSpreadControlPlanes } from '../contents.ts'
import type { PlatformLayout } from './layout.ts'
import type { Target } from '../menu-items.ts'
import { pendingPodsOf, resultBoxesOf } from './result-boxes.ts'
import { skippedWaitOf } from '../wait.ts'
import { isWitnessVoteAwaited } from '../witness-vote.ts'
import { apiText, timeOfDayText } from '../labels.ts'
import KitButton from '../../kit/KitButton.vue'
import KitClock from '../../kit/KitClock.vue'
import KitTerminal from '../../kit/KitTerminal.vue'
import ControlPlaneStatus from './ControlPlaneStatus.vue'
import ApiStatus from './ApiStatus.vue'
import WorkloadBands from './bands/WorkloadBands.vue'
import MapStrip from './map/MapStrip.vue'
import PendingPods from './PendingPods.vue'
import PlatformResult from './PlatformResult.vue'
import RecoveryTimeline from './RecoveryTimeline.vue'

const { view, at, layout, focus, detail, isPlaying } = defineProps<{
  view: PlatformView
  /** Simulated time, µs. */
  at: number
  layout: PlatformLayout
  focus: readonly string[]
  lines: readonly TerminalLine[]
  isPlaying: boolean
  detail: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const map = computed(() => (isMap(layout) ? layout : undefined))
const hasCopies = computed(() => view.vms.some(vm => vm.copies.length > 0))
const wait = computed(() => (isPlaying && !detail && !layout.isStacked ? skippedWaitOf(view, at, 'latest') : 0))
/** Where votes are drawn, the eye is on them, so the faces do not wait for the requests. */
const isTrafficChanging = computed(() => {
  if (hasSpreadControlPlanes(view)) return false
  const changedAt = view.service?.previous.until
  return at === changedAt || (changedAt === view.stretchedStorage?.staleSince && isWitnessVoteAwaited(view, at))
})
const pendingPods = computed(() => pendingPodsOf(view, layout))
const boxes = stableComputed(() => resultBoxesOf(view, layout))
const hidesDurations = computed(() => focus.includes('votes'))
const open = (target: Target, box: Box) => emit('open', target, box)
</script>

<template>
  <MapStrip
    v-if="map"
    v-slot="{ box }"
    v-bind="{ view, lines, wait, hidesDurations, detail, interactive }"
    :layout="map"
    :time-of-day="timeOfDayText(view, at)"
    @open="open"
  >
    <RecoveryTimeline v-if="hasCopies" v-bind="{ view, at, focus, box }" />
    <KitClock v-else-if="wait" :x="0" :y="centreOf(box).y" :elapsed="wait" />
  </MapStrip>
  <template v-else-if="view.controlPlane.members > 0">
    <!-- The button over it has the same facts in its label. -->
    <g
      v-if="lines.length === 0 && !(layout.bands && view.controlPlane.answers)"
      class="control-plane-status"
      aria-hidden="true"
    >
      <ControlPlaneStatus v-bind="{ view, layout, wait }" />
    </g>
    <KitButton
      class="kubectl"
      :box="layout.command"
      :label="[...lines.map(line => line.text), apiText(view)].join(', ')"
      :interactive="interactive && view.clients.length > 0"
      @open="open({ kind: 'client', name: view.clients[0].name }, layout.command)"
    >
      <KitTerminal v-if="lines.length > 0" :box="layout.command" :lines="lines" :max-size="34" />
    </KitButton>
  </template>
  <RecoveryTimeline v-else-if="hasCopies" v-bind="{ view, at, focus }" :box="layout.command" />
  <KitClock v-else-if="wait" :x="0" :y="layout.footer.y + 94" :elapsed="wait" />
  <PendingPods
    v-if="pendingPods.length > 0"
    v-bind="{ view, focus, interactive }"
    :pods="pendingPods"
    :box="boxes.pending"
    @open="open"
  />
  <WorkloadBands v-if="layout.bands" v-bind="{ view, layout, interactive }" @open="open" />
  <PlatformResult
    v-else-if="view.service"
    v-bind="{ view, map, interactive }"
    :box="boxes.result"
    :highlight="focus.includes('clients')"
    :awaits-requests="isPlaying && isTrafficChanging"
    @open="name => open({ kind: 'service', name }, boxes.result)"
  />
  <ApiStatus
    v-else-if="!map && view.controlPlane.members > 0"
    v-bind="{ view, layout, hidesDurations }"
    :box="boxes.result"
  />
</template>
