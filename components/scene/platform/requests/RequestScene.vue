<script setup lang="ts">
/** Draws the way of the customers' requests, from the Service to a pod, and where they fail. */
import { computed } from 'vue'
import { SECOND } from '../../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { centreOf, type Box } from '../../kit/layout.ts'
import { layoutModeOf, type SceneProps } from '../../kit/props.ts'
import { useHasUserActed } from '../../user-acted.ts'
import { createMenuOpener } from '../../pressable.ts'
import SceneSvg from '../../SceneSvg.vue'
import { stableComputed, stableFields } from '../../stable.ts'
import { outageOf } from '../contents.ts'
import type { Target } from '../menu-items.ts'
import { skippedWaitOf } from '../wait.ts'
import { requestLayoutOf } from './layout.ts'
import OperatorPromotion from './OperatorPromotion.vue'
import { hasTakenOver, partsOf, promotionOf, servesCustomers } from './parts.ts'
import RequestFaces from './RequestFaces.vue'
import RequestLinks from './RequestLinks.vue'
import RequestSite from './RequestSite.vue'
import RequestStatus from './RequestStatus.vue'
import RequestTraffic from './RequestTraffic.vue'
import SiteLoadBalancer from './SiteLoadBalancer.vue'
import TravellingVotes from './TravellingVotes.vue'
import { useStopsOnTouch } from '../../stops-on-touch.ts'

const props = defineProps<SceneProps & { view: PlatformView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

const stopsOnTouch = useStopsOnTouch()
const view = stableFields(() => props.view)
const focus = stableComputed(() => props.focus ?? [])
/** Where architectures are compared, the page has its own clock. */
const wait = computed(() => (props.showsControlPlane ? 0 : skippedWaitOf(view, props.at, 'first')))
const outages = stableComputed(() =>
  view.sites.map(({ name }) =>
    props.showsControlPlane ? 0 : Math.floor((outageOf(view, name, props.at) ?? 0) / SECOND) * SECOND,
  ),
)
const hasFailureLasted = computed(() => wait.value > 0)
const hasUserActed = useHasUserActed()
const parts = stableComputed(() =>
  partsOf(view, {
    focus: focus.value,
    comparison: props.showsControlPlane,
    hasFailureLasted: hasFailureLasted.value,
    hasUserActed: hasUserActed.value,
  }),
)
const layout = stableComputed(() => requestLayoutOf(view, layoutModeOf(props), parts.value))
const promotion = computed(() => promotionOf(view))
const shared = computed(() => ({ view, layout: layout.value, parts: parts.value }))

const openMenuAt = createMenuOpener<Target>(emit, layout)
const openMenu = (target: Target, box: Box) => openMenuAt(target, centreOf(box))
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Le chemin des requêtes, des clients aux pods">
    <RequestSite
      v-for="({ name }, index) in view.sites"
      :key="name"
      v-bind="{ ...shared, focus, index, interactive, outage: outages[index] }"
      @open="openMenu"
    />
    <RequestLinks v-bind="{ view, layout, focus, interactive }" @open="openMenuAt" />
    <RequestTraffic v-bind="shared" />
    <SiteLoadBalancer
      v-for="site in view.entryPoint!.sites"
      :key="site"
      v-bind="{ ...shared, site, interactive: stopsOnTouch }"
      :highlight="focus.includes('load-balancer')"
      @open="openMenu"
    />
    <OperatorPromotion
      v-if="promotion && !hasTakenOver(view, promotion.site)"
      v-bind="{ ...promotion, layout }"
      :is-entry-drawn="parts.comparison || servesCustomers(view, promotion.site)"
    />
    <TravellingVotes v-if="parts.comparison" v-bind="{ view, at, layout }" />
    <RequestStatus v-bind="{ ...shared, focus, wait }" />
    <RequestFaces
      v-bind="{ view, layout }"
      :highlight="focus.includes('clients') || focus.includes('rpo')"
      :counts-purchases="!parts.comparison"
      :interactive="interactive && !stopsOnTouch"
      :awaits-requests="!props.focus && !stopsOnTouch && at === view.service!.previous.until"
      @open="openMenu"
    />
  </SceneSvg>
</template>
