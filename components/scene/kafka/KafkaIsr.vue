<script setup lang="ts">
/** Frames the in-sync replicas (ISR). A dead broker stays in the ISR until its session expires. */
import { computed } from 'vue'
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import KitHighlight from '../kit/KitHighlight.vue'
import { centreOf, type Box } from '../kit/layout.ts'
import { isDown } from './labels.ts'
import { isrFrames, type KafkaLayout } from './layout.ts'

const { cluster, layout, portrait } = defineProps<{ cluster: KafkaView; layout: KafkaLayout; portrait: boolean }>()

const MIN_WIDTH_FOR_FULL_LABEL = 290

const frames = computed(() =>
  isrFrames(cluster, layout, portrait).map((box, _, all) => {
    const brokers = cluster.brokers.filter(({ name }) => contains(box, layout.boxes[name]))
    // With brokers on a third site, a link passes between the sites, so the label stays under one broker.
    const hasThreeSites = new Set(cluster.brokers.map(({ site }) => site)).size > 2
    const room = hasThreeSites ? layout.boxes[brokers.at(-1)!.name] : box
    return {
      // A little lower than the brokers, so that the label hides no record.
      box: { ...box, height: box.height + 6 },
      label: labelOf(brokers.filter(isDown).length, all.length > 1, room.width),
      tone: brokers.every(isDown) ? ('bad' as const) : ('good' as const),
      labelX: centreOf(room).x,
    }
  }),
)

function contains({ x, y, width, height }: Box, broker: Box): boolean {
  const centre = centreOf(broker)
  return centre.x > x && centre.x < x + width && centre.y > y && centre.y < y + height
}

/** A frame that holds only a part of the ISR gives no total. */
function labelOf(downCount: number, isPartial: boolean, width: number): string {
  const [{ isr, replicas }] = cluster.partitions
  if (downCount === 0) return isPartial ? 'dans l’ISR' : `ISR\u00A0: ${isr.length} sur ${replicas}`
  if (width < MIN_WIDTH_FOR_FULL_LABEL) return `${downCount} en panne`
  return isPartial ? 'dans l’ISR, en panne' : `ISR\u00A0: ${isr.length}, dont ${downCount} en panne`
}
</script>

<template>
  <KitHighlight v-for="(frame, i) in frames" :key="i" v-bind="frame" />
</template>
