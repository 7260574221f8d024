<script setup lang="ts">
/**
 * On a phone, a site gives each workload a row: its pods, then this label. The label has the workload's name and what
 * decides whether it can restart elsewhere. In a row without pods, it says what the workload waits for, or that its
 * volume is already here. On the map, `MapWorkloadRow` says this instead.
 */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import KitChip from '../kit/KitChip.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import { centreOf, inset, splitLeft, type Box } from '../kit/layout.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { isSiteLost } from './contents.ts'
import { podDisplayOf } from './pod-display.ts'
import { outOfServiceText, traitOf } from './workload-fates.ts'

const { view, name, site, box, hasPods } = defineProps<{
  view: PlatformView
  name: string
  site: string
  /** The part of the row that the pods leave free. */
  box: Box
  /** The workload has pods on this site, running or not. */
  hasPods: boolean
}>()

const VOLUME_WIDTH = 42
const MIN_WIDTH_WITH_VOLUME = 224

const workload = computed(() => view.workloads.find(each => each.name === name)!)
/** Why a workload that runs nowhere has not restarted. Only a running site says it. */
const waitText = computed(() => {
  if (workload.value.alive > 0 || isSiteLost(view, site)) return ''
  const newestPod = view.pods.findLast(pod => pod.workload === name && pod.node !== '')
  return newestPod ? podDisplayOf(view, newestPod).note : ''
})
/** Any volume but a zonal one can be mounted on every site, so it is drawn on those without a pod too. */
const isReplicated = computed(() => !['none', 'zone'].includes(workload.value.volume))
const taintText = computed(() => outOfServiceText(view, workload.value, site))
const lines = computed((): OutcomeLine[] => {
  if (!hasPods && waitText.value) return [{ text: waitText.value, size: 32, tone: 'bad' }]
  if (!hasPods) return isReplicated.value ? [{ text: 'volume répliqué', size: 26, regular: true }] : []
  const nameLine = { text: name, size: 28 }
  if (waitText.value) return [nameLine, { text: waitText.value, size: 24, tone: 'bad' }]
  const trait = traitOf(workload.value)
  return trait ? [nameLine, { text: trait, size: 24, regular: true }] : [nameLine]
})
const hasVolume = computed(
  () => (isReplicated.value || (hasPods && workload.value.volume === 'zone')) && box.width >= MIN_WIDTH_WITH_VOLUME,
)
const boxes = computed(() => {
  const [text, volume] = splitLeft(box, box.width - (hasVolume.value ? VOLUME_WIDTH : 0))
  return { text, volume }
})
</script>

<template>
  <KitChip
    v-if="taintText"
    :text="taintText"
    v-bind="centreOf(boxes.text)"
    :width="boxes.text.width"
    :size="26"
    tone="gold"
    round
  />
  <KitOutcome v-else :box="inset(boxes.text, 2, 7)" :lines="lines" />
  <KitIcon v-if="hasVolume" name="hard-drive" v-bind="centreOf(boxes.volume)" :size="VOLUME_WIDTH" />
</template>
