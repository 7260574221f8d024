<script setup lang="ts">
/**
 * Draws the simulated Kafka cluster at one instant: brokers with their logs, the in-sync replicas (ISR), the
 * controllers, the topic's settings and the producers' results.
 */
import { computed } from 'vue'
import { SECOND } from '../../../sim/ui/numbers.ts'
import type { KafkaView, LinkView } from '../../../sim/ui/kafka.ts'
import { linkName } from '../../../core/drawing/link-name.ts'
import { useFlowClock } from '../kit/flow-clock.ts'
import KitSiteMap from '../kit/KitSiteMap.vue'
import { centreOf } from '../kit/layout.ts'
import { layoutModeOf, type SceneProps } from '../kit/props.ts'
import SceneTraffic from '../lanes/SceneTraffic.vue'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed, stableItems } from '../stable.ts'
import { isCut, isSaturated, isSlowed } from '../topology/labels.ts'
import { orderArrowsOf, replicationsOf } from './arrows.ts'
import { electionOf, lacksQuorum } from './footer.ts'
import KafkaBroker from './KafkaBroker.vue'
import KafkaControllers from './KafkaControllers.vue'
import KafkaFooter from './KafkaFooter.vue'
import KafkaIsr from './KafkaIsr.vue'
import KafkaLink from './KafkaLink.vue'
import KafkaOrders from './KafkaOrders.vue'
import { isrOf } from './isr.ts'
import { drawnSitesOf, siteHeading } from './labels.ts'
import { kafkaLayout } from './layout.ts'
import type { Target } from './menu-items.ts'
import { exposedRecords, recordColumns } from './records.ts'
import { flightsOf, flowsOf, votingSitesOf, waitedFor } from './traffic.ts'

const { view, at, focus = null, portrait, narrow, detail } = defineProps<SceneProps & { view: KafkaView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

/** The links are drawn later, over the frame of the ISR. A new array would redraw the sites on every frame. */
const NO_LINKS: readonly LinkView[] = []

/** Nothing flows to a lost site, so its link is not drawn as saturated. */
const drawnStateOf = (link: LinkView) =>
  [link.from, link.to].some(site => lostSites.value.includes(site))
    ? { ...link, bandwidth: link.normalBandwidth }
    : link

const sites = stableComputed(() => drawnSitesOf(view).map(name => siteHeading(view, name, detail)))
const lostSites = stableComputed(() => sites.value.filter(({ lost }) => lost).map(({ name }) => name))
/** The view without what changes on every frame: messages, and the fraction of a second that lag labels omit. */
const cluster = stableComputed<KafkaView>(() => ({
  ...view,
  messages: [],
  voteMessages: [],
  links: view.links.map(drawnStateOf),
  brokers: view.brokers.map(broker => ({
    ...broker,
    replicas: broker.replicas.map(replica => ({ ...replica, lag: replica.lag - (replica.lag % SECOND) })),
  })),
}))
const layout = stableComputed(() => kafkaLayout(cluster.value, { mode: layoutModeOf({ portrait, narrow }), detail }))
const brokers = stableItems(() => cluster.value.brokers)
const columns = stableComputed(() => recordColumns(cluster.value))
const exposed = stableComputed(() => (focus && !detail ? exposedRecords(cluster.value) : []))
const drawing = computed(() => ({ cluster: cluster.value, layout: layout.value, lostSites: lostSites.value, detail }))
const arrows = stableComputed(() => orderArrowsOf(drawing.value))
// At a cue, a message would hang over the records that the caption is about.
const flights = stableComputed(() => (focus && !detail ? [] : flightsOf(drawing.value, view, at)))
const flowClock = useFlowClock()
// A still picture has the arrows alone.
const hasFlows = computed(() => flowClock.value !== null && flights.value.length === 0)
const flows = stableComputed(() => (hasFlows.value ? flowsOf(drawing.value, arrows.value) : []))
const waits = stableComputed(() =>
  Object.fromEntries(lostSites.value.map(site => [site, waitedFor(cluster.value, site, at)])),
)
const winner = computed(() => electionOf(cluster.value)?.winner)
const votingSites = stableComputed(() => votingSitesOf(drawing.value, view))
const siteGroups = stableItems(() =>
  sites.value.map(({ name }) => {
    const controllers = cluster.value.controllers.filter(({ site }) => site === name)
    const caption = votingSites.value.includes(name) ? undefined : layout.value.captions[name]
    return { controllers, caption, lacksQuorum: lacksQuorum(cluster.value, controllers) }
  }),
)
const replications = stableComputed(() => replicationsOf(cluster.value))
const isr = stableComputed(() => isrOf(drawing.value, arrows.value, waits.value))
/** An order's arrow covers a healthy link that it takes, but not the sign of a slow or cut one. */
const linkLayers = stableComputed(() => {
  const drawn = cluster.value.links.filter(link => linkName(link) in layout.value.links)
  const hasSign = (link: LinkView) => isCut(link) || isSaturated(link) || isSlowed(link)
  return [drawn.filter(link => !hasSign(link)), drawn.filter(hasSign)]
})

const open = createMenuOpener<Target>(emit, layout)
const openMachine = (name: string) => open({ kind: 'machine', name }, centreOf(layout.value.boxes[name]))
const openLink = ({ from, to }: LinkView) =>
  open({ kind: 'link', from, to }, layout.value.links[linkName({ from, to })].middle)
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Les brokers Kafka, leurs sites et leurs clients">
    <KitSiteMap v-slot="{ index }" v-bind="{ layout, sites, focus, interactive }" :links="NO_LINKS" @open="open">
      <KafkaControllers
        v-bind="{ ...siteGroups[index], layout, focus, winner, interactive, detail }"
        @open="openMachine"
      />
    </KitSiteMap>
    <!-- While only messages move, this part is not compared again. -->
    <g v-memo="[drawing, isr, exposed, focus, interactive]">
      <KafkaIsr v-bind="{ isr, lostSites }" />
      <KafkaBroker
        v-for="broker in brokers"
        :key="broker.name"
        v-bind="{ broker, columns, exposed, interactive, detail, look: layout }"
        :box="layout.boxes[broker.name]"
        :is-on-lost-site="lostSites.includes(broker.site)"
        :highlight="focus?.includes(broker.name)"
        @open="openMachine(broker.name)"
      />
      <template v-for="(layer, i) in linkLayers" :key="i">
        <KafkaOrders v-if="i > 0" v-bind="{ arrows, lostSites }" :shops="layout.shops" />
        <KafkaLink
          v-for="link in layer"
          :key="linkName(link)"
          v-bind="{ link, layout, replications, interactive, detail }"
          :highlight="focus?.includes(linkName(link))"
          @open="openLink(link)"
        />
      </template>
      <KafkaFooter v-bind="{ cluster, layout, focus, interactive }" @open="open" />
    </g>
    <SceneTraffic v-bind="{ flows, flights }" />
  </SceneSvg>
</template>
