<script setup lang="ts">
/** The arrows of the customers' requests, of their writes and of the workers' reports, and what moves along them. */
import { computed } from 'vue'
import { inkOf, type Tone } from '../../../../core/drawing/tones.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import type { Flow } from '../../kit/flow.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitChip from '../../kit/KitChip.vue'
import KitFlow from '../../kit/KitFlow.vue'
import KitMessage from '../../kit/KitMessage.vue'
import KitRequests from '../../kit/KitRequests.vue'
import { centreOf, lengthOf, pathThrough } from '../../kit/layout.ts'
import { trim } from '../../lanes/routes.ts'
import { stableComputed } from '../../stable.ts'
import { requestFlowsOf, writeFlowsOf, type RequestFlow, type WriteFlow } from './flows.ts'
import type { RequestLayout } from './layout.ts'
import { servesCustomers, type Parts } from './parts.ts'
import { reportRoute } from './routes.ts'

const { view, layout, parts } = defineProps<{ view: PlatformView; layout: RequestLayout; parts: Parts }>()

const REPORT_PERIOD_MS = 2_400

const whileMoving = (flow: Flow): Flow => ({ ...flow, isHiddenWhenStill: true })
const fails = ({ outcome }: RequestFlow) => outcome === 'failed' || outcome === 'overloaded'
const toneOf = (outcome: WriteFlow['outcome'], ifKept: Tone) => (outcome === 'kept' ? ifKept : 'bad')
const parcel = computed(() => ({ icon: 'package', r: 0.36 * layout.grid.podRadius }) as const)
const requests = stableComputed(() => requestFlowsOf(view, layout, parts))
const writes = stableComputed(() => (parts.databases === 'none' ? [] : writeFlowsOf(view, layout)))
/** Without an address, the customers' line ends at the Service, even a lost one. */
const serviceSites = stableComputed(() =>
  view.entryPoint!.sites.filter(site => servesCustomers(view, site) || view.entryPoint!.sites.length === 1),
)
const reports = stableComputed(() =>
  parts.readySites.map(from => {
    const to = view.sites[2].name
    const line = reportRoute(view, layout, from, to)
    const route = trim(line, layout.grid.podRadius / 2, layout.grid.podRadius / 2)
    const speed = (1_000 * lengthOf(route)) / REPORT_PERIOD_MS
    return { from, to, line, flow: { route, periodMs: REPORT_PERIOD_MS, speed } }
  }),
)
</script>

<template>
  <g pointer-events="none">
    <g v-for="{ key, from, to, outcome, flow, line } in writes" :key="key" class="write">
      <KitArrow :points="line" :tone="toneOf(outcome, from === to ? 'ink' : 'good')" :dashed="outcome === 'failed'" />
      <KitFlow :flow="whileMoving(flow)">
        <KitMessage v-bind="{ from, to, ...parcel }" :tone="toneOf(outcome, 'good')" :hollow="outcome === 'failed'" />
      </KitFlow>
    </g>
    <g v-for="{ from, to, line, flow } in reports" :key="from" class="report">
      <KitArrow :points="line" tone="good" />
      <KitFlow :flow="whileMoving(flow)">
        <KitMessage class="heartbeat" v-bind="{ from, to }" icon="heart" :r="layout.grid.podRadius / 2" tone="good" />
      </KitFlow>
    </g>
    <g v-for="request in requests" :key="request.key" class="request">
      <path
        v-if="request.entryLines"
        :d="request.entryLines.map(pathThrough).join('')"
        :stroke="inkOf(fails(request) ? 'bad' : 'ink')"
        fill="none"
        stroke-width="6"
        stroke-linecap="round"
      />
      <KitArrow v-else :points="request.line" :tone="fails(request) ? 'bad' : 'ink'" />
    </g>
    <KitRequests
      v-for="request in requests"
      :key="request.key"
      v-bind="{ from: request.from, to: request.to, flow: whileMoving(request.flow) }"
      :failing="fails(request)"
      :late="request.outcome === 'late'"
    />
    <KitChip
      v-for="site in parts.comparison ? [] : serviceSites"
      :key="site"
      class="service"
      v-bind="centreOf(layout.places[site].service)"
      text="Service"
      :lost="!servesCustomers(view, site)"
      :size="layout.grid.textSize"
      tone="ink"
      hollow
      round
    />
  </g>
</template>
