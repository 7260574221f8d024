<script setup lang="ts">
/**
 * The strip under the sites. After the time of day, it has one of: a command or a setting, the votes and the
 * API's status, or the recovery's timeline. `detail` has room for a terminal and the votes.
 */
import { computed } from 'vue'
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import type { TerminalLine } from '../../../../../core/drawing/terminal-line.ts'
import KitButton from '../../../kit/KitButton.vue'
import KitClock from '../../../kit/KitClock.vue'
import KitOutcome from '../../../kit/KitOutcome.vue'
import KitTally from '../../../kit/KitTally.vue'
import KitTerminal from '../../../kit/KitTerminal.vue'
import KitText from '../../../kit/KitText.vue'
import { centreOf, grid, inset, splitLeft, splitTop, type Box } from '../../../kit/layout.ts'
import { measureText } from '../../../kit/text.ts'
import MapVerdict, { VERDICT_INDENT, VERDICT_SIZE } from '../../../map/MapVerdict.vue'
import { stableComputed } from '../../../stable.ts'
import { apiOutageTextsOf, shownApiStatusOf } from '../../api-outage.ts'
import { latestRequestOf, receiverOf } from '../command.ts'
import { hasReachableMajority } from '../../contents.ts'
import { apiText, statisticsTextsOf, storeLossText } from '../../labels.ts'
import type { Target } from '../../menu-items.ts'
import { useApiStatus } from '../../useApiStatus.ts'
import { spreadEffectLinesOf } from '../spread.ts'
import { countedVotersOf, tallyOf } from '../../votes.ts'
import { hasOnlyVoters, type PlatformMap } from './layout.ts'
import MapApiStatus from './MapApiStatus.vue'

const { view, layout, lines, timeOfDay, hidesDurations, detail } = defineProps<{
  view: PlatformView
  layout: PlatformMap
  lines: readonly TerminalLine[]
  timeOfDay: string
  /** The wait that playback is skipping, µs. */
  wait: number
  hidesDurations: boolean
  detail: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const CLOCK_WIDTH = 272
const STATISTICS_HEIGHT = 60
/** « 1 voix, il en faut 2 » is too long to fit between the sites. */
const LOST_QUORUM_OVERHANG = 150
const GAP = 28

const isManifest = computed(() => !detail && lines.some(({ text }) => text.startsWith('- ')))
const hasLargeTally = computed(() => !detail && hasOnlyVoters(view) && lines.length === 0 && !storeLossText(view))
const showsStatus = computed(() => detail || (lines.length === 0 && !comparesTraits.value))
/** The API's status is usually under B, unless B has no control plane. */
const { side, status: statusUnderSite } = useApiStatus(() => {
  const hasControlPlaneOnB = view.vms.some(vm => vm.role === 'control-plane' && vm.site === view.sites.at(1)?.name)
  return { view, usualSide: hasControlPlaneOnB || timeOfDay || detail || !view.service ? 'right' : 'left' }
})
/** Without customers, the status is under the tally, between the sites. */
const status = stableComputed(() => (view.service ? statusUnderSite.value : shownApiStatusOf(view)))
/** What the status displaces goes under B. */
const isApiOnA = computed(() => showsStatus.value && (detail || view.service) && side.value === 'left')
/** A command's line rises from the terminal, which must then be under its receiver. */
const isCommandToA = computed(() => {
  const request = lines.at(0)?.kind === 'command' ? latestRequestOf(view) : undefined
  return request && receiverOf(view, request.site)?.site === view.sites[0].name
})
const hasNoVoteFromA = computed(() => countedVotersOf(view).every(({ site }) => site !== view.sites[0].name))
/** The API's status takes the room under one site, and under the other the ticks would pass for its own votes. */
const tallyBetweenSites = computed(() => {
  const { footer, middle } = layout
  const overhang = hasReachableMajority(view) || isApiOnA.value ? 0 : LOST_QUORUM_OVERHANG
  return { ...footer, x: middle.x - overhang, width: middle.width + overhang - GAP / 2 }
})
const boxes = stableComputed(() => {
  const { footer, middle } = layout
  const [row, statistics] = splitTop(footer, footer.height - (detail ? STATISTICS_HEIGHT : 0))
  const [left, underB] = splitLeft(row, middle.x + middle.width)
  const rest = splitLeft(row, timeOfDay ? CLOCK_WIDTH : 0)[1]
  const manifestWidth = Math.max(0, ...lines.map(({ text }) => measureText(text, 26, true))) + 2 * GAP
  const [manifest, effect] = splitLeft(rest, manifestWidth)
  const terminal = detail ? left : isManifest.value ? manifest : { ...rest, x: isCommandToA.value ? 0 : rest.x }
  const clockX = isApiOnA.value || isCommandToA.value ? footer.width - CLOCK_WIDTH : 0
  const common = { statistics, terminal, effect: inset(effect, GAP, 0), clockX }
  if (hasLargeTally.value && !view.service) {
    // Under the tally, where it belongs to neither site and so can stay in place whichever is lost.
    const width = VERDICT_INDENT + Math.ceil(measureText(status.value.text, VERDICT_SIZE))
    const verdict = { ...row, x: centreOf(layout.result).x - width / 2, width }
    return { ...common, tally: verdict, verdict, outage: splitLeft(rest, verdict.x - GAP - rest.x)[0] }
  }
  if (!detail && !view.service) {
    const [first, second] = splitLeft(rest, underB.x - 2 * GAP - rest.x)
    const [tally, outage] = hasNoVoteFromA.value ? [second, first] : [first, underB]
    return { ...common, tally, verdict: underB, outage }
  }
  const [tally, verdict] = detail ? grid(inset(underB, 12, 0), 2, 1) : [tallyBetweenSites.value, underB]
  const underA = { ...rest, width: (hasLargeTally.value ? underB.x : middle.x) - rest.x }
  if (!isApiOnA.value) return { ...common, tally, verdict, outage: underA }
  const onA = { ...common, verdict: { ...verdict, x: verdict.x - underB.x } }
  const outage = splitLeft(row, (hasLargeTally.value ? middle.x : underB.x) + GAP)[1]
  if (detail) return { ...onA, tally: { ...tally, x: onA.verdict.x }, terminal: { ...terminal, x: middle.x }, outage }
  return { ...onA, tally, outage }
})
const middleY = computed(() => centreOf(layout.footer).y)
/** The workloads' bands are then the subject, rather than an API that answers. */
const comparesTraits = computed(() => layout.grouping === 'workload' && view.controlPlane.answers)
const effectLines = stableComputed(() =>
  isManifest.value ? spreadEffectLinesOf(view).map(line => ({ ...line, size: 32 })) : [],
)
const tally = computed(() => tallyOf(view))
const outageTexts = stableComputed(() => (hidesDurations ? [] : apiOutageTextsOf(view, detail)))
const statistics = stableComputed(() => (detail ? statisticsTextsOf(view, [timeOfDay, ...outageTexts.value]) : []))
</script>

<template>
  <KitText
    v-if="timeOfDay && !detail && view.controlPlane.members > 0"
    class="clock"
    :text="timeOfDay"
    :x="boxes.clockX"
    :y="middleY - 5"
    :size="66"
    anchor="start"
  />
  <template v-if="view.controlPlane.members > 0">
    <MapApiStatus v-if="!view.service" v-bind="{ view, layout }" :shows-tally="hasLargeTally" />
    <!-- The button has the same facts in its label. -->
    <g v-if="showsStatus" class="control-plane-status" aria-hidden="true">
      <KitTally
        v-if="tally && !hasLargeTally"
        v-bind="tally"
        :x="boxes.tally.x"
        :y="centreOf(boxes.tally).y"
        :width="boxes.tally.width"
        inline
      />
      <MapVerdict v-if="view.service || hasLargeTally" :box="boxes.verdict" :text="status.text" :tone="status.tone" />
      <KitClock v-if="wait && view.service" :x="boxes.outage.x" :y="middleY" :elapsed="wait" />
      <KitOutcome
        v-else-if="!detail && !(timeOfDay && view.service)"
        :box="boxes.outage"
        :lines="outageTexts.map(text => ({ text, size: hasLargeTally ? 36 : 28 }))"
      />
    </g>
    <KitOutcome v-if="isManifest" class="spread-effect" :box="boxes.effect" :lines="effectLines" />
    <KitButton
      class="kubectl"
      :box="boxes.terminal"
      :label="[...lines.map(line => line.text), apiText(view)].join(', ')"
      :interactive="interactive && view.clients.length > 0"
      @open="emit('open', { kind: 'client', name: view.clients[0].name }, boxes.terminal)"
    >
      <KitTerminal v-if="lines.length > 0" :box="boxes.terminal" :lines="lines" />
    </KitButton>
  </template>
  <slot v-else :box="{ ...boxes.terminal, x: 0, width: layout.width }" />
  <KitText
    v-for="(text, i) in statistics"
    :key="i"
    :text="text"
    :y="boxes.statistics.y + 22 + i * 26"
    :size="20"
    :width="layout.width"
    anchor="start"
    regular
  />
</template>
