<script setup lang="ts">
/** Draws what decides the fate of Kafka's records (settings, a command or an election), and the producers' results. */
import { computed } from 'vue'
import type { TerminalLine } from '../../../core/drawing/terminal-line.ts'
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import KitButton from '../kit/KitButton.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import KitTally from '../kit/KitTally.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, grid, splitLeft, type Point } from '../kit/layout.ts'
import { isMap } from '../map/layout.ts'
import MapResult from '../map/MapResult.vue'
import MapVerdict from '../map/MapVerdict.vue'
import { stableComputed, stableItems } from '../stable.ts'
import { electionOf, facesOf, mapResultOf, outcomeLines, replicationVerdict, settingLines } from './footer.ts'
import { clientHistory, describeClient, partitionText } from './labels.ts'
import type { KafkaLayout } from './layout.ts'
import type { Target } from './menu-items.ts'

const { cluster, layout, canHighlight } = defineProps<{
  cluster: KafkaView
  layout: KafkaLayout
  /** The cue highlights nothing else. */
  canHighlight: boolean
  interactive: boolean
}>()
defineEmits<{ open: [target: Target, at: Point] }>()

const MAX_ONE_LINE_CHARACTERS = 39
/** The margins of a terminal. */
const MARGIN_CHARACTERS = 3
/** Keeps the last line of the strip inside the canvas. */
const DESCENDER_ROOM = 8
const FACE_SIZE = 44
/** Leaves room beside the faces for an arrow to a lower broker. */
const FACES_MARGIN = 28

const strip = stableComputed(() => ({
  terminals: terminalsOf(settingLines(cluster, { canHighlight })),
  tally: electionOf(cluster)?.tally,
  verdict: replicationVerdict(cluster),
}))

/** On a wide strip, two short settings go side by side. */
function terminalsOf(lines: readonly TerminalLine[]) {
  const length = lines.reduce((sum, { text }) => sum + text.length + MARGIN_CHARACTERS, 0)
  if (layout.mode !== 'wide' || lines.length !== 2 || length > MAX_ONE_LINE_CHARACTERS)
    return lines.length > 0 ? [{ box: layout.command, lines }] : []
  const share = (lines[0].text.length + MARGIN_CHARACTERS) / length
  const [left, right] = splitLeft(layout.command, share * layout.command.width)
  return [{ ...left, width: left.width - 12 }, right].map((box, i) => ({ box, lines: [lines[i]] }))
}

const partitionBoxes = stableComputed(() => grid(layout.command, cluster.partitions.length, 1))
const producers = stableItems(() =>
  cluster.clients
    .filter(client => client.kind === 'producer')
    .map((client, _, all) => {
      const lines = outcomeLines(cluster, client)
      const result = all.length === 1 ? mapResultOf(cluster, lines, client) : undefined
      const isBetweenSites = !!result && isMap(layout)
      const box = isBetweenSites ? layout.result : layout.boxes[client.name]
      const maxSize = box.height / lines.length
      return {
        name: client.name,
        label: describeClient(client),
        box,
        isBetweenSites,
        lines: lines.map(line => ({ ...line, size: Math.min(line.size ?? maxSize, maxSize) })),
        result,
      }
    }),
)
const isProducersBoxFree = computed(() => producers.value.every(({ isBetweenSites }) => isBetweenSites))
const faces = stableComputed(() => {
  if (!isMap(layout) || producers.value.length !== 1) return []
  const row = facesOf(
    cluster,
    cluster.clients.find(({ kind }) => kind === 'producer')!,
  )
  const size = Math.min(FACE_SIZE, (layout.result.width - 2 * FACES_MARGIN) / row.length)
  const y = layout.result.y - 15
  return row.map((face, i) => ({ ...face, size, y, x: layout.width / 2 + (i - (row.length - 1) / 2) * size }))
})
</script>

<template>
  <KitTally
    v-if="strip.tally"
    v-bind="strip.tally"
    :y="centreOf(layout.command).y"
    :width="layout.command.width"
    inline
  />
  <template v-else>
    <KitTerminal
      v-for="({ box, lines }, i) in strip.terminals"
      :key="i"
      v-bind="{ box, lines }"
      :max-size="lines.length === 1 ? 32 : 26"
    />
  </template>
  <MapVerdict
    v-if="strip.verdict && (isProducersBoxFree || (strip.terminals.length === 0 && !strip.tally))"
    v-bind="strip.verdict"
    :box="isProducersBoxFree ? layout.producers : layout.command"
  />
  <KitButton
    v-for="(box, i) in partitionBoxes"
    :key="i"
    class="partition"
    v-bind="{ box, interactive }"
    :label="partitionText(cluster.partitions[i])"
    @open="$emit('open', { kind: 'partition', name: cluster.partitions[i].name }, centreOf(box))"
  />
  <template v-for="{ name, label, box, lines, result, isBetweenSites } in producers" :key="name">
    <MapResult v-if="result && isMap(layout) && isBetweenSites" v-bind="result" :layout="layout" />
    <KitOutcome v-else :box="{ ...box, height: box.height - DESCENDER_ROOM }" :lines="lines" />
    <KitButton
      class="client"
      v-bind="{ box, label, interactive }"
      @open="$emit('open', { kind: 'client', name }, centreOf(box))"
    />
  </template>
  <g class="faces"><KitIcon v-for="(face, i) in faces" :key="i" v-bind="face" /></g>
  <KitText
    v-for="(row, i) in layout.clientRows"
    :key="i"
    :text="clientHistory(cluster.clients[i])"
    v-bind="{ y: row.y + 26, size: 22, width: row.width }"
    anchor="start"
    regular
  />
</template>
