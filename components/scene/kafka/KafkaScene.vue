<script setup lang="ts">
/**
 * Draws the simulated Kafka cluster at one instant: brokers with their logs, the in-sync replicas (ISR), the
 * controllers, the topic's settings and the producers' results.
 */
import { computed } from 'vue'
import { SECOND } from '../../../sim/ui/numbers.ts'
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import KitSiteMap from '../kit/KitSiteMap.vue'
import { centreOf } from '../kit/layout.ts'
import { layoutModeOf, type SceneProps } from '../kit/props.ts'
import SceneTraffic from '../lanes/SceneTraffic.vue'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed, stableItems } from '../stable.ts'
import { arrowsOf } from './arrows.ts'
import { activityOf, electionOf } from './footer.ts'
import KafkaArrows from './KafkaArrows.vue'
import KafkaBroker from './KafkaBroker.vue'
import KafkaCard from './KafkaCard.vue'
import KafkaControllers from './KafkaControllers.vue'
import KafkaFooter from './KafkaFooter.vue'
import KafkaProducer from './KafkaProducer.vue'
import { isrStatusOf } from './isr.ts'
import { siteHeading } from './labels.ts'
import { kafkaLayout } from './layout.ts'
import type { Target } from './menu-items.ts'
import { exposedRecords, recordColumns } from './records.ts'
import { flightsOf, flowsOf, queuedCopiesOf, unansweredOrdersOf, waitedFor } from './traffic.ts'

const { view, at, focus = null, portrait, narrow, detail } = defineProps<SceneProps & { view: KafkaView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

/** The view without what changes on every frame: messages, and the fraction of a second that lag labels omit. */
const cluster = stableComputed<KafkaView>(() => ({
  ...view,
  messages: [],
  voteMessages: [],
  brokers: view.brokers.map(broker => ({
    ...broker,
    replicas: broker.replicas.map(replica => ({ ...replica, lag: replica.lag - (replica.lag % SECOND) })),
  })),
}))
const layout = stableComputed(() => kafkaLayout(cluster.value, { mode: layoutModeOf({ portrait, narrow }), detail }))
const sites = stableComputed(() => layout.value.siteNames.map(name => siteHeading(cluster.value, name, detail)))
// Nothing flows to a lost site, so its link is not drawn as saturated.
const links = stableItems(() =>
  cluster.value.links.map(link => {
    const touchesLostSite = sites.value.some(({ name, lost }) => lost && (name === link.from || name === link.to))
    return touchesLostSite ? { ...link, bandwidth: link.normalBandwidth } : link
  }),
)
const brokers = stableItems(() => cluster.value.brokers)
const columns = stableComputed(() => recordColumns(cluster.value))
const exposed = stableComputed(() => (focus && !detail ? exposedRecords(cluster.value) : []))
const lostSites = stableComputed(() => sites.value.filter(({ lost }) => lost).map(({ name }) => name))
const drawing = computed(() => ({
  cluster: cluster.value,
  layout: layout.value,
  links: links.value,
  lostSites: lostSites.value,
  columns: columns.value,
  detail,
}))
// At a cue, a message would hang over the records that the caption is about.
const flights = computed(() => (focus && !detail ? [] : flightsOf(drawing.value, view, at)))
const hasFlights = computed(() => flights.value.length > 0)
const flows = stableComputed(() => (hasFlights.value ? [] : flowsOf(drawing.value)))
const waits = stableComputed(() => layout.value.siteNames.map(site => waitedFor(drawing.value, site, at)))
const winner = computed(() => electionOf(cluster.value)?.winner)
const siteGroups = stableItems(() =>
  layout.value.siteNames.map(site => {
    const controllers = cluster.value.controllers.filter(each => each.site === site)
    return { controllers, captionBox: layout.value.captions[site], activity: activityOf(cluster.value, controllers) }
  }),
)
const cards = stableItems(() =>
  layout.value.siteNames.map((site, i) => isrStatusOf(cluster.value, layout.value, site, waits.value[i])),
)
const arrows = stableComputed(() => arrowsOf(drawing.value))

const open = createMenuOpener<Target>(emit, layout)
const openMachine = (name: string) => open({ kind: 'machine', name }, centreOf(layout.value.boxes[name]))
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Les brokers Kafka, leurs sites et leurs clients">
    <KitSiteMap v-slot="{ site, index }" v-bind="{ layout, sites, links, focus, interactive, detail }" @open="open">
      <KafkaCard
        v-if="layout.cards[site]"
        v-bind="cards[index]"
        :box="layout.cards[site]"
        :lost="lostSites.includes(site)"
      />
      <KafkaControllers
        v-bind="{ ...siteGroups[index], layout, focus, winner, interactive, detail }"
        @open="openMachine"
      />
      <KafkaBroker
        v-for="broker in brokers.filter(b => b.site === site)"
        :key="broker.name"
        v-bind="{ broker, columns, exposed, interactive, detail, look: layout }"
        :box="layout.boxes[broker.name]"
        :highlight="focus?.includes(broker.name)"
        @open="openMachine(broker.name)"
      />
    </KitSiteMap>
    <KafkaArrows :arrows="arrows" />
    <KafkaProducer
      v-for="(_, site) in layout.shops"
      :key="site"
      v-bind="{ cluster, layout, site }"
      :class="{ 'on-dark': layout.hasShopsOnSites && lostSites.includes(site) }"
    />
    <KafkaFooter v-bind="{ cluster, layout, interactive }" :can-highlight="!focus?.length" @open="open" />
    <SceneTraffic
      :flows="flows"
      :flights="[...queuedCopiesOf(drawing, view, at), ...unansweredOrdersOf(drawing, view), ...flights]"
    />
  </SceneSvg>
</template>
