<script setup lang="ts">
/** Draws what decides the fate of Kafka's records (settings, a command or an election), and the producers' results. */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import KitButton from '../kit/KitButton.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import KitSetting from '../kit/KitSetting.vue'
import KitTally from '../kit/KitTally.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, grid, splitLeft, type Point } from '../kit/layout.ts'
import { isMap } from '../map/layout.ts'
import MapResult from '../map/MapResult.vue'
import MapVerdict from '../map/MapVerdict.vue'
import { stableComputed, stableItems } from '../stable.ts'
import { electionOf, mapResultOf, outcomeLines, replicationVerdict, settingLines } from './footer.ts'
import { clientHistory, describeClient, partitionText } from './labels.ts'
import type { KafkaLayout } from './layout.ts'
import type { Target } from './menu-items.ts'

const { cluster, layout } = defineProps<{ cluster: KafkaView; layout: KafkaLayout; interactive: boolean }>()
defineEmits<{ open: [target: Target, at: Point] }>()

const ACKS_PLATE = { width: 236, maxCharacters: 8 }

const strip = stableComputed(() => {
  const lines = settingLines(cluster)
  const [acks, minimum] = splitLeft(layout.command, ACKS_PLATE.width)
  const hasPlates = isMap(layout) && lines[0]?.text.length <= ACKS_PLATE.maxCharacters
  const plates = hasPlates ? [{ ...acks, width: acks.width - 12 }, minimum] : []
  return { lines, plates, tally: electionOf(cluster)?.tally, verdict: replicationVerdict(cluster) }
})
const partitionBoxes = stableComputed(() => grid(layout.command, cluster.partitions.length, 1))
const producers = stableItems(() =>
  cluster.clients
    .filter(client => client.kind === 'producer')
    .map((client, _, all) => {
      const lines = outcomeLines(cluster, client)
      const result = all.length === 1 ? mapResultOf(lines, client) : undefined
      return { name: client.name, label: describeClient(client), box: layout.boxes[client.name], lines, result }
    }),
)
</script>

<template>
  <KitTally
    v-if="strip.tally"
    v-bind="strip.tally"
    :y="centreOf(layout.command).y"
    :width="layout.command.width"
    inline
  />
  <template v-else-if="strip.plates.length > 0">
    <KitSetting v-for="(box, i) in strip.plates" :key="i" :box="box" :text="strip.lines[i].text" mono />
  </template>
  <KitTerminal v-else-if="strip.lines.length > 0" :box="layout.command" :lines="strip.lines" />
  <MapVerdict
    v-if="strip.verdict && (layout.verdict || (strip.lines.length === 0 && !strip.tally))"
    v-bind="strip.verdict"
    :box="layout.verdict ?? layout.command"
  />
  <KitButton
    v-for="(box, i) in partitionBoxes"
    :key="i"
    class="partition"
    v-bind="{ box, interactive }"
    :label="partitionText(cluster.partitions[i])"
    @open="$emit('open', { kind: 'partition', name: cluster.partitions[i].name }, centreOf(box))"
  />
  <template v-for="{ name, label, box, lines, result } in producers" :key="name">
    <MapResult v-if="result && isMap(layout)" v-bind="result" :layout="layout" />
    <KitOutcome v-else v-bind="{ box, lines }" />
    <KitButton
      class="client"
      v-bind="{ box, label, interactive }"
      @open="$emit('open', { kind: 'client', name }, centreOf(box))"
    />
  </template>
  <KitText
    v-for="(row, i) in layout.clientRows"
    :key="i"
    :text="clientHistory(cluster.clients[i])"
    v-bind="{ y: row.y + 26, size: 22, width: row.width }"
    anchor="start"
    regular
  />
</template>
