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
import KafkaLog from './KafkaLog.vue'
import { placeLogs } from './layout.ts'
import type { RecordColumn } from './records.ts'
import { describeBroker, isDown, lagText, ISR_STATUS_LABELS, brokerStateText } from './labels.ts'

const { broker, box, columns, isCompact, hasLogLabels, detail } = defineProps<{
  broker: BrokerView
  box: Box
  /** The records to draw, by partition. A record has the same column in every replica. */
  columns: Readonly<Record<string, readonly RecordColumn[]>>
  /** Logs go under the name instead of beside it. */
  isCompact: boolean
  /** Each log has a line of text under it. */
  hasLogLabels: boolean
  /** Adds offsets, record numbers and the broker's state. */
  detail: boolean
  highlight?: boolean
}>()
defineEmits<{ open: [] }>()

const state = computed(() => brokerStateText(broker))
const isBrokerDown = computed(() => isDown(broker))
const logs = computed(() => placeLogs(box, broker.replicas.length, { isCompact, hasLogLabels }))
const headingY = computed(() => logs.value.headingY)

function labelOf(replica: ReplicaView): string {
  const hasSeveralPartitions = Object.keys(columns).length > 1
  const standing = replica.standing === 'isr' ? 'ISR' : ISR_STATUS_LABELS[replica.standing]
  const offsets = `HW ${replica.highWatermark}, fin ${replica.end}`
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
      v-bind="{ x: 42, y: headingY, size: 46, lost: isBrokerDown, highlight: highlight && state !== 'leader' }"
    />
    <KitCrown v-if="state === 'leader'" :x="42" :y="headingY - 21" :size="highlight ? 42 : 34" />
    <KitText :text="broker.name" :x="76" :y="logs.nameY" :width="box.width - 96" anchor="start" />
    <KitText
      v-if="detail && state && state !== 'leader'"
      v-bind="{ text: state, x: 42, y: headingY + (isCompact ? -36 : 38), size: 20 }"
      tone="bad"
    />
    <g
      v-for="(replica, i) in broker.replicas"
      :key="replica.partition"
      :transform="`translate(${logs.x} ${logs.y + i * logs.step})`"
    >
      <KafkaLog v-bind="{ replica, isBrokerDown, detail }" :columns="columns[replica.partition]" :width="logs.width" />
      <KitText
        v-if="hasLogLabels"
        :text="labelOf(replica)"
        v-bind="{ y: 38, size: detail ? 20 : 24, width: logs.width + 22 }"
        :tone="replica.standing === 'isr' ? 'ink' : 'bad'"
        anchor="start"
        regular
      />
    </g>
  </g>
  <KitButton class="broker" v-bind="$attrs" :box="box" :label="describeBroker(broker)" @open="$emit('open')" />
</template>
