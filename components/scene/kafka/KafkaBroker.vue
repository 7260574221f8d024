<script setup lang="ts">
/**
 * Draws a Kafka broker: a server, crowned if it leads a partition, and the log of each of its replicas. A replica's
 * `standing` is in sync ('isr'), out of sync but eligible as leader ('elr'), or neither ('out').
 */
import { computed } from 'vue'
import type { BrokerView, ReplicaView } from '../../../sim/ui/kafka.ts'
import KitButton from '../kit/KitButton.vue'
import KitCrown from '../kit/KitCrown.vue'
import KitText from '../kit/KitText.vue'
import KitLabelledIcon from '../kit/KitLabelledIcon.vue'
import { inset, type Box } from '../kit/layout.ts'
import KafkaLog from './KafkaLog.vue'
import { ICON_X, placeLogs, type BrokerLook } from './machine-layout.ts'
import type { RecordColumn } from './records.ts'
import { describeBroker, isDown, lagText, ISR_STATUS_LABELS, brokerStateText } from './labels.ts'

const { broker, box, columns, look, detail } = defineProps<{
  broker: BrokerView
  box: Box
  /** The records to draw, by partition. A record has the same column in every replica. */
  columns: Readonly<Record<string, readonly RecordColumn[]>>
  look: BrokerLook
  /** The numbers of the records to highlight. */
  exposed: readonly number[]
  /** Adds offsets, record numbers and the broker's state. */
  detail: boolean
  isOnLostSite: boolean
  highlight?: boolean
}>()
defineEmits<{ open: [] }>()

const NAME_X = 60
/** From the middle of the icon to its name above, its role below, and its crown. */
const OFFSETS = { name: -13, role: 14, crown: -20 }

const state = computed(() => brokerStateText(broker))
const logs = computed(() => placeLogs(box, look))
const hasSeveralPartitions = computed(() => Object.keys(columns).length > 1)
const isLeader = computed(() => broker.status === 'up' && broker.replicas.some(r => r.role === 'leader'))
const role = computed(() => {
  if (state.value === 'leader') return { text: state.value, tone: 'vote' } as const
  if (state.value && (detail || isLeader.value)) return { text: state.value, tone: 'bad' } as const
  return { text: 'broker', regular: true }
})
const heading = computed(() => {
  const end = look.brokerStyle === 'row' ? logs.value.x : logs.value.x + logs.value.width
  return { x: NAME_X, width: end - NAME_X, size: 24, anchor: 'start' } as const
})
const label = computed(() => describeBroker(broker))

function labelOf(replica: ReplicaView): string {
  const standing = replica.standing === 'isr' ? 'ISR' : ISR_STATUS_LABELS[replica.standing]
  const offsets = `HW\u00A0${replica.highWatermark},\u00A0fin\u00A0${replica.end}`
  const parts = hasSeveralPartitions.value
    ? [replica.partition, standing]
    : [replica.standing === 'elr' && 'ELR', `époque ${replica.epoch}`]
  return [...parts, detail && offsets, lagText(replica)].filter(Boolean).join(' · ')
}
</script>

<template>
  <g :transform="`translate(${box.x} ${box.y})`" :class="{ 'on-dark': isOnLostSite }" aria-hidden="true">
    <!-- Without the frame of an ISR, this tells whose logs they are, and where an order's arrow ends. -->
    <rect v-if="hasSeveralPartitions" v-bind="inset({ ...box, x: 0, y: 0 }, 0, 3)" rx="12" fill="var(--surface)" />
    <KitLabelledIcon
      :icon="broker.status === 'paused' ? 'pause' : 'hard-drives'"
      v-bind="{ x: ICON_X, y: logs.headingY, size: 42, highlight: highlight && !isLeader }"
      :lost="isDown(broker) && !isOnLostSite"
    />
    <KitCrown v-if="isLeader" :x="ICON_X" :y="logs.headingY + OFFSETS.crown" :size="highlight ? 38 : 34" />
    <KitText v-bind="heading" :text="broker.name" :y="logs.headingY + OFFSETS.name" />
    <KitText v-bind="{ ...heading, ...role }" :y="logs.headingY + OFFSETS.role" />
    <g
      v-for="(replica, i) in broker.replicas"
      :key="replica.partition"
      :transform="`translate(${logs.x} ${logs.y + i * logs.step})`"
    >
      <KafkaLog
        v-bind="{ broker, replica, detail, exposed }"
        :columns="columns[replica.partition]"
        :width="logs.width"
      />
      <KitText
        v-if="look.hasLogLabels"
        :text="labelOf(replica)"
        v-bind="{ y: 54, lines: 2, size: detail ? 20 : 24, width: logs.width + 2 }"
        :tone="replica.standing === 'isr' ? 'ink' : 'bad'"
        anchor="start"
        regular
      />
    </g>
  </g>
  <KitButton class="broker" v-bind="{ ...$attrs, box, label }" @open="$emit('open')" />
</template>
