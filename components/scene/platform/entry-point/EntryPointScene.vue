<script setup lang="ts">
/**
 * Draws the entry point on its own, when the API and the customers find their load balancer in different ways: where
 * each address leads now, and whether its users get an answer.
 */
import { computed } from 'vue'
import { inkOf } from '../../../../core/drawing/tones.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitButton from '../../kit/KitButton.vue'
import KitChip from '../../kit/KitChip.vue'
import KitOutcome from '../../kit/KitOutcome.vue'
import KitRequests from '../../kit/KitRequests.vue'
import KitSiteMap from '../../kit/KitSiteMap.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, interiorOf, pathThrough, type Box } from '../../kit/layout.ts'
import { CUSTOMERS } from '../../kit/message-ends.ts'
import { layoutModeOf, type SceneProps } from '../../kit/props.ts'
import { isMap } from '../../map/layout.ts'
import { createMenuOpener } from '../../pressable.ts'
import SceneSvg from '../../SceneSvg.vue'
import { stableComputed, stableFields } from '../../stable.ts'
import { isSiteLost, outageOf } from '../contents.ts'
import { entryPointMapOf, entryPointPhoneLayoutOf } from './layout.ts'
import { addressText, faceCountOf, outageText } from '../labels.ts'
import LoadBalancerPlate from '../LoadBalancerPlate.vue'
import { joinedToFaces } from '../sites/map/routes.ts'
import type { Target } from '../menu-items.ts'
import { periodOf } from '../requests/flows.ts'
import { runsApi } from '../requests/parts.ts'
import RequestFaces from '../requests/RequestFaces.vue'

const props = defineProps<SceneProps & { view: PlatformView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

/** The name in a cue's `focus` of those who use each address. */
const USERS = { api: 'kubectl', service: 'clients' } as const
const CUSTOMER_INTERVAL_MS = 1_100
const CUSTOMER_SPEED = 160
const ADDRESS_HALF_HEIGHT = 27
const ADDRESS_WIDTH = 148

const view = stableFields(() => props.view)
const layout = stableComputed(() => {
  const mode = layoutModeOf(props)
  return mode === 'wide' ? entryPointMapOf(view) : entryPointPhoneLayoutOf(view, mode)
})
const focus = stableComputed(() => props.focus ?? [])
const sites = stableComputed(() =>
  view.sites.map(site => {
    const outage = outageOf(view, site.name, props.at)
    return {
      ...site,
      title: props.narrow && site.lost ? site.name : undefined,
      status: outage === null ? undefined : outageText(outage, layout.value.sites[site.name].width),
    }
  }),
)
/** One for each site that an address leads to. */
const addresses = stableComputed(() =>
  (['api', 'service'] as const).flatMap(name => {
    const { kind, holders, sites: used } = view.entryPoint![name]
    return (kind === 'vip' ? holders : used).map(site => {
      const places = layout.value.places[site]
      const isDown = isSiteLost(view, site) || (name === 'api' && !view.controlPlane.answers)
      // A VIP that both sides hold is a fault.
      const tone = isDown ? 'bad' : kind === 'vip' && holders.length > 1 ? 'warning' : 'good'
      // The DNS is on no site: what a site has is the address that the DNS gives.
      const text = kind === 'vip' ? 'VIP' : `IP de ${site}`
      const size = Math.max(24, 32 * places.scale)
      const chip = { ...places[name], text, size, width: ADDRESS_WIDTH * places.scale, tone } as const
      // With no site left, the DNS itself gives a dead address.
      const hasOtherSite = view.entryPoint!.sites.some(other => !isSiteLost(view, other))
      const isCached = kind === 'dns' && ((tone === 'bad' && hasOtherSite) || !holders.includes(site))
      const words = addressText(view.entryPoint!, kind).replace('DNS', isCached ? 'cache DNS' : 'DNS')
      const condition = places.conditions && { ...places.conditions[name], text: words }
      return { name, site, chip, condition, arrow: name === 'api' ? places.apiRoute : [] }
    })
  }),
)
/** One flow for each entry and outcome. */
const requests = stableComputed(() => {
  const { routes, rate } = view.service!
  const kinds = new Map(routes.filter(route => route.rate > 0).map(route => [route.entry + route.outcome, route]))
  return [...kinds.values()].map(({ entry, outcome }, turn) => {
    const alike = routes.filter(route => route.entry === entry && route.outcome === outcome)
    const periodMs = periodOf(alike, rate, CUSTOMER_INTERVAL_MS)
    const route = layout.value.places[entry].serviceRoute
    const flow = { route, periodMs, offsetMs: turn * CUSTOMER_INTERVAL_MS, speed: CUSTOMER_SPEED }
    return { flow, to: entry, failing: outcome === 'failed' || outcome === 'overloaded', late: outcome === 'late' }
  })
})
/** The line of each entry, up to its address. It is amber if only some of its requests fail. */
const tracks = stableComputed(() =>
  [...new Set(requests.value.map(({ to }) => to))].map(entry => {
    const own = requests.value.filter(({ to }) => to === entry)
    const { service, scale, serviceRoute } = layout.value.places[entry]
    const route = isMap(layout.value)
      ? joinedToFaces(layout.value, serviceRoute, faceCountOf(view.service!))
      : serviceRoute
    const failing = own.filter(({ failing }) => failing).length
    const tone = failing === 0 ? 'good' : failing < own.length ? 'warning' : 'bad'
    const address = { x: service.x, y: service.y + ADDRESS_HALF_HEIGHT * scale }
    return { d: pathThrough([...route, address]), stroke: inkOf(tone) }
  }),
)
const kubectlLine = computed(() =>
  view.controlPlane.answers
    ? ({ text: 'kubectl répond', tone: 'good', size: 40 } as const)
    : ({ text: 'kubectl attend', tone: 'bad', size: 40 } as const),
)

const openMenuAt = createMenuOpener<Target>(emit, layout)
const openMenu = (target: Target, box: Box) => openMenuAt(target, centreOf(box))
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Les load balancers, et les adresses qui y mènent">
    <KitSiteMap v-slot="{ site }" v-bind="{ layout, sites, focus, interactive }" :links="view.links" @open="openMenuAt">
      <g v-if="view.entryPoint!.sites.includes(site)" class="load-balancer">
        <LoadBalancerPlate
          :box="layout.places[site].loadBalancer"
          :lost="isSiteLost(view, site)"
          :highlight="focus.includes('load-balancer')"
        />
        <g
          v-for="{ name, chip, condition } in addresses.filter(each => each.site === site)"
          :key="name"
          :data-group="name"
        >
          <KitChip v-bind="chip" :highlight="focus.includes(USERS[name])" round />
          <KitText v-if="condition && name === 'service'" v-bind="condition" :size="26" />
        </g>
      </g>
      <KitText
        v-else-if="!layout.titles && runsApi(view, site)"
        v-bind="centreOf(interiorOf(layout.sites[site]))"
        text="vote seulement"
        :size="26"
        :width="140"
        :lines="2"
      />
    </KitSiteMap>
    <template v-for="{ name, site, arrow, chip, condition } in addresses" :key="name + site">
      <KitArrow v-if="arrow.length > 0" :points="arrow" :tone="chip.tone" />
      <KitText v-if="condition && name === 'api'" v-bind="condition" :size="24" />
    </template>
    <KitText
      v-for="(title, name) in layout.titles"
      :key="name"
      v-bind="centreOf(title)"
      :text="addressText(view.entryPoint!, view.entryPoint![name].kind)"
      :size="34"
    />
    <g class="customer-requests" pointer-events="none">
      <path v-for="(track, i) in tracks" :key="i" v-bind="track" fill="none" stroke-width="6" />
      <KitRequests v-for="(each, i) in requests" :key="each.to + i" v-bind="each" :from="CUSTOMERS" />
    </g>
    <KitButton
      class="kubectl"
      :box="layout.command"
      :label="kubectlLine.text"
      :interactive="interactive && view.clients.length > 0"
      @open="openMenu({ kind: 'client', name: view.clients[0].name }, layout.command)"
    >
      <KitOutcome
        :box="layout.command"
        :lines="[kubectlLine]"
        :icon="view.controlPlane.answers ? 'check-circle' : 'x-circle'"
      />
    </KitButton>
    <RequestFaces
      v-bind="{ view, layout, interactive }"
      :awaits-requests="!props.focus && at === view.service!.previous.until"
      @open="openMenu"
    />
  </SceneSvg>
</template>
