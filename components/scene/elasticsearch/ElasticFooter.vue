<script setup lang="ts">
/** Draws Elasticsearch's status, its clients, and the current cause: a setting, the random draw or the votes. */
import { computed } from 'vue'
import type { ElasticView } from '../../../sim/ui/elasticsearch.ts'
import KitOutcome from '../kit/KitOutcome.vue'
import KitSetting from '../kit/KitSetting.vue'
import KitTally from '../kit/KitTally.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import { centreOf, grid, type Point } from '../kit/layout.ts'
import { isMap } from '../map/layout.ts'
import MapResult from '../map/MapResult.vue'
import MapVerdict from '../map/MapVerdict.vue'
import { stableComputed, stableItems } from '../stable.ts'
import ElasticClient from './ElasticClient.vue'
import ElasticDraw from './ElasticDraw.vue'
import { clientStatusOf, mapResultOf, promotionText, settingLines, statusLines, tallyOf } from './footer.ts'
import type { ElasticLayout } from './layout.ts'
import type { Target } from './menu-items.ts'
import { drawOf } from './traffic.ts'

const { view, at, layout, focus, showsVotes, detail } = defineProps<{
  view: ElasticView
  at: number
  layout: ElasticLayout
  focus: readonly string[] | null
  showsVotes: boolean
  detail: boolean
  interactive: boolean
}>()
defineEmits<{ open: [target: Target, at: Point] }>()

const MAX_DRAWS = 2
/** For this much simulated time, the tally of a split vote comes before the next draw. */
const SPLIT_VOTE_MS = 120

const settings = stableComputed(() => settingLines(view, detail))
const status = stableComputed(() => statusLines(view, detail))
const clients = stableItems(() => view.clients.map(client => clientStatusOf(view, client, detail)))
const result = stableComputed(() => mapResultOf(view, layout.hasClientRows ? undefined : clients.value[0]))
const tally = computed(() => tallyOf(view))
const promotion = computed(() => promotionText(view, focus))
/** Those that end first. */
const draws = computed(() =>
  view.nodes
    .flatMap(node => drawOf(view, node, at) ?? [])
    .filter(({ elapsedMs }) => !tally.value || elapsedMs > SPLIT_VOTE_MS)
    .sort((a, b) => a.waitMs - a.elapsedMs - (b.waitMs - b.elapsedMs))
    .slice(0, MAX_DRAWS),
)
const drawBoxes = stableComputed(() => grid(layout.strip, draws.value.length, 1))
/** On the map, settings take plates if each has at least half of the strip. */
const plates = stableComputed(() => {
  if (!isMap(layout)) return []
  if (settings.value.length === 1) return [layout.command]
  return showsVotes ? [] : grid(layout.strip, settings.value.length, settings.value.length, 12)
})
const hasWon = computed(() => isMap(layout) && status.value[0].tone === 'good')
</script>

<template>
  <template v-if="draws.length > 0">
    <ElasticDraw v-for="(draw, i) in draws" :key="draw.name" :draw="draw" :box="drawBoxes[i]" />
  </template>
  <KitTally
    v-else-if="tally"
    v-bind="{ ...tally, y: centreOf(layout.command).y, width: layout.command.width }"
    :class="{ outcome: hasWon }"
    :text="hasWon ? status[0].text : undefined"
    inline
  />
  <KitSetting v-else-if="promotion" :box="layout.command" :text="promotion" remedy />
  <template v-else-if="plates.length > 0">
    <KitSetting v-for="(box, i) in plates" :key="i" :box="box" :text="settings[i].text" mono />
  </template>
  <KitTerminal v-else-if="settings.length > 0" :box="layout.command" :lines="settings" />
  <template v-if="isMap(layout)">
    <MapVerdict
      v-if="showsVotes && draws.length === 0 && !(tally && hasWon)"
      class="outcome"
      v-bind="{ box: layout.status, text: status[0].text, tone: hasWon ? 'good' : 'bad' }"
    />
    <MapResult v-if="result.headline" v-bind="result" :layout="layout" />
  </template>
  <KitOutcome v-else :box="layout.status" :lines="showsVotes ? status : status.slice(1)" />
  <ElasticClient
    v-for="(client, i) in clients"
    :key="client.name"
    v-bind="{ client, interactive, detail, box: layout.clients[i], hasText: layout.hasClientRows }"
    @open="$emit('open', { kind: 'client', name: client.name }, centreOf(layout.clients[i]))"
  />
</template>
