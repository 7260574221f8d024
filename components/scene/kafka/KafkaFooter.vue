<script setup lang="ts">
/** Draws what decides the fate of Kafka's records (settings, a command or an election), and the producers' results. */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import KitButton from '../kit/KitButton.vue'
import KitChip from '../kit/KitChip.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import KitTally from '../kit/KitTally.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, grid, type Point } from '../kit/layout.ts'
import { stableComputed, stableItems } from '../stable.ts'
import { electionOf, isForced, settingLines } from './footer.ts'
import { clientHistory, describeClient, partitionText, producersOf } from './labels.ts'
import type { KafkaLayout } from './layout.ts'
import type { Target } from './menu-items.ts'
import { facesOf, resultOf } from './result.ts'

const { cluster, layout, focus } = defineProps<{
  cluster: KafkaView
  layout: KafkaLayout
  focus: readonly string[] | null
  interactive: boolean
}>()
defineEmits<{ open: [target: Target, at: Point] }>()

const strip = stableComputed(() => ({
  tally: electionOf(cluster)?.tally,
  isForced: isForced(cluster),
  lines: settingLines(cluster, focus ?? []),
  place: { ...centreOf(layout.command), width: layout.command.width },
}))
const partitionBoxes = stableComputed(() => grid(layout.command, cluster.partitions.length, 1))
const producers = stableItems(() =>
  producersOf(cluster).map((client, i, all) => {
    const { headline, detail, tone } = resultOf(cluster, client)
    const first = all.length === 1 ? { text: headline, size: 40 } : { text: `${client.name} · ${headline}` }
    const lines = [
      { size: 28, tone, ...first },
      { size: 28, text: detail },
    ]
    return { name: client.name, label: describeClient(client), box: grid(layout.result, all.length, 1)[i], lines }
  }),
)
const faces = stableComputed(() => {
  if (!layout.faces) return []
  const row = facesOf(cluster, producersOf(cluster)[0])
  const size = Math.min(layout.faces.height, layout.faces.width / row.length)
  const { x, y } = centreOf(layout.faces)
  return row.map((face, i) => ({ ...face, size, y, x: x + (i - (row.length - 1) / 2) * size }))
})
</script>

<template>
  <KitTally v-if="strip.tally" v-bind="{ ...strip.tally, ...strip.place }" />
  <KitChip
    v-else-if="strip.isForced"
    v-bind="strip.place"
    class="forced"
    :text="'élection forcée («\u00A0unclean\u00A0»)'"
    :size="28"
    tone="gold"
    round
  />
  <KitTerminal v-else :box="layout.command" :lines="strip.lines" />
  <KitButton
    v-for="(box, i) in partitionBoxes"
    :key="i"
    class="partition"
    v-bind="{ box, interactive }"
    :label="partitionText(cluster.partitions[i])"
    @open="$emit('open', { kind: 'partition', name: cluster.partitions[i].name }, centreOf(box))"
  />
  <template v-for="{ name, label, box, lines } in producers" :key="name">
    <KitOutcome v-bind="{ box, lines }" />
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
