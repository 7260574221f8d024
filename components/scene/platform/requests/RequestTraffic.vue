<script setup lang="ts">
/** What moves between the parts: the customers' requests, their writes, and the workers' reports to the API. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitChip from '../../kit/KitChip.vue'
import KitFlow from '../../kit/KitFlow.vue'
import KitMessage from '../../kit/KitMessage.vue'
import KitRequests from '../../kit/KitRequests.vue'
import { lengthOf, pathThrough } from '../../kit/layout.ts'
import { CUSTOMERS } from '../../kit/message-ends.ts'
import { shorten } from '../../lanes/routes.ts'
import { isMap } from '../../map/layout.ts'
import { stableComputed } from '../../stable.ts'
import { areLinked, isSiteLost } from '../contents.ts'
import { joinedToFaces } from '../map/routes.ts'
import { requestFlowsOf, writeFlowsOf } from './flows.ts'
import { UPRIGHT, type RequestLayout } from './layout.ts'
import { controlPlanesOn, holdsAddress, isCutOff, promotionOf, type Parts } from './parts.ts'
import { routesBeyondCut } from './routes.ts'
import { workerCardOf } from './workers.ts'

const { view, layout, parts } = defineProps<{ view: PlatformView; layout: RequestLayout; parts: Parts }>()

const REPORT_PERIOD_MS = 2_400

const requests = stableComputed(() => requestFlowsOf(view, layout, parts))
const writes = stableComputed(() => (parts.database ? writeFlowsOf(view, layout) : []))
/** Customers who find no address never reach a Service. */
const serviceSites = stableComputed(() =>
  view.entryPoint!.service.sites.filter(site => !isSiteLost(view, site) && holdsAddress(view.entryPoint!, site)),
)
/** Requests stop short of a Service's name and of a pod, but their track joins them. */
const tracks = stableComputed(() =>
  requests.value.map(({ from, to, flow: { route } }) => {
    if (from !== CUSTOMERS) {
      const toPod = shorten([route.at(-1)!, layout.places[to].pod], layout.radius - 4)
      return pathThrough([layout.places[from].service, ...route, ...(areLinked(view, from, to) ? toPod : [])])
    }
    const start = isMap(layout) ? joinedToFaces(layout, route) : route
    if (!serviceSites.value.includes(to)) return pathThrough(start)
    const { service, address } = layout.places[to]
    return pathThrough([...start, address, service])
  }),
)
const unreachedTracks = stableComputed(() =>
  requests.value.flatMap(({ from, to }) =>
    isCutOff(view, from) || promotionOf(view)
      ? []
      : routesBeyondCut(view, layout, from, to).map(route => pathThrough(route)),
  ),
)
/** Straight from each worker to the third site's API. */
const reports = stableComputed(() =>
  parts.readySites.map(from => {
    const to = view.sites[2].name
    const { pod } = layout.places[from]
    const step = Math.sign(layout.width / 2 - pod.x) * layout.radius
    const start = isMap(layout)
      ? workerCardOf(layout, from).exit
      : { x: pod.x + Math.sign(step) * UPRIGHT.report.offset, y: UPRIGHT.report.y }
    const { x, width } = layout.places[to].votes
    const reach = controlPlanesOn(view, to).length > 1 && isMap(layout) ? width / 2 : 1.25 * layout.radius
    const end = { ...start, x: x + width / 2 - Math.sign(step) * reach }
    const route = [start.x + step / 2, end.x - step / 2].map(x => ({ ...start, x }))
    const flow = { route, periodMs: REPORT_PERIOD_MS, speed: (1_000 * lengthOf(route)) / REPORT_PERIOD_MS }
    return { from, to, flow, arrow: [start, end] }
  }),
)
</script>

<template>
  <g pointer-events="none">
    <g fill="none" stroke="var(--link)" stroke-width="8" stroke-linejoin="round">
      <path v-for="(d, i) in tracks" :key="i" :d="d" />
      <path v-for="(d, i) in unreachedTracks" :key="i" :d="d" stroke-dasharray="7 9" />
    </g>
    <g v-for="{ key, from, to, outcome, flow, arrow } in writes" :key="key" class="write">
      <KitArrow :points="arrow" :tone="outcome === 'kept' ? 'good' : 'bad'" :dashed="outcome === 'failed'" />
      <KitFlow :flow="flow">
        <KitMessage
          v-bind="{ from, to }"
          icon="package"
          :r="0.42 * layout.radius"
          :tone="outcome === 'kept' ? 'good' : 'bad'"
          :hollow="outcome === 'failed'"
        />
      </KitFlow>
    </g>
    <g v-for="{ from, to, arrow, flow } in reports" :key="from" class="report">
      <KitArrow :points="arrow" tone="good" />
      <KitFlow :flow="flow">
        <KitMessage class="heartbeat" v-bind="{ from, to }" icon="heart" :r="layout.radius / 2" tone="good" />
      </KitFlow>
    </g>
    <KitRequests
      v-for="{ key, from, to, outcome, flow } in requests"
      :key="key"
      v-bind="{ from, to, flow }"
      :failing="outcome === 'failed' || outcome === 'overloaded'"
      :late="outcome === 'late'"
    />
    <KitChip
      v-for="site in parts.comparison ? [] : serviceSites"
      :key="site"
      class="service"
      v-bind="layout.places[site].service"
      text="Service"
      :size="layout.textSize + 2"
      tone="ink"
      hollow
      round
    />
  </g>
</template>
