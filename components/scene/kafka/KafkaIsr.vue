<script setup lang="ts">
/** Outlines the in-sync replicas (ISR). A dead broker stays in the ISR until its session expires. */
import { computed } from 'vue'
import { fillOf } from '../../../core/drawing/tones.ts'
import type { BrokerView, KafkaView } from '../../../sim/ui/kafka.ts'
import { plural } from '../../../sim/ui/numbers.ts'
import KitChip from '../kit/KitChip.vue'
import { stableComputed } from '../stable.ts'
import { isrFrames } from './isr-frames.ts'
import { isDown } from './labels.ts'
import type { KafkaLayout } from './layout.ts'
import { outlineOf } from './outline.ts'

const { cluster, layout, portrait } = defineProps<{ cluster: KafkaView; layout: KafkaLayout; portrait: boolean }>()

const MIN_WIDTH_FOR_FULL_LABEL = 290

const frames = stableComputed(() =>
  isrFrames(cluster, layout, portrait).map(({ brokers, parts, label }, _, all) => ({
    parts,
    label: { ...label, text: labelOf(brokers, all.length > 1, label.width < MIN_WIDTH_FOR_FULL_LABEL) },
    tone: brokers.every(isDown) ? ('bad' as const) : ('good' as const),
  })),
)
const paths = computed(() => frames.value.map(({ parts }) => outlineOf(parts)))

/** A frame that holds only a part of the ISR gives no total. */
function labelOf(brokers: readonly BrokerView[], isPartial: boolean, isShort: boolean): string {
  const downCount = brokers.filter(isDown).length
  if (downCount > 0 && isShort) return `${downCount} en panne`
  if (isPartial) return downCount > 0 ? 'dans l’ISR, en panne' : 'à jour (ISR)'
  if (downCount > 0) return `ISR\u00A0: ${brokers.length}, dont ${downCount} en panne`
  // A late replica also stays in it for a while.
  const lateCount = brokers.filter(({ replicas }) => replicas.some(({ lag }) => lag > 0)).length
  if (lateCount > 0 && !isShort) return `ISR\u00A0: ${brokers.length}, dont ${lateCount} en retard`
  return `ISR\u00A0: ${plural(brokers.length, 'copie', 'copies')}${isShort ? '' : ' à jour'}`
}
</script>

<template>
  <g v-for="({ label, tone }, i) in frames" :key="i" class="highlight" pointer-events="none">
    <path :d="paths[i]" fill="none" :stroke="fillOf(tone)" stroke-width="5" />
    <KitChip v-bind="label" :tone="tone" round />
  </g>
</template>
