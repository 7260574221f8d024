<script setup lang="ts">
/** Draws a simulated Elasticsearch cluster at time `at`: voters, shard copies, relevant settings and client results. */
import { computed } from 'vue'
import type { ElasticView } from '../../../sim/ui/elasticsearch.ts'
import { matchesMessageMode } from '../message-filter.ts'
import KitSiteMap from '../kit/KitSiteMap.vue'
import { layoutModeOf, type SceneProps } from '../kit/props.ts'
import SceneTraffic from '../lanes/SceneTraffic.vue'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed, stableItems } from '../stable.ts'
import { linkBetween } from '../topology/labels.ts'
import { drawOf } from './draws.ts'
import ElasticFooter from './ElasticFooter.vue'
import ElasticNode from './ElasticNode.vue'
import { isTiebreakerJoining } from './footer.ts'
import { elasticLayout } from './layout.ts'
import type { Target } from './menu-items.ts'
import { shardCountOf } from './node-layout.ts'
import { isStale, isToCome, presentLinksOf, siteHeading } from './labels.ts'
import SiteLane from './SiteLane.vue'
import { flightsOf, flowsOf, waitedFor } from './traffic.ts'

const { view, at, focus = null, messages, portrait, narrow, detail } = defineProps<SceneProps & { view: ElasticView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

const layout = stableComputed(() => elasticLayout(view, { mode: layoutModeOf({ portrait, narrow }), detail }))
const links = stableItems(() => (detail ? view.links : presentLinksOf(view)))
const peersOf = (site: string) => view.sites.filter(other => linkBetween(links.value, site, other))
const isHidden = (site: string) => !detail && isToCome(view, site) && peersOf(site).length === 0
/** A cue about `copies` shows the zones, and gives the whole strip to their settings. */
const isAboutCopies = computed(() => !detail && !!focus?.includes('copies'))
const showsZones = computed(() => detail || isAboutCopies.value)
const sites = stableComputed(() =>
  view.sites.map(name => ({ ...siteHeading(view, name, showsZones.value), class: { 'pointer-only': isHidden(name) } })),
)
const nodes = stableItems(() =>
  view.nodes.map(node => ({ ...node, stale: node.copies.map(copy => isStale(view, copy)) })),
)
const committedTerm = computed(() => view.cluster?.term ?? 0)
/** Who votes is about to change, so the nodes do not say it yet. */
const awaitsTiebreaker = computed(() => !focus && !detail && isTiebreakerJoining(view))
const lostSites = computed(() => sites.value.filter(({ lost }) => lost).map(({ name }) => name))
const drawing = computed(() => ({ view, layout: layout.value, links: view.links, lostSites: lostSites.value, detail }))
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
        v-bind="{ layout, site }"
        :machines="nodesIn(site).map(({ name }) => layout.nodes[name])"
        :peers="peersOf(site)"
        :lost="lostSites.includes(site)"
        :waited="waitedFor(drawing, site, at)"
      />
      <ElasticNode
        v-for="node in nodesIn(site)"
        :key="node.name"
        v-bind="{ node, committedTerm, interactive, detail, singleShard: shardCountOf(view) === 1 }"
        :place="layout.nodes[node.name]"
        :shows-votes="!awaitsTiebreaker"
        :timer="drawOf(view, node, at)?.remaining"
        :is-only-voter="node.voter && view.cluster?.voters.length === 1"
        :highlight="focus?.includes(node.name)"
        @open="open({ kind: 'node', name: node.name }, layout.nodes[node.name].centre)"
      />
    </KitSiteMap>
    <ElasticFooter v-bind="{ view, at, layout, isAboutCopies, interactive, detail }" @open="open" />
    <SceneTraffic v-bind="{ flows, flights }" />
  </SceneSvg>
</template>
