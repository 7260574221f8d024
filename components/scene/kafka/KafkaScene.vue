<script setup lang="ts">
/**
 * Draws the simulated Kafka cluster at one instant: brokers with their logs, the in-sync replicas (ISR), the
 * controllers, the topic's settings and the producers' results.
 */
import { computed } from 'vue'
import { SECOND } from '../../../sim/ui/numbers.ts'
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import KitButton from '../kit/KitButton.vue'
import KitHighlight from '../kit/KitHighlight.vue'
import KitMessage from '../kit/KitMessage.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import KitSiteMap from '../kit/KitSiteMap.vue'
import KitTerminal from '../kit/KitTerminal.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, grid, type Box } from '../kit/layout.ts'
import type { SceneProps } from '../kit/props.ts'
import { transitPoint } from '../kit/transit.ts'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed, stableItems } from '../stable.ts'
import { outcomeLines, settingLines } from './footer.ts'
import KafkaBroker from './KafkaBroker.vue'
import KafkaController from './KafkaController.vue'
import { isrFrames, kafkaLayout } from './layout.ts'
import type { Target } from './menu-items.ts'
import { recordColumns } from './records.ts'
import { clientHistory, describeClient, isDown, messageProps, partitionText, siteHeading } from './labels.ts'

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
/** A frame ends a little lower than its brokers, so that its label hides no record. */
const isrBoxes = stableComputed(() =>
  isrFrames(cluster.value, layout.value, portrait).map(box => ({ ...box, height: box.height + 6 })),
)
/** A dead broker stays in the ISR until its session expires. Frames that hold only a part of it give no total. */
function isrLabel({ x, y, width, height }: Box): string {
  const [{ isr, replicas }] = cluster.value.partitions
  const downCount = cluster.value.brokers.filter(broker => {
    const centre = centreOf(layout.value.boxes[broker.name])
    return isDown(broker) && centre.x > x && centre.x < x + width && centre.y > y && centre.y < y + height
  }).length
  if (isrBoxes.value.length > 1) return downCount > 0 ? 'dans l’ISR, en panne' : 'dans l’ISR'
  return downCount > 0 ? `ISR : ${isr.length}, dont ${downCount} en panne` : `ISR : ${isr.length} sur ${replicas}`
}
const settings = stableComputed(() => settingLines(cluster.value))
const partitionBoxes = stableComputed(() => grid(layout.value.command, cluster.value.partitions.length, 1))
const producers = stableItems(() =>
  cluster.value.clients
    .filter(client => client.kind === 'producer')
    .map(client => ({ name: client.name, label: describeClient(client), lines: outcomeLines(cluster.value, client) })),
)
const messagesInFlight = computed(() =>
  // While paused on a caption, a slow message would hide the records that the caption is about.
  (focus && !detail ? [] : view.messages).flatMap(message => {
    const ends = [layout.value.boxes[message.from], layout.value.boxes[message.to]]
    if (!ends.every(Boolean)) return []
    // Along the top of the rows, clear of the brokers' names.
    const route = ends.map(box => ({ ...centreOf(box), ...(!layout.value.isCompact && { y: box.y + 18 }) }))
    return { key: message.id, ...messageProps(message, detail), ...transitPoint(route, message, at) }
  }),
)

const open = createMenuOpener<Target>(emit, layout)
const openOn = (kind: 'machine' | 'client', name: string) => open({ kind, name }, centreOf(layout.value.boxes[name]))
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Les brokers Kafka, leurs sites et leurs clients">
    <KitSiteMap v-slot="{ site }" v-bind="{ layout, sites, links, focus, interactive, detail }" @open="open">
      <KafkaController
        v-for="controller in controllers.filter(c => c.site === site)"
        :key="controller.name"
        v-bind="{ controller, interactive, detail }"
        :box="layout.boxes[controller.name]"
        :highlight="focus?.includes(controller.name)"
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
    <KitHighlight v-for="(box, i) in isrBoxes" :key="i" :box="box" :label="isrLabel(box)" tone="good" />
    <KitTerminal :box="layout.command" :lines="settings" />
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
    <KitMessage v-for="{ key, ...flight } in messagesInFlight" :key="key" v-bind="flight" />
  </SceneSvg>
</template>
