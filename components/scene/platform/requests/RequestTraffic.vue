<script setup lang="ts">
/** What moves between the parts: the customers' requests, their writes, and the workers' reports to the API. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { fillOf } from '../../../../core/drawing/tones.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitFlow from '../../kit/KitFlow.vue'
import KitMessage from '../../kit/KitMessage.vue'
import KitRequests from '../../kit/KitRequests.vue'
import KitText from '../../kit/KitText.vue'
import { boxAround, lengthOf, pathThrough } from '../../kit/layout.ts'
import { CUSTOMERS } from '../../kit/message-ends.ts'
import { isMap } from '../../map/layout.ts'
import { stableComputed } from '../../stable.ts'
import { isSiteLost } from '../contents.ts'
import { requestFlowsOf, writeFlowsOf } from './flows.ts'
import type { RequestLayout } from './layout.ts'
import { holdsAddress, isCutOff, promotionOf, type Parts } from './parts.ts'
import { reportRoute, routesBeyondCut } from './routes.ts'

const { view, layout, parts } = defineProps<{ view: PlatformView; layout: RequestLayout; parts: Parts }>()

const REPORT_PERIOD_MS = 2_700
const REPORT_LINGER_MS = 300

const requests = stableComputed(() => requestFlowsOf(view, layout, parts))
const writes = stableComputed(() => (parts.database ? writeFlowsOf(view, layout) : []))
/** Customers who find no address never reach a Service. */
const serviceSites = stableComputed(() =>
  view.entryPoint!.service.sites.filter(site => !isSiteLost(view, site) && holdsAddress(view.entryPoint!, site)),
)
const services = stableComputed(() =>
  parts.comparison ? [] : serviceSites.value.map(site => layout.places[site].service),
)
/** Requests stop short of a Service's name, but their track joins it. */
const tracks = stableComputed(() =>
  requests.value.map(({ from, to, flow: { route } }) => {
    if (from !== CUSTOMERS) return pathThrough([layout.places[from].service, ...route])
    if (!serviceSites.value.includes(to)) return pathThrough(route)
    const { service, address } = layout.places[to]
    return pathThrough([...route, ...(isMap(layout) ? [address] : []), service])
  }),
)
const unreachedTracks = stableComputed(() =>
  requests.value.flatMap(({ from, to }) =>
    isCutOff(view, from) || promotionOf(view)
      ? []
      : routesBeyondCut(view, layout, from, to).map(route => pathThrough(route)),
  ),
)
/** Only from beyond the cut, which is the side that one would expect to go silent. */
const reports = stableComputed(() =>
  parts.readySites
    .filter(site => !serviceSites.value.includes(site))
    .map(from => {
      const to = view.sites[2].name
      const route = reportRoute(layout, from, to)
      const speed = (1_000 * lengthOf(route)) / (REPORT_PERIOD_MS - REPORT_LINGER_MS)
      const { service, database } = layout.places[from]
      const label = { x: service.x, y: database.y - layout.radius }
      return { from, to, label, flow: { route, speed, periodMs: REPORT_PERIOD_MS, lingerMs: REPORT_LINGER_MS } }
    }),
)
</script>

<template>
  <g pointer-events="none">
    <g fill="none" stroke="var(--link)" stroke-width="8" stroke-linejoin="round">
      <path v-for="(d, i) in tracks" :key="i" :d="d" />
      <path v-for="(d, i) in unreachedTracks" :key="i" :d="d" stroke-dasharray="7 9" />
    </g>
    <g v-for="{ key, from, to, outcome, flow } in writes" :key="key" class="write">
      <KitArrow :points="flow.route" :tone="outcome === 'kept' ? 'good' : 'bad'" dashed />
      <KitFlow v-slot="{ hasArrived }" :flow="flow">
        <KitMessage
          v-bind="{ from, to }"
          :icon="hasArrived && outcome === 'failed' ? 'x-circle' : 'package'"
          :r="0.42 * layout.radius"
          :tone="outcome === 'kept' ? 'good' : 'bad'"
          :hollow="outcome === 'failed'"
        />
      </KitFlow>
    </g>
    <g v-for="{ from, to, label, flow } in reports" :key="from" class="report">
      <KitArrow :points="flow.route" tone="vote" />
      <KitText v-if="isMap(layout)" v-bind="label" text="« je suis là »" tone="vote" />
      <KitFlow :flow="flow"
        ><KitMessage v-bind="{ from, to }" icon="heart" :r="layout.radius / 2" tone="vote"
      /></KitFlow>
    </g>
    <KitRequests
      v-for="{ key, from, to, outcome, flow } in requests"
      :key="key"
      v-bind="{ from, to, flow }"
      :failing="outcome === 'failed' || outcome === 'overloaded'"
      :late="outcome === 'late'"
    />
    <g v-for="centre in services" :key="centre.x" class="service">
      <rect
        v-bind="boxAround(centre, layout.serviceSize.width, layout.serviceSize.height)"
        :rx="layout.serviceSize.height / 2"
        :fill="fillOf('ink')"
      />
      <KitText
        text="Service"
        v-bind="centre"
        :size="layout.textSize + 2"
        :width="layout.serviceSize.width - 12"
        tone="white"
      />
    </g>
  </g>
</template>
