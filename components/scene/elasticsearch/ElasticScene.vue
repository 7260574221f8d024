<script setup lang="ts">
/** Draws a simulated Elasticsearch cluster at time `at`: voters, shard copies, relevant settings and client results. */
import { computed } from 'vue'
import type { ElasticView } from '../../../sim/ui/elasticsearch.ts'
import { matchesMessageMode } from '../message-filter.ts'
import KitOutcome from '../kit/KitOutcome.vue'
import KitSiteMap from '../kit/KitSiteMap.vue'
import KitTally from '../kit/KitTally.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import type { SceneProps } from '../kit/props.ts'
import { centreOf } from '../kit/layout.ts'
import SceneTraffic from '../lanes/SceneTraffic.vue'
import SiteLane from '../lanes/SiteLane.vue'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed, stableItems } from '../stable.ts'
import ElasticClient from './ElasticClient.vue'
import ElasticNode from './ElasticNode.vue'
import { isTiebreakerJoining, settingLines, statusLines, tallyOf } from './footer.ts'
import { elasticLayout } from './layout.ts'
import type { Target } from './menu-items.ts'
import { siteHeading } from './labels.ts'
import { flightsOf, flowsOf, timerOf, waitedFor } from './traffic.ts'

const {
  view,
  at,
  focus = null,
  messages = 'all',
  portrait = false,
  narrow,
  detail = false,
} = defineProps<SceneProps & { view: ElasticView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

const layout = stableComputed(() => elasticLayout(view, portrait, detail, narrow))
const sites = stableComputed(() => view.sites.map(name => siteHeading(view, name)))
const links = stableItems(() => view.links)
const nodes = stableItems(() => view.nodes)
const clients = stableItems(() => view.clients)
const committedTerm = computed(() => view.cluster?.term ?? 0)
const settings = stableComputed(() => settingLines(view))
/** A cue about `copies` leaves the votes for later. */
const showsVotes = computed(() => detail || !focus?.includes('copies'))
/** Who votes is about to change, so the nodes do not say it yet. */
const awaitsTiebreaker = computed(() => !focus && !detail && isTiebreakerJoining(view))
const status = stableComputed(() =>
  statusLines(view, detail).slice(showsVotes.value && !awaitsTiebreaker.value ? 0 : 1),
)
const isBlocked = computed(() => view.masters.every(({ health }) => health === 'red'))
const tally = computed(() => tallyOf(view))
const lostSites = computed(() => sites.value.filter(({ lost }) => lost).map(({ name }) => name))
const drawing = computed(() => ({ view, layout: layout.value, links: links.value, lostSites: lostSites.value, detail }))
const flights = computed(() =>
  flightsOf(
    drawing.value,
    view.messages.filter(message => matchesMessageMode(messages, message)),
    at,
  ),
)
const flows = stableComputed(() => (flights.value.length > 0 ? [] : flowsOf(drawing.value)))
const nodesIn = (site: string) => nodes.value.filter(node => node.site === site)

const open = createMenuOpener<Target>(emit, layout)
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Le cluster, ses sites et ses clients">
    <KitSiteMap v-slot="{ site }" v-bind="{ layout, sites, links, focus, interactive, detail }" @open="open">
      <SiteLane
        :lane="layout.lanes[site]"
        :machines="nodesIn(site).map(({ name }) => layout.nodes[name].centre)"
        :lost="lostSites.includes(site)"
        :waited="waitedFor(drawing, site, at)"
      />
      <ElasticNode
        v-for="node in nodesIn(site)"
        :key="node.name"
        v-bind="{ node, committedTerm, interactive, detail, singleShard: layout.singleShard }"
        :place="layout.nodes[node.name]"
        :shows-votes="showsVotes && !awaitsTiebreaker"
        :timer="timerOf(view, node, at)"
        :highlight="focus?.includes(node.name)"
        @open="open({ kind: 'node', name: node.name }, layout.nodes[node.name].centre)"
      />
    </KitSiteMap>
    <KitTally v-if="tally" v-bind="{ ...tally, ...centreOf(layout.command) }" :width="layout.command.width" />
    <KitTerminal v-else :box="layout.command" :lines="settings" />
    <KitOutcome :box="layout.status" :lines="status" />
    <ElasticClient
      v-for="(client, i) in clients"
      :key="client.name"
      v-bind="{ client, interactive, detail, isBlocked }"
      :box="layout.clients[i]"
      :named="clients.length > 1"
      @open="open({ kind: 'client', name: client.name }, centreOf(layout.clients[i]))"
    />
    <SceneTraffic v-bind="{ flows, flights }" />
  </SceneSvg>
</template>
