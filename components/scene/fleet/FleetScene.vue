<script setup lang="ts">
/** Draws a fleet: several Kubernetes clusters with a management hub, or edge machines with an arbiter. */
import { computed } from 'vue'
import type { FleetView, SiteView } from '../../../sim/ui/fleet.ts'
import { MINUTE, SECOND } from '../../../sim/ui/numbers.ts'
import { matchesMessageMode } from '../message-filter.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitSiteMap from '../kit/KitSiteMap.vue'
import KitText from '../kit/KitText.vue'
import { centreOf } from '../kit/layout.ts'
import { layoutModeOf, type SceneProps } from '../kit/props.ts'
import SceneTraffic from '../lanes/SceneTraffic.vue'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed, stableFields, stableItems } from '../stable.ts'
import FleetDecider from './FleetDecider.vue'
import FleetHub from './FleetHub.vue'
import FleetNote from './FleetNote.vue'
import FleetPartButtons from './FleetPartButtons.vue'
import FleetPurchases from './FleetPurchases.vue'
import FleetResult from './FleetResult.vue'
import FleetSite from './FleetSite.vue'
import FleetUsers from './FleetUsers.vue'
import { wideLayout } from './layout.ts'
import type { FleetTarget } from './menu-items.ts'
import { linkCaptionOf, siteHeading } from './labels.ts'
import { noteOf } from './note.ts'
import { phoneLayout } from './phone-layout.ts'
import { isOnlyHub } from './places.ts'
import { purchasesOn } from './purchases.ts'
import { copyPathOf, flightsOf, flowsOf, forwardingRouteOf } from './traffic.ts'
import { runningOn } from './running.ts'
import { useStopsOnTouch } from '../stops-on-touch.ts'

const { view, at, focus = null, messages, portrait, narrow, detail } = defineProps<SceneProps & { view: FleetView }>()
const emit = defineEmits<{ open: [target: FleetTarget, x: number, y: number] }>()

const stopsOnTouch = useStopsOnTouch()
// The `stable*` helpers are computed values that change only when their content does, which avoids rerendering.
const fleet = stableFields(() => view)
const layout = stableComputed(() => {
  const mode = layoutModeOf({ portrait, narrow })
  return mode === 'wide' ? wideLayout(fleet, { detail }) : phoneLayout(fleet, mode, { detail })
})
const sites = stableItems(() => fleet.sites.filter(site => !isOnlyHub(site)))
const hubs = stableItems(() => fleet.sites.filter(isOnlyHub))
const headings = stableComputed(() => sites.value.map(site => siteHeading(site, layout.value)))
const running = stableItems(() => sites.value.map(({ name }) => runningOn(fleet, name)))
const purchases = stableItems(() => sites.value.map(site => purchasesOn(fleet, site, isFocused('copies'))))
const forwarding = stableComputed(() => sites.value.map(({ name }) => forwardingRouteOf(fleet, layout.value, name)))
const readOnlySites = stableComputed(() => fleet.users.filter(({ canWrite }) => !canWrite).map(({ to }) => to))
const clusters = stableItems(() => fleet.clusters)
const links = stableItems(() =>
  fleet.links.filter(({ from, to }) => !hubs.value.some(({ name }) => name === from || name === to)),
)
const linkCaption = stableComputed(() => linkCaptionOf(fleet, layout.value, focus))
const flows = stableComputed(() => flowsOf(fleet, layout.value))
const copyPath = computed(() => flows.value.map(flow => copyPathOf(layout.value, flow)).join(''))
const flights = stableComputed(() => {
  const shown = view.messages.filter(message => matchesMessageMode(messages, { ...message, type: message.parcel }))
  return flightsOf(fleet, layout.value, shown, at)
})
/** For how long the database has been waiting for someone to promote a replica, µs; 0 for the first minute. */
const waited = computed(() => {
  const { failover, primaries, lostAt } = fleet.data
  const isWaiting = failover === 'person' && primaries.length === 0 && lostAt >= 0 && at - lostAt >= MINUTE
  return isWaiting ? Math.floor((at - lostAt) / SECOND) * SECOND : 0
})
const note = stableComputed(() => noteOf(fleet, { isLongWait: waited.value > 0, isAboutDns: isFocused('dns') }))
/** A replica's cluster runs one, which stays in view once it has promoted it. */
const hasScript = ({ name, decides, holder }: SiteView) =>
  decides &&
  fleet.data.failover === 'probe' &&
  (note.value?.cause === 'script' || fleet.links.some(link => link.cut)
    ? holder?.role === 'copy' || (note.value?.cause === 'script' && note.value.promoted === name)
    : holder?.role === 'primary')
/** A hub or a script is the subject instead of the clusters' API. */
const showsApi = computed(() => detail || (fleet.data.failover !== 'probe' && !fleet.sites.some(site => site.hub)))

const isFocused = (name: string) => focus?.includes(name) ?? false
const open = createMenuOpener<FleetTarget>(emit, layout)
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="La flotte : sites, clusters, données et utilisateurs">
    <KitSiteMap
      v-slot="{ site, index }"
      v-bind="{ layout, links, focus, interactive, detail }"
      :sites="headings"
      machines
      @open="open"
    >
      <FleetSite
        v-bind="{ focus, detail, showsApi }"
        :site="sites[index]"
        :cluster="clusters.find(cluster => cluster.sites.includes(site))"
        :places="layout.places[site]"
        :running="running[index]"
        :is-read-only="readOnlySites.includes(site)"
        :writes-elsewhere="forwarding[index] !== undefined"
        :has-person="
          !layout.decider &&
          note?.cause === 'person' &&
          note.promoted === site &&
          !(layout.places[site].shelf && purchases[index].count)
        "
        :has-script="hasScript(sites[index])"
        :has-timer="fleet.data.failover !== 'person'"
      />
      <FleetPurchases
        v-if="layout.places[site].shelf && purchases[index].count > 0"
        :purchases="purchases[index]"
        :shelf="layout.places[site].shelf!"
        :highlight="isFocused('copies')"
      />
      <FleetPartButtons
        v-if="stopsOnTouch && sites[index].cluster"
        :site="sites[index]"
        :places="layout.places[site]"
        :running="running[index]"
        @open="open"
      />
    </KitSiteMap>
    <g fill="none" pointer-events="none">
      <path v-if="copyPath" class="copy" :d="copyPath" stroke="var(--link)" stroke-width="8" stroke-linejoin="round" />
      <g v-for="(points, i) in forwarding.filter(route => route?.length)" :key="i" class="forwarding">
        <KitArrow :points="points!" tone="quiet" />
        <KitText text="achats" :x="(points![0].x + points![1].x) / 2" :y="points![0].y - 22" :size="26" />
      </g>
    </g>
    <FleetHub
      v-for="site in layout.hostedHub ? [sites[0]] : hubs"
      :key="site.name"
      v-bind="{ site, layout, focus, interactive, detail }"
      :view="fleet"
      @open="open"
    />
    <template v-if="layout.linkCaption">
      <KitText
        v-for="(line, i) in linkCaption"
        :key="i"
        v-bind="{ ...layout.linkCaption, ...line }"
        :y="line.y ?? layout.linkCaption.y - 32 * (linkCaption.length - 1 - i)"
      />
    </template>
    <FleetDecider
      v-if="layout.decider && note?.cause === 'person'"
      :place="layout.decider"
      :promoted="note.promoted ? layout.places[note.promoted] : undefined"
      :highlight="isFocused(`${note.promoted}/person`)"
    />
    <!-- The architecture lab has its own clock. -->
    <FleetResult :view="fleet" :layout="layout" :waited="stopsOnTouch ? 0 : waited" />
    <FleetUsers
      v-for="(users, index) in fleet.users"
      :key="users.name"
      v-bind="{ users, index, at, layout, detail }"
      :interactive="interactive && !stopsOnTouch"
      :site-up="runningOn(fleet, users.to).answersUsers"
      @open="open({ kind: 'users', name: users.name }, centreOf(layout.users[users.name]))"
    />
    <FleetNote v-if="note" v-bind="{ note, layout, clusters }" :highlight="note.cause === 'dns' && isFocused('dns')" />
    <SceneTraffic v-bind="{ flows, flights }" />
  </SceneSvg>
</template>
