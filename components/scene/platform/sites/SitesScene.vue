<script setup lang="ts">
/**
 * Draws the simulated Kubernetes cluster at one instant: its sites, the VMs that move between them, and the result for
 * operators and customers.
 */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { useReword } from '../../../../composables/wording/useReword.ts'
import { centreOf, type Box } from '../../kit/layout.ts'
import { layoutModeOf, type SceneProps } from '../../kit/props.ts'
import { isMap } from '../../map/layout.ts'
import { createMenuOpener } from '../../pressable.ts'
import { stableComputed, stableFields, stableItems } from '../../stable.ts'
import { drawnAddressesOf, hasSpreadControlPlanes, isSiteLost } from '../contents.ts'
import { customerFlowsOf } from './customer-flows.ts'
import { layoutOf } from './choose-layout.ts'
import { commandOf } from './command.ts'
import { stripLines, terminalLines } from './terminal.ts'
import { routeBetweenMembers } from './member-routes.ts'
import type { Target } from '../menu-items.ts'
import KitSiteMap from '../../kit/KitSiteMap.vue'
import CommandMessage from './CommandMessage.vue'
import CustomerRequests from './CustomerRequests.vue'
import MemberMessages from './MemberMessages.vue'
import PlatformFlows from './PlatformFlows.vue'
import PlatformFooter from './PlatformFooter.vue'
import PlatformLoadBalancer from './PlatformLoadBalancer.vue'
import PlatformSite from './PlatformSite.vue'
import PlatformVms from './PlatformVms.vue'
import LaneArrows from './map/LaneArrows.vue'
import { nameSideOf } from './map/routes.ts'
import { isEnteredFromRight } from './phone-routes.ts'
import { vmPlaceOf, witnessRouteOf } from './vm-motion.ts'
import VoteMessage from '../VoteMessage.vue'
import { witnessMessageOf } from '../witness-vote.ts'
import SceneSvg from '../../SceneSvg.vue'

const { view, at, focus, portrait = false, narrow, detail = false } = defineProps<SceneProps & { view: PlatformView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

// The `stable*` helpers are computed values that change only when their content does, which avoids rerendering.
const stableView = stableFields(() => view)
const mode = computed(() => layoutModeOf({ portrait, narrow }))
/** A phone has no room for pod names and statistics; the side panels give the same information. */
const isDetailed = computed(() => detail && mode.value === 'wide')
const layout = stableComputed(() => layoutOf(stableView, { mode: mode.value, detail }))
const map = computed(() => (isMap(layout.value) ? layout.value : undefined))
const links = stableItems(() => stableView.links)
const addresses = stableComputed(() => drawnAddressesOf(stableView))
const highlightedNames = computed(() => focus ?? [])
/** Bands are about the workloads, and leave no lane for votes, requests or commands. */
const hasLanes = computed(() => !layout.value.bands)
const showsRole = computed(() => hasLanes.value && (detail || hasSpreadControlPlanes(stableView)))
const customerFlows = stableItems(() => (hasLanes.value ? customerFlowsOf(stableView, layout.value) : []))
const reword = useReword()
const terminal = stableComputed(() =>
  map.value && !detail
    ? stripLines(stableView, at, highlightedNames.value, reword)
    : terminalLines(stableView, at, highlightedNames.value, isDetailed.value),
)
/** Nodes leave no free way from the terminal to a control plane. */
const command = computed(() =>
  terminal.value.at(0)?.kind === 'command' && layout.value.grouping === 'site' ? commandOf(stableView, at) : null,
)
const isVmGrowing = computed(() =>
  stableView.vms.some(vm => vm.role === 'control-plane' && (vmPlaceOf(vm, layout.value, at).growth?.scale ?? 1) < 1),
)
const isLaneBusy = computed(() => {
  const { store, service, stretchedStorage } = stableView
  const votes = showsRole.value ? (store?.voteMessages ?? []) : []
  const routes = [
    ...votes.map(({ from, to }) => routeBetweenMembers(stableView, layout.value, from, to)),
    ...customerFlows.value.map(({ flow }) => flow.route),
  ]
  const hasHeartbeats = !service && !stretchedStorage && Boolean(store?.leader)
  return hasHeartbeats || command.value !== null || routes.flat().some(({ y }) => y === map.value?.rows.messages)
})
const witnessVote = computed(() =>
  witnessMessageOf(stableView, at, (from, to) => witnessRouteOf(layout.value, from, to)),
)

const openMenuAt = createMenuOpener<Target>(emit, layout)
const openMenu = (target: Target, box: Box) => openMenuAt(target, centreOf(box))
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="La plateforme, ses sites et ses clients">
    <KitSiteMap v-bind="{ layout, links, focus, interactive }" @open="openMenuAt" />
    <PlatformSite
      v-for="(site, index) in stableView.sites"
      :key="site.name"
      v-bind="{ view: stableView, at, layout, index, showsRole, interactive }"
      :focus="highlightedNames"
      :detail="isDetailed"
      @open="openMenu"
    />
    <PlatformVms
      v-bind="{ view: stableView, at, layout, showsRole, interactive }"
      :focus="highlightedNames"
      :detail="isDetailed"
      @open="openMenu"
    />
    <LaneArrows
      v-if="map"
      :view="stableView"
      :layout="map"
      :focus="highlightedNames"
      :is-lane-busy="isLaneBusy || isVmGrowing"
    />
    <PlatformFooter
      v-bind="{ view: stableView, at, layout, interactive }"
      :lines="terminal"
      :is-playing="!focus"
      :focus="highlightedNames"
      :detail="isDetailed"
      @open="openMenu"
    />
    <CustomerRequests :flows="customerFlows">
      <PlatformLoadBalancer
        v-for="{ site, loadBalancer } in layout.siteLayouts.filter(each => each.loadBalancer)"
        :key="site"
        v-bind="{ site, box: loadBalancer!, addresses, lost: isSiteLost(stableView, site) }"
        :inwards="map ? nameSideOf(map, site) : isEnteredFromRight(layout, site) ? -1 : undefined"
        :highlight="highlightedNames.includes('load-balancer')"
      />
      <PlatformFlows
        v-bind="{ view: stableView, at, layout }"
        :shows-arrows="!map && !portrait && layout.grouping === 'site'"
      />
    </CustomerRequests>
    <CommandMessage v-if="command" v-bind="{ view: stableView, layout, command }" />
    <MemberMessages v-if="view.store && showsRole" v-bind="{ view: stableView, at, layout }" />
    <VoteMessage v-if="witnessVote" v-bind="witnessVote" />
  </SceneSvg>
</template>
