<script setup lang="ts">
/** Draws what decides the fate of Kafka's records (settings, a command or an election), and the producers' results. */
import { computed } from 'vue'
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import KitButton from '../kit/KitButton.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import KitTally from '../kit/KitTally.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, grid, type Point } from '../kit/layout.ts'
import { isMap } from '../map/layout.ts'
import MapResult from '../map/MapResult.vue'
import MapVerdict from '../map/MapVerdict.vue'
import { stableComputed, stableItems } from '../stable.ts'
import {
  electionOf,
  facesOf,
  mapResultOf,
  outcomeLines,
  replicationVerdict,
  settingLines,
  countsOneSite,
} from './footer.ts'
import { isIsrOnSeveralSites } from './isr-frames.ts'
import { clientHistory, describeClient, partitionText } from './labels.ts'
import type { KafkaLayout } from './layout.ts'
import type { Target } from './menu-items.ts'

const { cluster, layout } = defineProps<{ cluster: KafkaView; layout: KafkaLayout; interactive: boolean }>()
defineEmits<{ open: [target: Target, at: Point] }>()

const MAX_ONE_LINE_CHARACTERS = 36
/** Keeps the last line of the strip inside the canvas. */
const DESCENDER_ROOM = 8
const FACE_SIZE = 52

const strip = stableComputed(() => {
  const lines = settingLines(cluster)
  const text = lines.map(line => line.text).join('   ')
  const isOneLine = layout.captions && lines.length === 2 && text.length <= MAX_ONE_LINE_CHARACTERS
  return {
    lines: isOneLine ? [{ text }] : lines,
    tally: electionOf(cluster)?.tally,
    verdict: replicationVerdict(cluster),
  }
})
const partitionBoxes = stableComputed(() => grid(layout.command, cluster.partitions.length, 1))
const producers = stableItems(() =>
  cluster.clients
    .filter(client => client.kind === 'producer')
    .map((client, _, all) => {
      const lines = outcomeLines(cluster, client)
      const result = all.length === 1 ? mapResultOf(cluster, lines, client) : undefined
      // The result goes to the strip while the ISR's outline crosses its place.
      const isBetweenSites = !!result && isMap(layout) && !isIsrOnSeveralSites(cluster)
      const box = isBetweenSites ? layout.result : layout.boxes[client.name]
      const maxSize = box.height / lines.length
      return {
        name: client.name,
        label: describeClient(client),
        box,
        isBetweenSites,
        lines: lines.map(line => ({ ...line, size: Math.min(line.size ?? maxSize, maxSize) })),
        result,
        // A result that counts only the records of one site leaves their total to the strip.
        total: isBetweenSites && countsOneSite(cluster, lines[1]) ? lines[0].text : '',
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
  const [size, y] = [Math.min(FACE_SIZE, layout.result.width / row.length), layout.rows.requests]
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
  <KitTerminal
    v-else-if="strip.lines.length > 0"
    :box="layout.command"
    :lines="strip.lines"
    :max-size="strip.lines.length === 1 ? 32 : 26"
  />
  <MapVerdict
    v-if="strip.verdict && (isProducersBoxFree || (strip.lines.length === 0 && !strip.tally))"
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
  <template v-for="{ name, label, box, lines, result, total, isBetweenSites } in producers" :key="name">
    <MapResult v-if="result && isMap(layout) && isBetweenSites" v-bind="result" :layout="layout" />
    <KitOutcome v-else :box="{ ...box, height: box.height - DESCENDER_ROOM }" :lines="lines" />
    <KitOutcome v-if="total" :box="layout.producers" :lines="[{ text: `sur ${total}`, size: 28, tone: 'quiet' }]" />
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
