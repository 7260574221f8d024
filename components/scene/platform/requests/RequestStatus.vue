<script setup lang="ts">
/**
 * Beside the faces: the workers as kubectl lists them if a cue asks for it, or the API's status where the votes
 * matter, or else the settings in force. Lost purchases go under the last two.
 */
import { computed } from 'vue'
import { apiLevelOf, type PlatformView } from '../../../../sim/ui/platform.ts'
import type { TerminalLine } from '../../../../core/drawing/terminal-line.ts'
import KitTally from '../../kit/KitTally.vue'
import KitTerminal from '../../kit/KitTerminal.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, grid, splitLeft } from '../../kit/layout.ts'
import { hasSpreadControlPlanes } from '../contents.ts'
import { apiStatusOf, everyLossText, nodeStatusText, storeLossText } from '../labels.ts'
import { awaitedVotesOf, gatheredVotesOf } from '../votes.ts'
import type { RequestLayout } from './layout.ts'
import type { Parts } from './parts.ts'
import RequestSettings from './RequestSettings.vue'

const { view, layout, parts } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  parts: Parts
  focus: readonly string[]
}>()

const TALLY_WIDTH = 260
/** Of a line that also tells a loss. */
const API_SHARE = 0.38

const isOneLine = computed(() => parts.votes && layout.isUpright)
const showsApi = computed(() => parts.votes || parts.apiSites.length > 1)
const showsTally = computed(
  () => showsApi.value && !isOneLine.value && hasSpreadControlPlanes(view) && !view.store?.isSplit,
)
/** Where architectures are compared, the picture has the words of their measured outcomes. */
const api = computed(() =>
  parts.votes && apiLevelOf(view) === 'slow'
    ? ({ text: 'API perturbée', tone: 'warning' } as const)
    : apiStatusOf(view),
)
const loss = computed(() => {
  if (parts.votes) return { text: everyLossText(view), size: 30, tone: 'bad' } as const
  const text = storeLossText(view)
  // A synchronous database loses nothing, so these purchases date from before the setting.
  const isPast = view.managedDatabase?.isSynchronous && view.service!.lost > 0 && !showsApi.value
  return isPast
    ? ({ text: `${text} avant, aucun depuis`, size: 27, tone: 'warning' } as const)
    : ({ text, size: layout.isUpright ? 35 : 44, tone: 'bad' } as const)
})
const boxes = computed(() => {
  const [tally, rest] = showsTally.value ? splitLeft(layout.status, TALLY_WIDTH) : [layout.status, layout.status]
  const count = showsApi.value && !loss.value.text ? 1 : 2
  const [first, second] =
    isOneLine.value && count > 1 ? splitLeft(rest, API_SHARE * rest.width) : grid(rest, count, 1, 0)
  return { tally, first, second }
})

/** The command names one worker per site, because the full list would also have the control planes. */
const terminalLines = computed((): TerminalLine[] => {
  const workers = view.sites.flatMap(({ name }) => view.nodes.find(node => node.registered && node.site === name) ?? [])
  const command = {
    kind: 'command',
    text: ['kubectl get nodes', ...workers.map(({ name }) => name)].join(' '),
  } as const
  if (!view.controlPlane.answers) return [command, { kind: 'error', text: view.controlPlane.error }]
  const rows = workers.map(node => ({
    kind: node.ready ? ('success' as const) : ('error' as const),
    text: [node.name, nodeStatusText(node).padEnd(8, '\u00A0'), `# worker de ${node.site}`].join(' '),
  }))
  return [command, ...rows]
})
</script>

<template>
  <KitTerminal v-if="focus.includes('kubectl') && !parts.votes" :box="layout.status" :lines="terminalLines" />
  <g v-else :class="{ 'control-plane-status': showsApi }">
    <KitTally
      v-if="showsTally"
      v-bind="centreOf(boxes.tally)"
      :votes="gatheredVotesOf(view)"
      :awaited="awaitedVotesOf(view)"
      :total="view.controlPlane.members"
      :needed="view.controlPlane.quorum"
    />
    <KitText
      v-if="showsApi"
      :text="api.text"
      :tone="api.tone"
      v-bind="centreOf(boxes.first)"
      :size="30"
      :width="boxes.first.width"
    />
    <RequestSettings v-else v-bind="{ view, focus, box: boxes.first }" />
    <KitText
      v-if="loss.text"
      class="loss"
      v-bind="{ ...loss, ...centreOf(boxes.second) }"
      :width="boxes.second.width"
    />
  </g>
</template>
