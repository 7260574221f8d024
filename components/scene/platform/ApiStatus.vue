<script setup lang="ts">
/** Says in large type whether the Kubernetes API answers, and how long it was stopped or disrupted. */
import { computed } from 'vue'
import { briefText, elapsedText } from '../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import KitOutcome from '../kit/KitOutcome.vue'
import type { Box } from '../kit/layout.ts'
import { apiStatusOf, storeLossText } from './labels.ts'

const { view, detail, hidesDurations } = defineProps<{
  view: PlatformView
  box: Box
  /** Keeps the API's downtime displayed once the failure is fully repaired. */
  detail: boolean
  hidesDurations?: boolean
}>()

/** A shorter outage is etcd's election, which is only the start of what clients notice. */
const ELECTION_LIMIT_MICROS = 10_000_000

const status = computed(() => apiStatusOf(view))
const lines = computed(() => {
  const { answers: isApiUp, downtime, disruption, up: runningCount, members: memberCount } = view.controlPlane
  const statusLine = { text: status.value.text, tone: status.value.tone, size: 44 }
  if (hidesDurations) return [statusLine]
  // Beside the customers' faces, which tell the rest, only a long stop is worth a figure.
  if (view.service)
    return isApiUp && downtime >= ELECTION_LIMIT_MICROS
      ? [statusLine, { text: `arrêt : ${elapsedText(downtime)}`, size: 36 }]
      : [statusLine]
  if (!isApiUp)
    return downtime === 0 ? [statusLine] : [statusLine, { text: `depuis ${elapsedText(downtime)}`, size: 36 }]
  if (storeLossText(view)) return [statusLine, { text: storeLossText(view), tone: 'bad' as const, size: 32 }]
  const isRepaired = runningCount === memberCount && !view.sites.some(site => site.lost)
  if (Math.max(downtime, disruption) === 0 || (isRepaired && !detail)) return [statusLine]
  if (downtime >= ELECTION_LIMIT_MICROS) return [statusLine, { text: `arrêt : ${elapsedText(downtime)}`, size: 36 }]
  return [
    { ...statusLine, size: 36 },
    {
      text: `perturbée${view.controlPlane.isDisrupted ? ' depuis' : ' :'} ${disruption < 2 * downtime ? briefText(Math.max(disruption, downtime)) : elapsedText(disruption)}`,
      size: 32,
    },
    { text: downtime > 0 ? `dont élection : ${briefText(downtime)}` : 'sans élection', size: 26 },
  ]
})
</script>

<template>
  <KitOutcome :box="box" :lines="lines" :icon="status.icon" />
</template>
