<script setup lang="ts">
/** Draws Elasticsearch's status, its clients, and the current cause: a setting, the random draw or the votes. */
import { computed } from 'vue'
import type { ElasticView } from '../../../sim/ui/elasticsearch.ts'
import KitOutcome from '../kit/KitOutcome.vue'
import KitTally from '../kit/KitTally.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import { centreOf, grid, type Point } from '../kit/layout.ts'
import { isMap } from '../map/layout.ts'
import MapResult from '../map/MapResult.vue'
import MapVerdict from '../map/MapVerdict.vue'
import { stableComputed, stableItems } from '../stable.ts'
import { useHasUserActed } from '../user-acted.ts'
import { drawOf, drawsOfAttempt, SPLIT_VOTE_MS } from './draws.ts'
import ElasticClient from './ElasticClient.vue'
import ElasticDraw from './ElasticDraw.vue'
import { clientStatusOf, mapResultOf, mapTallyOf, settingLines, statusLines, tallyOf } from './footer.ts'
import type { ElasticLayout } from './layout.ts'
import type { Target } from './menu-items.ts'

const { view, at, layout, isAboutCopies, detail } = defineProps<{
  view: ElasticView
  at: number
  layout: ElasticLayout
  isAboutCopies: boolean
  detail: boolean
  interactive: boolean
}>()
defineEmits<{ open: [target: Target, at: Point] }>()

const hasUserActed = useHasUserActed()
const settings = stableComputed(() => settingLines(view, detail))
const status = stableComputed(() => statusLines(view, detail))
const clients = stableItems(() =>
  view.clients.map(client => clientStatusOf(view, client, detail, { hasUserActed: hasUserActed.value })),
)
const result = stableComputed(() => mapResultOf(view, detail, layout.hasClientRows ? undefined : clients.value[0]))
const tally = computed(() => tallyOf(view))
const isWide = computed(() => isMap(layout))
const draws = stableComputed(() => {
  const boxes = layout.draws
  if (!boxes) return firstDraw().map(draw => ({ ...draw, box: isWide.value ? layout.result : layout.command }))
  return drawsOfAttempt(view, at).map(draw => ({ ...draw, box: boxes[draw.name] }))
})
/** Without a place for each, only the one that ends first is drawn. On a phone, it replaces the tally. */
const firstDraw = () =>
  view.nodes
    .flatMap(node => drawOf(view, node, at) ?? [])
    .filter(({ elapsedMs }) => isWide.value || !tally.value || elapsedMs > SPLIT_VOTE_MS)
    .sort((a, b) => a.waitMs - a.elapsedMs - (b.waitMs - b.elapsedMs))
    .slice(0, 1)
    .map(({ name, minMs, maxMs, waitMs }) => ({ name, minMs, maxMs, waitMs }))
/** On the map, settings take plates if each has at least half of the strip. */
const plates = stableComputed(() => {
  if (!isMap(layout)) return []
  if (settings.value.length === 1) return [layout.command]
  return isAboutCopies ? grid(layout.strip, settings.value.length, settings.value.length, 12) : []
})
/** A draw then stands where the client and its result would. */
const isResultTaken = computed(() => isWide.value && !layout.draws && !layout.hasClientRows && draws.value.length > 0)
const mapTally = stableComputed(() => mapTallyOf(view, detail))
</script>

<template>
  <ElasticDraw v-for="draw in draws" :key="draw.name" v-bind="draw" />
  <template v-if="isWide || layout.draws || draws.length === 0">
    <KitTally
      v-if="tally && !isWide"
      v-bind="{ ...tally, x: layout.status.x, y: centreOf(layout.command).y, width: layout.status.width }"
      inline
    />
    <template v-else-if="plates.length > 0">
      <KitTerminal v-for="(box, i) in plates" :key="i" :box="box" :lines="[settings[i]]" :max-size="30" />
    </template>
    <KitTerminal v-else-if="settings.length > 0" :box="layout.command" :lines="settings" />
  </template>
  <template v-if="isMap(layout)">
    <g v-if="!isAboutCopies" class="outcome">
      <KitTally
        v-if="mapTally"
        v-bind="{ ...mapTally, x: layout.status.x, y: centreOf(layout.status).y, width: layout.status.width }"
        inline
      />
      <MapVerdict v-else :box="layout.status" :text="status[0].text" tone="bad" />
    </g>
    <MapResult v-if="result.headline && draws.length === 0" v-bind="result" :layout="layout" />
  </template>
  <KitOutcome v-else :box="layout.status" :lines="status" />
  <ElasticClient
    v-for="(client, i) in isResultTaken ? [] : clients"
    :key="client.name"
    v-bind="{ client, interactive, detail, box: layout.clients[i], hasText: layout.hasClientRows }"
    @open="$emit('open', { kind: 'client', name: client.name }, centreOf(layout.clients[i]))"
  />
</template>
