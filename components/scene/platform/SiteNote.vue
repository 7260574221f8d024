<script setup lang="ts">
/**
 * Draws one note next to a site's control planes. `noteKind` picks the first that applies: a zone without workers, the
 * database operator's call, the only control plane's status, the time of day, the votes that the site gathers, or
 * what the entry point relies on.
 */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { boxAround, centreOf, inset, type Box } from '../kit/layout.ts'
import { listText } from '../topology/labels.ts'
import {
  hasReachableMajority,
  hasSpreadControlPlanes,
  isSiteLost,
  soleSpreadConstraintOf,
  reachableVoters,
} from './contents.ts'
import { addressText } from './labels.ts'
import { NOTE_WIDTH, type PlatformLayout } from './layout.ts'
import KitOutcome from '../kit/KitOutcome.vue'
import KitText from '../kit/KitText.vue'
import OperatorCall from './OperatorCall.vue'

const { view, minutesAfterMidnight, layout, site, box, detail } = defineProps<{
  view: PlatformView
  minutesAfterMidnight: number
  layout: PlatformLayout
  site: string
  box: Box
  detail: boolean
}>()

const centre = computed(() => centreOf(box))
const controlPlanes = computed(() => view.vms.filter(vm => vm.role === 'control-plane'))

const isPartitioned = computed(() => view.links.some(link => link.cut) && !isSiteLost(view, site))
const controlPlaneNode = computed(() => view.controlPlaneNodes.find(node => node.site === site))

const siteLayout = computed(() => layout.siteLayouts.find(each => each.site === site)!)
/** The operator needs the API once its primary is down. The call stays drawn after the promotion. */
const isOperatorCalling = computed(() => {
  const { operatorLeader = '', promotionCount = 0 } = view.managedDatabase ?? {}
  const isHere = siteLayout.value.pods.some(({ name }) =>
    view.operatorBlocked
      ? view.pods.some(pod => pod.name === name && pod.workload === view.operator)
      : name === operatorLeader,
  )
  const isPrimaryDown = !view.pods.some(pod => pod.name === view.primary && pod.alive)
  // The loss of the whole API is seen before the call that it leaves unanswered.
  const isJustLost = !hasReachableMajority(view) && view.controlPlane.downtime === 0
  const isNeeded = view.operatorBlocked || (isPrimaryDown ? !isJustLost : promotionCount > 0)
  return isHere && isNeeded && !isSiteLost(view, site) && siteLayout.value.hasOperatorOnTop
})

const noteKind = computed(() => {
  if (soleSpreadConstraintOf(view) && controlPlaneNode.value?.zone && !view.nodes.some(node => node.site === site))
    return 'no-worker'
  // Each of the two clusters has a count of its own.
  if (view.store?.isSplit) return 'none'
  if (isOperatorCalling.value) return 'operator'
  if (controlPlanes.value.length === 1 && controlPlanes.value[0].site === site) return 'control-plane'
  if (controlPlanes.value.length > 1 && isPartitioned.value && box.width >= NOTE_WIDTH) return 'tally'
  const sitesWithNote = layout.siteLayouts.filter(each => each.note).map(each => each.site)
  // In the detailed view the footer is a terminal, so the last surviving site with room for a note shows the count.
  const isLastSurvivor = site === sitesWithNote.findLast(name => !isSiteLost(view, name))
  if (detail && isLastSurvivor && hasSpreadControlPlanes(view)) return 'tally'
  if (view.startsAt !== null && (detail || site === sitesWithNote.at(-1))) return 'clock'
  return detail && view.entryPoint && view.entryPoint.sites.length > 1 ? 'entry-point' : 'none'
})

const voters = computed(() => reachableVoters(view, site))
const votingSitesText = computed(() => {
  const sites = view.sites.map(({ name }) => name).filter(name => voters.value.some(vm => vm.site === name))
  return sites.length > 0 ? `sur ${listText(sites)}` : 'sur aucun site'
})
/** The quorum count, as text: one icon per vote inside a site would look like that site's own members. */
const quorumCount = computed(() => {
  const [votes, { quorum }] = [voters.value.length, view.controlPlane]
  return votes >= quorum
    ? ({ text: `${votes} voix sur ${view.controlPlane.members}`, tone: 'good' } as const)
    : ({ text: `${votes} voix, il en faut ${quorum}`, tone: 'bad' } as const)
})
const card = computed(() => boxAround({ ...centre.value, y: centre.value.y + 8 }, Math.min(300, box.width), 88))
const zoneLines = computed(() => {
  const { zone, taintEffects } = controlPlaneNode.value!
  const taint = taintEffects.length > 0 ? ['taint', taintEffects[0]] : []
  return [{ text: `zone=${zone}`, size: 28 }, ...taint.map(text => ({ text, size: 24, tone: 'warning' as const }))]
})

const timeOfDayText = computed(
  () =>
    `${Math.floor(minutesAfterMidnight / 60) % 24}\u00A0h\u00A0${String(minutesAfterMidnight % 60).padStart(2, '0')}`,
)
const entryPointLines = computed(() => {
  const { api, service } = view.entryPoint!
  return [...new Set([api.kind, service.kind])].map(kind => ({ text: addressText(view.entryPoint!, kind), size: 26 }))
})
</script>

<template>
  <g v-if="noteKind === 'tally'" class="tally">
    <rect v-bind="card" rx="12" fill="var(--surface)" stroke="var(--link)" stroke-width="2" />
    <KitText
      :text="isPartitioned ? 'vu de ce site' : votingSitesText"
      :x="centre.x"
      :y="card.y + 24"
      :size="24"
      regular
    />
    <KitText v-bind="quorumCount" :x="centre.x" :y="card.y + 60" :size="32" :width="card.width - 16" />
  </g>
  <KitOutcome v-else-if="noteKind === 'no-worker'" :box="box" :lines="zoneLines" />
  <KitOutcome
    v-else-if="noteKind === 'control-plane'"
    :box="inset(box, 24, 0)"
    :lines="[{ text: 'control plane', size: 36 }]"
  />
  <KitOutcome v-else-if="noteKind === 'entry-point'" :box="box" :lines="entryPointLines" />
  <KitText
    v-else-if="noteKind === 'clock'"
    class="clock"
    :text="timeOfDayText"
    v-bind="centre"
    :size="80"
    :width="box.width"
  />
  <OperatorCall v-else-if="noteKind === 'operator'" :view="view" :box="box" />
</template>
