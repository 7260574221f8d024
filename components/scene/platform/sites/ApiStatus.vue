<script setup lang="ts">
/** Says in large type whether the Kubernetes API answers, and how long it was stopped or disrupted. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitOutcome from '../../kit/KitOutcome.vue'
import { splitLeft, type Box } from '../../kit/layout.ts'
import { apiOutageTextsOf } from '../api-outage.ts'
import { storeLossText } from '../labels.ts'
import { useApiStatus, type Side } from '../useApiStatus.ts'
import type { PlatformLayout } from './layout.ts'

const { view, layout, box, hidesDurations, usualSide } = defineProps<{
  view: PlatformView
  layout: PlatformLayout
  box: Box
  hidesDurations?: boolean
  usualSide?: Side
}>()

const MIN_WIDTH_WITH_ICON = 280

const { side, status } = useApiStatus(() => ({ view, usualSide }))
/** What is left of the box once it has moved clear of A. */
const place = computed(() => {
  const { width } = layout.sites[view.sites[0].name]
  return layout.isStacked || side.value === 'left' ? box : splitLeft(box, Math.max(0, width - box.x))[1]
})
const lines = computed(() => {
  const statusLine = { text: status.value.text, tone: status.value.tone, size: 44 }
  if (hidesDurations) return [statusLine]
  if (!view.service && view.controlPlane.answers && storeLossText(view))
    return [statusLine, { text: storeLossText(view), tone: 'bad' as const, size: 32 }]
  return [statusLine, ...apiOutageTextsOf(view).map(text => ({ text, size: 28 }))]
})
</script>

<template>
  <KitOutcome :box="place" :lines="lines" :icon="place.width >= MIN_WIDTH_WITH_ICON ? status.icon : undefined" />
</template>
