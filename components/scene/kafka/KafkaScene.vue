<script setup lang="ts">
/**
 * Draws the simulated Kafka cluster at one instant: brokers with their logs, the in-sync replicas (ISR), the
 * controllers, the topic's settings and the producers' results.
 */
import { computed } from 'vue'
import { SECOND } from '../../../sim/ui/numbers.ts'
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import KitButton from '../kit/KitButton.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import KitPod from '../kit/KitPod.vue'
import KitSiteMap from '../kit/KitSiteMap.vue'
import KitTally from '../kit/KitTally.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, grid } from '../kit/layout.ts'
import type { SceneProps } from '../kit/props.ts'
import SceneTraffic from '../lanes/SceneTraffic.vue'
import SiteLane from '../lanes/SiteLane.vue'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed, stableItems } from '../stable.ts'
import { electionOf, outcomeLines, settingLines } from './footer.ts'
import KafkaBroker from './KafkaBroker.vue'
import KafkaController from './KafkaController.vue'
import KafkaIsr from './KafkaIsr.vue'
import { controllerCentre, kafkaLayout } from './layout.ts'
import type { Target } from './menu-items.ts'
import { recordColumns } from './records.ts'
import { clientHistory, describeClient, partitionText, siteHeading } from './labels.ts'
import { flightsOf, flowsOf, queuedCopiesOf, waitedFor } from './traffic.ts'

const {
  view,
  at,
  focus = null,
  portrait = false,
  narrow,
  detail = false,
} = defineProps<SceneProps & { view: KafkaView }>()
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
const layout = stableComputed(() => kafkaLayout(cluster.value, portrait, detail, narrow))
const sites = stableComputed(() => layout.value.siteNames.map(name => siteHeading(cluster.value, name)))
// Nothing flows to a lost site, so its link is not drawn as saturated.
const links = stableItems(() =>
  cluster.value.links.map(link => {
    const touchesLostSite = sites.value.some(({ name, lost }) => lost && (name === link.from || name === link.to))
    return touchesLostSite ? { ...link, bandwidth: link.normalBandwidth } : link
  }),
)
const brokers = stableItems(() => cluster.value.brokers)
const controllers = stableItems(() => cluster.value.controllers)
const columns = stableComputed(() => recordColumns(cluster.value))
const settings = stableComputed(() => settingLines(cluster.value))
const partitionBoxes = stableComputed(() => grid(layout.value.command, cluster.value.partitions.length, 1))
const producers = stableItems(() =>
  cluster.value.clients
    .filter(client => client.kind === 'producer')
    .map(client => ({ name: client.name, label: describeClient(client), lines: outcomeLines(cluster.value, client) })),
)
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
const flows = stableComputed(() => flowsOf(drawing.value))
const election = computed(() => electionOf(cluster.value))
const controllersIn = (site: string) => controllers.value.filter(controller => controller.site === site)

const open = createMenuOpener<Target>(emit, layout)
const openOn = (kind: 'machine' | 'client', name: string) => open({ kind, name }, centreOf(layout.value.boxes[name]))
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Les brokers Kafka, leurs sites et leurs clients">
    <KitSiteMap v-slot="{ site }" v-bind="{ layout, sites, links, focus, interactive, detail }" @open="open">
      <SiteLane
        :lane="layout.lanes[site]"
        :machines="controllersIn(site).map(({ name }) => controllerCentre(layout.boxes[name]))"
        :lost="lostSites.includes(site)"
        :waited="waitedFor(drawing, site, at)"
      />
      <KitPod
        v-if="cluster.clients.some(client => client.kind === 'producer' && client.site === site)"
        v-bind="{ x: layout.lanes[site].entryX, y: layout.lanes[site].y, r: 24, lost: lostSites.includes(site) }"
      />
      <KafkaController
        v-for="controller in controllersIn(site)"
        :key="controller.name"
        v-bind="{ controller, interactive, detail }"
        :box="layout.boxes[controller.name]"
        :highlight="focus?.includes(controller.name)"
        :has-just-won="election?.winner === controller.name"
        @open="openOn('machine', controller.name)"
      />
      <KafkaBroker
        v-for="broker in brokers.filter(b => b.site === site)"
        :key="broker.name"
        v-bind="{
          broker,
          columns,
          interactive,
          detail,
          isCompact: layout.isCompact,
          hasLogLabels: layout.hasLogLabels,
        }"
        :box="layout.boxes[broker.name]"
        :highlight="focus?.includes(broker.name)"
        @open="openOn('machine', broker.name)"
      />
    </KitSiteMap>
    <KafkaIsr v-bind="{ cluster, layout, portrait }" />
    <KitTally
      v-if="election"
      v-bind="{ ...election.tally, ...centreOf(layout.command) }"
      :width="layout.command.width"
    />
    <KitTerminal v-else :box="layout.command" :lines="settings" />
    <KitButton
      v-for="(box, i) in partitionBoxes"
      :key="i"
      class="partition"
      v-bind="{ box, interactive }"
      :label="partitionText(cluster.partitions[i])"
      @open="open({ kind: 'partition', name: cluster.partitions[i].name }, centreOf(box))"
    />
    <template v-for="{ name, label, lines } in producers" :key="name">
      <KitOutcome :box="layout.boxes[name]" :lines="lines" />
      <KitButton
        class="client"
        v-bind="{ label, interactive }"
        :box="layout.boxes[name]"
        @open="openOn('client', name)"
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
    <SceneTraffic
      :flows="flights.length > 0 ? [] : flows"
      :flights="[...queuedCopiesOf(drawing, view, at), ...flights]"
    />
  </SceneSvg>
</template>
