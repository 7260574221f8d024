<script setup lang="ts">
/**
 * On a phone, one note beside a site's control planes. `noteKind` picks the first that applies: a zone without workers,
 * the database operator's call, the only control plane, the votes that the site gathers, or the time of day.
 */
import { computed } from 'vue'
import { drawnSpreadConstraintOf } from '../../../../core/drawing/spread-subject.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { boxAround, centreOf, inset, splitLeft, type Box } from '../../kit/layout.ts'
import { hasSpreadControlPlanes, isSiteLost, reachableVoters } from '../contents.ts'
import { isOperatorCalling } from './operator-call.ts'
import { NOTE_WIDTH } from './phone-layout.ts'
import { siteLayoutOf, type PlatformLayout } from './layout.ts'
import { voterShapeOf } from './shapes.ts'
import KitOutcome from '../../kit/KitOutcome.vue'
import KitText from '../../kit/KitText.vue'
import OperatorCall from './OperatorCall.vue'

const { view, timeOfDay, layout, site, box } = defineProps<{
  view: PlatformView
  timeOfDay: string
  layout: PlatformLayout
  site: string
  box: Box
}>()

const centre = computed(() => centreOf(box))
const controlPlanes = computed(() => view.vms.filter(vm => vm.role === 'control-plane'))

const isPartitioned = computed(() => view.links.some(link => link.cut) && !isSiteLost(view, site))
const controlPlaneNode = computed(() => view.controlPlaneNodes.find(node => node.site === site))

const noteKind = computed(() => {
  if (drawnSpreadConstraintOf(view) && controlPlaneNode.value?.zone && !view.nodes.some(node => node.site === site))
    return 'no-worker'
  // Each of the two clusters has a count of its own.
  if (view.store?.isSplit) return 'none'
  if (isOperatorCalling(view, siteLayoutOf(layout, site))) return 'operator'
  if (controlPlanes.value.length === 1 && controlPlanes.value[0].site === site) return 'control-plane'
  // Without customers, the footer marks each voter, and heartbeats pass here.
  const needsCount = controlPlanes.value.length > 1 && (view.service || !hasSpreadControlPlanes(view))
  if (needsCount && isPartitioned.value && box.width >= NOTE_WIDTH) return 'tally'
  const sitesWithNote = layout.siteLayouts.filter(each => each.note).map(each => each.site)
  return timeOfDay && site === sitesWithNote.at(-1) ? 'clock' : 'none'
})

const voters = computed(() => reachableVoters(view, site))
/** The quorum count, as text: one icon per vote inside a site would look like that site's own members. */
const quorumCount = computed(() => {
  const [votes, { quorum }] = [voters.value.length, view.controlPlane]
  return votes >= quorum
    ? ({ text: `${votes} voix sur ${view.controlPlane.members}`, tone: 'good' } as const)
    : ({ text: `${votes} voix, il en faut ${quorum}`, tone: 'bad' } as const)
})
const card = computed(() => boxAround({ ...centre.value, y: centre.value.y + 8 }, Math.min(300, box.width), 88))
/** In a row under the site's own control plane, the call turns up to it. */
const callPlace = computed(() => {
  const slot = siteLayoutOf(layout, site).vms.at(-1)?.box
  if (!slot) return { box, isBelowOperator: true }
  if (slot.y + slot.height > box.y) return { box }
  const { x, y, r } = voterShapeOf(slot)
  return { box: splitLeft(box, x - box.x)[1], serverFoot: { x, y: y + r + 6 }, isBelowOperator: true }
})
const zoneLines = computed(() => {
  const { zone, taintEffects } = controlPlaneNode.value!
  const taint = taintEffects.length > 0 ? ['taint', taintEffects[0]] : []
  return [{ text: `zone=${zone}`, size: 28 }, ...taint.map(text => ({ text, size: 24, tone: 'warning' as const }))]
})
</script>

<template>
  <g v-if="noteKind === 'tally'" class="tally">
    <rect v-bind="card" rx="12" fill="var(--surface)" stroke="var(--link)" stroke-width="2" />
    <KitText text="vu de ce site" :x="centre.x" :y="card.y + 24" :size="24" regular />
    <KitText v-bind="quorumCount" :x="centre.x" :y="card.y + 60" :size="32" :width="card.width - 16" />
  </g>
  <KitOutcome v-else-if="noteKind === 'no-worker'" :box="box" :lines="zoneLines" />
  <KitOutcome
    v-else-if="noteKind === 'control-plane'"
    :box="inset(box, 24, 0)"
    :lines="[{ text: 'control plane', size: 36 }]"
  />
  <KitText
    v-else-if="noteKind === 'clock'"
    class="clock"
    :text="timeOfDay"
    v-bind="centre"
    :size="80"
    :width="box.width"
  />
  <OperatorCall v-else-if="noteKind === 'operator'" v-bind="{ view, site, ...callPlace }" />
</template>
