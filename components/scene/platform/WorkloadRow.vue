<script setup lang="ts">
/**
 * The label of a workload's row on one site: its name, and what decides whether it can restart elsewhere. What a
 * stopped workload waits for is written on a running site, where its pod is expected.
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
import { traitOf } from './workload-fates.ts'

const { view, name, site, box, hasPods } = defineProps<{
  view: PlatformView
  name: string
  site: string
  box: Box
  hasPods: boolean
}>()

const VOLUME_WIDTH = 42
const MIN_WIDTH_WITH_VOLUME = 224

const workload = computed(() => view.workloads.find(each => each.name === name)!)
const waitText = computed(() => {
  if (workload.value.alive > 0 || isSiteLost(view, site)) return ''
  const newestPod = view.pods.findLast(pod => pod.workload === name && pod.node !== '')
  return newestPod ? podDisplayOf(view, newestPod).note : ''
})
/** Any volume but a zonal one can be mounted on every site, so it is drawn on those without a pod too. */
const isReplicated = computed(() => !['none', 'zone'].includes(workload.value.volume))
/** The taint is what a StatefulSet waits for, so it is written on its row, unless its pod is on another node. */
const taintText = computed(() => {
  const isPodOn = (node: string) => view.pods.some(pod => pod.workload === name && pod.node === node)
  const node = view.nodes.find(each => each.site === site && each.outOfService && (!hasPods || isPodOn(each.name)))
  return node && workload.value.kind === 'statefulset' ? `${node.name} hors service` : ''
})
const lines = computed((): OutcomeLine[] => {
  if (!hasPods && waitText.value) return [{ text: waitText.value, size: 32, tone: 'bad' }]
  if (!hasPods) return isReplicated.value ? [{ text: 'volume répliqué', size: 26, regular: true }] : []
  const secondLine = waitText.value
    ? ({ text: waitText.value, tone: 'bad' } as const)
    : { text: traitOf(workload.value), regular: true }
  return [{ text: name, size: 28 }, ...(secondLine.text ? [{ ...secondLine, size: 24 }] : [])]
})
const hasVolume = computed(
  () => (isReplicated.value || (hasPods && workload.value.volume === 'zone')) && box.width >= MIN_WIDTH_WITH_VOLUME,
)
const boxes = computed(() => splitLeft(box, box.width - (hasVolume.value ? VOLUME_WIDTH : 0)))
</script>

<template>
  <KitChip
    v-if="taintText"
    :text="taintText"
    v-bind="centreOf(boxes[0])"
    :width="boxes[0].width"
    :size="26"
    tone="gold"
    round
  />
  <KitOutcome v-else :box="inset(boxes[0], 2, 7)" :lines="lines" />
  <KitIcon v-if="hasVolume" name="hard-drive" v-bind="centreOf(boxes[1])" :size="VOLUME_WIDTH" />
</template>
