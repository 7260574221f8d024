<script setup lang="ts">
/**
 * Draws one site of the Kubernetes cluster with its nodes, pods, storage and load, highlighting those named in `focus`.
 * The parent draws the VMs, which may move between sites. Besides names, `focus` may hold 'labels' for all nodes,
 * 'load' for the gauge, or a kind of storage.
 */
import { computed } from 'vue'
import { drawnSpreadConstraintOf } from '../../../../core/drawing/spread-subject.ts'
import { plural } from '../../../../sim/ui/numbers.ts'
import type { PlatformView, PodView } from '../../../../sim/ui/platform.ts'
import { centreOf, inset, splitTop, type Box } from '../../kit/layout.ts'
import { fitsUncut } from '../../kit/text.ts'
import { isMap } from '../../map/layout.ts'
import { stableItems } from '../../stable.ts'
import BandCell from './bands/BandCell.vue'
import { isOverloaded, isRestartingVms, isSiteLost, outageOf } from '../contents.ts'
import type { PlatformLayout } from './layout.ts'
import { inwardsOf } from './map/routes.ts'
import SiteCaptions from './map/SiteCaptions.vue'
import type { Target } from '../menu-items.ts'
import { podAppearanceOf } from '../pod-appearance.ts'
import { describeNode, nodeStatusText, outageText, timeOfDayText, WIDE_ROOF } from '../labels.ts'
import { voterShapeOf } from './shapes.ts'
import { spreadCountOf } from './spread.ts'
import { isStorageLinkInFocus } from '../storage-sides.ts'
import { hasClockOnRoof } from '../wait.ts'
import KitButton from '../../kit/KitButton.vue'
import KitHighlight from '../../kit/KitHighlight.vue'
import KitSite from '../../kit/KitSite.vue'
import KitText from '../../kit/KitText.vue'
import KitVm from '../../kit/KitVm.vue'
import KitVoter from '../../kit/KitVoter.vue'
import LoadGauge from './LoadGauge.vue'
import PlatformPod from './PlatformPod.vue'
import PlatformStorage from './PlatformStorage.vue'
import SiteNote from './SiteNote.vue'
import StandbyVm from './StandbyVm.vue'

const { view, at, layout, index, focus, detail } = defineProps<{
  view: PlatformView
  /** Simulated time, µs. */
  at: number
  layout: PlatformLayout
  /** Position of the site in `view.sites`. */
  index: number
  focus: readonly string[]
  /** Adds the names and statuses that a slide has no room for. */
  detail: boolean
  showsRole: boolean
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

/** In a narrower card, a node's zone would be too small to read, so it is left out. */
const MIN_WIDTH_FOR_DETAILS = 130

const site = computed(() => view.sites[index])
const map = computed(() => (isMap(layout) ? layout : undefined))
const inwards = computed(() => map.value && inwardsOf(map.value, site.value.name))
const siteLayout = computed(() => layout.siteLayouts[index])
/** The site's traffic. It is `collapsed` when its queue exceeds the users' timeout, so that requests fail. */
const load = computed(() => view.service?.loads.find(each => each.site === site.value.name))
const podNamed = (name: string) => view.pods.find(pod => pod.name === name)!

/** A spread constraint no longer counts a dead pod that has been evicted, so the scene of that count leaves it out. */
const isUncounted = ({ status, alive }: PodView) =>
  layout.grouping === 'node' && !detail && status === 'Terminating' && !alive

const pods = stableItems(() =>
  siteLayout.value.pods.flatMap(({ name, box }) => {
    const pod = podNamed(name)
    const highlight = focus.includes(name) || focus.includes(pod.workload)
    return isUncounted(pod) ? [] : [{ ...podAppearanceOf(view, pod, box, detail), workload: pod.workload, highlight }]
  }),
)
/** On the map, `SiteCaptions` names the pods. */
const podTextMode = computed(() => (detail ? 'status' : !map.value && layout.grouping === 'site' ? 'caption' : 'none'))
const nodes = computed(() =>
  siteLayout.value.nodes.map(({ name, box }) => {
    const node = view.nodes.find(each => each.name === name)!
    const details = detail ? [node.tainted && 'taint', nodeStatusText(node)] : [node.zone && `zone=${node.zone}`]
    const heading = [name, ...details].filter(Boolean).join(detail ? ' · ' : ' ')
    const hasRoom = box.width >= MIN_WIDTH_FOR_DETAILS && (detail || fitsUncut(heading, box.width - 58))
    return { node, box, heading: hasRoom ? heading : name }
  }),
)
/** The places of the application VMs that this site mirrors and does not run. */
const standbyVms = computed(() =>
  siteLayout.value.vms.filter(({ name }) => {
    const { role, site: vmSite, copies } = view.vms.find(vm => vm.name === name)!
    const isMirrored = copies.some(copy => copy.kind === 'replica' && copy.site === site.value.name)
    return role === 'app' && isMirrored && vmSite !== site.value.name
  }),
)
/** A control plane that was restarted elsewhere did not leave: its stopped machine stays on the lost site. */
const stoppedControlPlanes = computed(() =>
  siteLayout.value.vms.flatMap(({ name, box: slot }) => {
    const vm = view.vms.find(each => each.name === name)!
    const wasRestarted = vm.initialSite === site.value.name && vm.site !== vm.initialSite && vm.movedAt === undefined
    return site.value.lost && vm.role === 'control-plane' && wasRestarted
      ? [{ name, ...voterShapeOf(slot, view.store !== null) }]
      : []
  }),
)
const podCount = computed(() => plural(spreadCountOf(view, site.value.name) ?? 0, 'pod', 'pods'))
const spreadCount = computed(() =>
  drawnSpreadConstraintOf(view)?.nodeTaintsPolicy === 'Honor' ? 'ne compte plus' : `compte pour ${podCount.value}`,
)
/** Text after the site's name where time or placement is the point: outage duration, pod count, overload. */
const status = computed(() => {
  const { name, lost } = site.value
  // A recovery from a copy is for a site that will not come back.
  if (lost && view.vms.some(vm => vm.role === 'app' && vm.copies.length > 0)) return 'perdu'
  if (!map.value && isRestartingVms(view, name)) return 'vSphere HA'
  if (!hasClockOnRoof(view)) return undefined
  // In a scene about topology spread, say whether the scheduler still counts the lost zone. It does, unless
  // nodeTaintsPolicy is Honor.
  const hasCount = drawnSpreadConstraintOf(view) && !inwards.value
  if (lost && hasCount && siteLayout.value.pods.some(pod => podNamed(pod.name).status === 'Terminating'))
    return box.value.width < WIDE_ROOF ? spreadCount.value : `éteint · ${spreadCount.value}`
  const outage = outageOf(view, name, at)
  // A clock already shows how much time has passed.
  if (lost) return outage === null || view.startsAt !== null ? 'éteint' : outageText(outage, box.value.width)
  if (!drawnSpreadConstraintOf(view)) return load.value?.collapsed ? 'en surcharge' : ''
  if (!hasCount || spreadCountOf(view, name) === null) return ''
  // The pods are overloaded, not the site, which has room for more.
  const activePods = siteLayout.value.pods.filter(pod => podNamed(pod.name).status !== 'Terminating')
  return load.value?.collapsed && activePods.every(pod => isOverloaded(view, pod.name))
    ? `${podCount.value} ${podCount.value.endsWith('s') ? 'débordés' : 'débordé'}`
    : podCount.value
})
/** A site in focus that could run pods and has none: their place is highlighted, rather than its roof. */
const emptyFloor = computed(() => {
  const { name, lost } = site.value
  const { pods, storage, loadBalancer } = siteLayout.value
  if (!inwards.value || lost || !focus.includes(name) || layout.grouping !== 'site' || loadBalancer) return null
  const isEmpty = pods.length + storage.length === 0 && view.pods.length > 0 && view.nodes.some(n => n.site === name)
  return isEmpty ? inset(map.value!.lanes[name].below, 24, 0) : null
})
const box = computed(() => layout.sites[site.value.name])
/** Replaces the default title with the bare name when a narrow site also has a status to show. */
const title = computed(() =>
  status.value && box.value.width < (site.value.lost || view.stretchedStorage ? WIDE_ROOF : 240)
    ? site.value.name
    : undefined,
)
</script>

<template>
  <KitSite
    :name="site.name"
    v-bind="{ index, box, title, status, interactive }"
    :lost="site.lost"
    :highlight="focus.includes(site.name) && !emptyFloor"
    @open="emit('open', { kind: 'site', name: site.name }, splitTop(box, 80)[0])"
  >
    <g v-for="{ node, box: card, heading } in nodes" :key="node.name"
      ><g aria-hidden="true" data-group="nodes">
        <KitVm :box="card" :name="heading" :lost="!node.running" :highlight="focus.includes(node.name)" />
        <path
          v-if="focus.includes('labels')"
          :d="`M${card.x + 50} ${card.y + 40}h${card.width - 58}`"
          stroke="var(--gold)"
          stroke-width="7" /></g
      ><KitButton
        class="node"
        :box="card"
        :label="describeNode(node)"
        :interactive="interactive"
        @open="emit('open', { kind: 'node', name: node.name }, card)"
    /></g>
    <BandCell v-for="cell in siteLayout.cells" :key="cell.name" v-bind="{ view, layout, cell }" :site="site.name" />
    <g v-for="pod in pods" :key="pod.name" :data-group="pod.workload">
      <PlatformPod
        :pod="pod"
        :overloaded="isOverloaded(view, pod.name)"
        :highlight="pod.highlight"
        :text-mode="podTextMode"
        :shows-stale-status="
          layout.grouping === 'site' && pods.length === 1 && view.workloads.length === 1 && focus.includes(pod.name)
        "
        :inwards="inwards"
        :interactive="interactive"
        @open="(target, from) => emit('open', target, from)"
    /></g>
    <StandbyVm v-for="vm in standbyVms" :key="vm.name" v-bind="vm" :lost="site.lost" />
    <PlatformStorage
      v-for="(storage, i) in siteLayout.storage"
      :key="i"
      v-bind="{ view, at, storage, interactive }"
      :site="site.name"
      :lost="site.lost"
      :hides-vote="map !== undefined && isStorageLinkInFocus(view, focus)"
      :highlight="!site.lost && focus.includes(storage.kind)"
      @open="name => emit('open', { kind: 'vm', name }, storage.box)"
    />
    <template v-if="emptyFloor">
      <KitHighlight :box="emptyFloor" />
      <KitText text="aucun pod" v-bind="centreOf(emptyFloor)" :size="48" />
    </template>
    <LoadGauge
      v-if="siteLayout.load && load"
      :load="load"
      :is-alone="view.sites.slice(0, 2).some(({ name }) => isSiteLost(view, name))"
      :box="siteLayout.load"
      :highlight="focus.includes('load')"
    />
    <KitVoter v-for="voter in stoppedControlPlanes" :key="voter.name" v-bind="voter" lost aria-hidden="true" />
    <SiteCaptions v-if="map && !layout.bands" v-bind="{ view, showsRole }" :layout="map" :site="site.name" />
    <SiteNote
      v-else-if="siteLayout.note"
      v-bind="{ view, layout }"
      :time-of-day="timeOfDayText(view, at)"
      :site="site.name"
      :box="siteLayout.note"
    />
  </KitSite>
</template>
