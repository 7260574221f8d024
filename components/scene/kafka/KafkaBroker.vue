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
import type { Box } from '../kit/layout.ts'
import { measureText } from '../kit/text.ts'
import KafkaLog from './KafkaLog.vue'
import { placeLogs, type BrokerLook } from './machine-layout.ts'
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
  highlight?: boolean
}>()
defineEmits<{ open: [] }>()

const ICON_X = 33
const NAME_X = 62
const NAME_SIZE = 26
const CROWN_WIDTH = 42

const state = computed(() => brokerStateText(broker))
const isBrokerDown = computed(() => isDown(broker))
const logs = computed(() => placeLogs(box, look))
const isLeader = computed(() => state.value === 'leader')
const role = computed(() => {
  if (isLeader.value) return { text: state.value, tone: 'vote' } as const
  return detail && state.value ? ({ text: state.value, tone: 'bad' } as const) : { text: 'broker', regular: true }
})
/** In a row, the crown is on the icon and the role under the name. Otherwise, both follow the name. */
const heading = computed(() => {
  const y = logs.value.headingY
  if (look.brokerStyle === 'row')
    return { name: { y: y - 14 }, crown: { x: ICON_X, y: y - 19 }, role: { x: NAME_X, y: y + 14 } }
  const width = Math.min(measureText(broker.name, NAME_SIZE), box.width - NAME_X - CROWN_WIDTH)
  const x = NAME_X + width + (isLeader.value ? CROWN_WIDTH : 10)
  const hasRoom = box.width - x >= measureText(role.value.text, 24)
  return { name: { y, width }, crown: { x: x - CROWN_WIDTH / 2, y: y + 11 }, role: hasRoom && { x, y } }
})

function labelOf(replica: ReplicaView): string {
  const hasSeveralPartitions = Object.keys(columns).length > 1
  const standing = replica.standing === 'isr' ? 'ISR' : ISR_STATUS_LABELS[replica.standing]
  const offsets = `HW\u00A0${replica.highWatermark},\u00A0fin\u00A0${replica.end}`
  const parts = hasSeveralPartitions
    ? [replica.partition, standing]
    : [replica.standing === 'elr' && 'ELR', `époque ${replica.epoch}`]
  return [...parts, detail && offsets, lagText(replica)].filter(Boolean).join(' · ')
}
</script>

<template>
  <g :transform="`translate(${box.x} ${box.y})`" aria-hidden="true">
    <KitLabelledIcon
      :icon="broker.status === 'paused' ? 'pause' : 'hard-drives'"
      v-bind="{
        x: ICON_X,
        y: logs.headingY,
        size: 42,
        lost: isBrokerDown,
        highlight: highlight && !isLeader,
      }"
    />
    <KitCrown v-if="isLeader" v-bind="heading.crown" :size="highlight ? 38 : 34" />
    <KitText v-bind="heading.name" :text="broker.name" :x="NAME_X" :size="NAME_SIZE" anchor="start" />
    <KitText v-if="heading.role" v-bind="{ ...heading.role, ...role }" :size="24" anchor="start" />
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
        v-bind="{ y: 50, lines: 2, size: detail ? 20 : 24, width: logs.width + 2 }"
        :tone="replica.standing === 'isr' ? 'ink' : 'bad'"
        anchor="start"
        regular
      />
    </g>
  </g>
  <KitButton class="broker" v-bind="$attrs" :box="box" :label="describeBroker(broker)" @open="$emit('open')" />
</template>
