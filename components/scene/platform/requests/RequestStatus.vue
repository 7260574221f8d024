<script setup lang="ts">
/**
 * The strip under the sites: the workers as kubectl lists them if a cue asks for it, or the quorum where it matters, or
 * else the settings and the time since the failure.
 */
import { computed } from 'vue'
import { apiLevelOf, type PlatformView } from '../../../../sim/ui/platform.ts'
import type { TerminalLine } from '../../../../core/drawing/terminal-line.ts'
import KitClock from '../../kit/KitClock.vue'
import KitTally from '../../kit/KitTally.vue'
import KitTerminal from '../../kit/KitTerminal.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, grid, splitLeft, type Box } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import MapVerdict from '../../map/MapVerdict.vue'
import { etcdLossText, everyLossText, nodeStatusText } from '../labels.ts'
import { useApiStatus } from '../useApiStatus.ts'
import { tallyOf } from '../votes.ts'
import { PHONE, type RequestLayout } from './layout.ts'
import type { Parts } from './parts.ts'
import RequestSettings from './RequestSettings.vue'

const { view, layout, parts, wait } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  parts: Parts
  focus: readonly string[]
  /** Since the failure, µs; 0 for no clock. */
  wait: number
}>()

const CLOCK_WIDTH = 440
/** The tally is taller than the strip. */
const TALLY_RISE = 10
/** Of a phone's line that also tells a loss. */
const API_SHARE = 0.38

const followsDatabase = computed(() => view.database !== '' && !parts.isAboutWorkers)
const showsClock = computed(() => wait > 0 && !parts.zoneLabels && (followsDatabase.value || view.service!.failed > 0))
/** The clock counts from the first failure that still lasts. */
const clockLabel = computed(() => {
  const cuts = view.links.flatMap(({ cutAt }) => cutAt ?? [])
  if (view.vms.some(({ lostAt }) => lostAt >= 0 && lostAt < Math.min(...cuts))) return 'panne depuis'
  return cuts.length > 1 ? 'coupé depuis' : 'lien coupé depuis'
})
const showsQuorum = computed(() => parts.comparison || view.controlPlane.up < view.controlPlane.members)
const { side, status } = useApiStatus(() => ({ view, usualSide: isMap(layout) ? 'right' : 'left' }))
/** Where architectures are compared, the picture has the words of their measured outcomes. */
const api = computed(() => {
  if (parts.comparison && apiLevelOf(view) === 'slow') return { text: 'API perturbée', tone: 'warning' } as const
  const { text, tone } = status.value
  return { text, tone }
})
const tally = computed(() => tallyOf(view))
/** Outside a comparison, lost purchases are counted above the faces. */
const loss = computed(() => (parts.comparison || view.store?.isSplit ? everyLossText(view) : etcdLossText(view)))
const boxes = computed(() => {
  const { footer } = layout
  if (!isMap(layout)) {
    const width = footer.width * (loss.value ? API_SHARE : 1)
    const [verdict, rest] =
      side.value === 'left' ? splitLeft(footer, width) : splitLeft(footer, footer.width - width).toReversed()
    return { verdict, loss: rest, settings: footer }
  }
  const { x, width } = layout.middle
  const settings = followsDatabase.value || showsClock.value ? splitLeft(footer, CLOCK_WIDTH)[1] : footer
  const sides = [splitLeft(footer, x)[0], splitLeft(footer, x + width)[1]]
  const [other, verdict] = side.value === 'left' ? sides.toReversed() : sides
  // Under a site, the ticks would pass for its own votes, even once it is lost.
  const tally = { x: layout.width / 2, y: centreOf(footer).y - TALLY_RISE, width }
  return { verdict, tally, loss: other, settings }
})
const textIn = (box: Box) => ({ ...centreOf(box), width: box.width })
const clock = computed(() => (isMap(layout) ? { x: 0, y: centreOf(layout.footer).y } : PHONE.clock))

/** One worker of A and one of B, each under its site. A phone has room for the answer only. */
const terminals = computed(() =>
  grid(layout.footer, 2, 2, 16).flatMap((box, i) => {
    const node = view.nodes.find(({ registered, site }) => registered && site === view.sites[i]?.name)
    if (!node) return []
    const command: TerminalLine = { kind: 'command', text: `kubectl get node ${node.name}` }
    const answer: TerminalLine = view.controlPlane.answers
      ? { kind: node.ready ? 'success' : 'error', text: `${node.name} ${nodeStatusText(node)}` }
      : { kind: 'error', text: view.controlPlane.error }
    return { box, lines: isMap(layout) ? [command, answer] : [answer] }
  }),
)
</script>

<template>
  <g :class="{ 'room-for-choices': isMap(layout) }">
    <template v-if="focus.includes('kubectl') && !parts.comparison">
      <KitTerminal v-for="(terminal, i) in terminals" :key="i" v-bind="terminal" />
    </template>
    <g v-else-if="showsQuorum || loss" class="control-plane-status">
      <template v-if="isMap(layout)">
        <KitTally v-if="tally" v-bind="{ ...tally, ...boxes.tally, subject: undefined }" />
        <MapVerdict v-bind="api" :box="boxes.verdict" />
      </template>
      <KitText v-else v-bind="{ ...api, ...textIn(boxes.verdict) }" :size="30" />
      <KitText v-if="loss" class="loss" v-bind="textIn(boxes.loss)" :text="loss" tone="bad" />
    </g>
    <template v-else>
      <KitClock v-if="showsClock" v-bind="clock" :elapsed="wait" :label="clockLabel" />
      <RequestSettings :settings="parts.settings" :focus="focus" :box="boxes.settings" />
    </template>
  </g>
</template>
