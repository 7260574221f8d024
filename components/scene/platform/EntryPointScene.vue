<script setup lang="ts">
/**
 * Draws the entry point on its own, when the API and the customers find their load balancer in different ways: where
 * each address leads now, and whether its users get an answer.
 */
import { computed } from 'vue'
import type { EntryPointView, PlatformView } from '../../../sim/ui/platform.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitButton from '../kit/KitButton.vue'
import KitChip from '../kit/KitChip.vue'
import KitHighlight from '../kit/KitHighlight.vue'
import KitLabelledIcon from '../kit/KitLabelledIcon.vue'
import KitOutcome from '../kit/KitOutcome.vue'
import KitSiteMap from '../kit/KitSiteMap.vue'
import KitText from '../kit/KitText.vue'
import { centreOf, grid, inset, interiorOf, sceneLayout, splitTop, type Box } from '../kit/layout.ts'
import type { SceneProps } from '../kit/props.ts'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed } from '../stable.ts'
import { isSiteLost, outageOf } from './contents.ts'
import { flowsAlong } from './customer-flows.ts'
import CustomerRequests from './CustomerRequests.vue'
import { addressText, outageText } from './labels.ts'
import type { Target } from './menu-items.ts'
import PlatformResult from './PlatformResult.vue'

const { view, at, focus = null, portrait = false, narrow } = defineProps<SceneProps & { view: PlatformView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

const TITLE_HEIGHT = 44
/** Between the sites and the footer, for the arrows. */
const ROUTES_HEIGHT = 44
/** Under the footer, so that a highlight stays clear of the slide's source line. */
const BOTTOM_MARGIN = 16

/** On a phone the two addresses are one above the other, with no arrows. */
const isStacked = computed(() => portrait || narrow)
const entryPoint = computed(() => view.entryPoint as EntryPointView)
const hasLoadBalancer = (site: string) => entryPoint.value.sites.includes(site)
const layout = computed(() =>
  sceneLayout(
    view.sites.map(({ name }) => name),
    {
      portrait,
      narrow,
      footer: 104 + TITLE_HEIGHT + (isStacked.value ? 0 : ROUTES_HEIGHT + BOTTOM_MARGIN),
      shareOf: site => (hasLoadBalancer(site) ? 1 : 0.32),
      heightOf: site => (hasLoadBalancer(site) ? 164 : 0),
    },
  ),
)
const sites = computed(() =>
  view.sites.map(site => {
    const outage = outageOf(view, site.name, at)
    return {
      ...site,
      title: narrow && site.lost ? site.name : undefined,
      status: outage === null ? undefined : outageText(outage, layout.value.sites[site.name].width),
    }
  }),
)
/** A site's three places: the API's address, the load balancer, the customers' address. */
const placesOf = (site: string) => {
  const { x, y } = centreOf(interiorOf(layout.value.sites[site]))
  return [-140, 0, 140].map(offset =>
    narrow ? { x, y: y + offset - (offset === 0 ? 20 : 0) } : { x: x + offset, y: y - 16 },
  )
}

const addresses = computed(() => {
  const { footer, command, result } = layout.value
  const [, row] = splitTop({ ...footer, height: footer.height - BOTTOM_MARGIN }, ROUTES_HEIGHT)
  const areas: Box[] = isStacked.value ? [command, result] : grid(row, 2, 2, 64)
  return [entryPoint.value.api, entryPoint.value.service].map((address, i) => {
    const [title, outcome] = splitTop(areas[i], TITLE_HEIGHT)
    const start = { x: centreOf(title).x, y: title.y - 4 }
    // Below the customers' lane.
    const laneY = footer.y + 22
    const targets = (address.kind === 'vip' ? address.holders : address.sites).map(site => {
      const point = placesOf(site)[2 * i]
      const corners = [start, { ...start, y: laneY }, { ...point, y: laneY }, { ...point, y: point.y + 44 }]
      return { site, point, corners, tone: isSiteLost(view, site) ? ('bad' as const) : ('good' as const) }
    })
    return { area: areas[i], title, outcome, targets, kind: address.kind, focusName: i === 0 ? 'kubectl' : 'clients' }
  })
})
const requests = stableComputed(() =>
  flowsAlong(view.service!.routes, ({ entry }) => {
    const [end, { footer, sites: boxes }] = [placesOf(entry)[2], layout.value]
    const foot = { ...end, y: end.y + 54 }
    if (portrait && !narrow) return [{ ...foot, x: boxes[entry].width - 20 }, foot]
    const start = { x: centreOf(addresses.value[1].title).x, y: addresses.value[1].title.y - 12 }
    const y = Math.min(start.y, footer.y - 6)
    return [start, { ...start, y }, { ...end, y }, foot]
  }),
)
const kubectlLine = computed(() =>
  view.controlPlane.answers
    ? ({ text: 'kubectl répond', tone: 'good', size: 44 } as const)
    : ({ text: 'kubectl attend', tone: 'bad', size: 44 } as const),
)

const openMenu = createMenuOpener<Target>(emit, layout)
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Les load balancers, et les adresses qui y mènent">
    <KitSiteMap v-slot="{ site }" v-bind="{ layout, sites, focus, interactive }" :links="view.links" @open="openMenu">
      <g v-if="hasLoadBalancer(site)" class="load-balancer">
        <KitLabelledIcon
          icon="arrows-split"
          label="load balancer"
          v-bind="placesOf(site)[1]"
          :size="110"
          :lost="isSiteLost(view, site)"
          :highlight="focus?.includes('load-balancer')"
        />
        <template v-for="{ kind, targets } in addresses" :key="kind">
          <KitChip
            v-for="{ point, tone } in targets.filter(target => target.site === site)"
            :key="point.x"
            v-bind="{ ...point, tone, text: kind.toUpperCase(), size: 42 }"
            round
          />
        </template>
      </g>
    </KitSiteMap>
    <template v-for="{ kind, area, title, targets, focusName } in addresses" :key="kind">
      <template v-if="!isStacked && focusName === 'kubectl'">
        <KitArrow v-for="{ site, corners, tone } in targets" :key="site" :points="corners" :tone="tone" />
      </template>
      <KitHighlight v-if="focus?.includes(focusName)" :box="inset(area, 4, -2)" />
      <KitText
        :text="addressText(entryPoint, kind)"
        :x="centreOf(title).x"
        :y="title.y + 24"
        :size="34"
        :width="title.width - 32"
      />
    </template>
    <CustomerRequests :flows="requests" />
    <KitButton
      class="kubectl"
      :box="addresses[0].outcome"
      :label="kubectlLine.text"
      :interactive="interactive && view.clients.length > 0"
      @open="openMenu({ kind: 'client', name: view.clients[0].name }, centreOf(addresses[0].outcome))"
    >
      <KitOutcome
        :box="inset(addresses[0].outcome, 70, 0)"
        :lines="[kubectlLine]"
        :icon="view.controlPlane.answers ? 'check-circle' : 'x-circle'"
      />
    </KitButton>
    <PlatformResult
      v-bind="{ view, interactive, box: addresses[1].outcome, detail: false, highlight: false }"
      :awaits-requests="!focus && at === view.service?.previous.until"
      @open="name => openMenu({ kind: 'service', name }, centreOf(addresses[1].outcome))"
    />
  </SceneSvg>
</template>
