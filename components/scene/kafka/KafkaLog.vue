<script setup lang="ts">
/**
 * Draws a Kafka replica's log: a parcel icon per stored record, a dashed circle per record not yet replicated, and a
 * cross per lost record.
 */
import { computed } from 'vue'
import type { ReplicaView } from '../../../sim/ui/kafka.ts'
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import { boxAround } from '../kit/layout.ts'
import { inkOf } from '../../../core/drawing/tones.ts'
import { recordWidth } from './machine-layout.ts'
import type { RecordColumn } from './records.ts'

const { replica, columns, width, exposed, isBrokerDown, detail } = defineProps<{
  replica: ReplicaView
  /** The partition's latest records, across all replicas. */
  columns: readonly RecordColumn[]
  width: number
  /** The numbers of the records to highlight. */
  exposed: readonly number[]
  isBrokerDown: boolean
  detail: boolean
}>()

const columnWidth = computed(() => recordWidth(width, columns.length))
/** The detailed view shrinks the icon to leave room for the record's number. */
const shape = computed(() =>
  detail ? { y: -10, size: Math.min(34, columnWidth.value) } : { y: 0, size: Math.min(54, 1.14 * columnWidth.value) },
)
const hasRecord = ({ number }: RecordColumn) => replica.cells.some(cell => cell.number === number)
const isExposed = (column: RecordColumn) => exposed.includes(column.number) && hasRecord(column)
const toneOf = ({ isLost, isCommitted }: RecordColumn) =>
  isLost ? 'bad' : isBrokerDown ? 'quiet' : isCommitted ? 'good' : 'warning'
</script>

<template>
  <g class="replica" :class="replica.standing">
    <g v-for="(column, i) in columns" :key="column.number" :transform="`translate(${(i + 0.5) * columnWidth})`">
      <rect
        v-if="isExposed(column)"
        v-bind="boxAround({ x: 0, y: 0 }, columnWidth + 1, columnWidth + 6)"
        data-group="exposed"
        fill="var(--gold)"
      />
      <KitIcon
        v-if="hasRecord(column) || column.isLost"
        :class="{ 'lost-record': column.isLost }"
        :name="column.isLost ? 'x-circle' : column.isCommitted ? 'package' : 'hourglass-medium'"
        :y="shape.y"
        :size="shape.size * (column.isCommitted ? 1 : 0.8)"
        :tone="isExposed(column) ? 'black' : toneOf(column)"
      />
      <circle
        v-else
        class="missing-record"
        :cy="shape.y"
        :r="shape.size * 0.35"
        fill="none"
        :stroke="inkOf(column.isCommitted && !isBrokerDown ? 'bad' : 'quiet')"
        stroke-width="3"
        pathLength="60"
        stroke-dasharray="6 4"
      />
      <KitText v-if="detail" :text="`${column.number}`" :y="16" :size="20" :width="columnWidth" />
    </g>
  </g>
</template>
