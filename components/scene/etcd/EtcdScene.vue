<script setup lang="ts">
/**
 * Draws the state of a simulated etcd cluster at time `at`, highlighting the names in `focus`. It also draws the
 * quorum-less store that demonstrates split brain, whose state has the same shape.
 */
import { computed } from 'vue'
import type { EtcdView } from '../../../sim/ui/etcd.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitLink from '../kit/KitLink.vue'
import KitRaftFlows from '../kit/KitRaftFlows.vue'
import KitText from '../kit/KitText.vue'
import { linkName } from '../../../core/drawing/link-name.ts'
import type { SceneProps } from '../kit/props.ts'
import { createMenuOpener } from '../pressable.ts'
import SceneSvg from '../SceneSvg.vue'
import { stableComputed, stableItems } from '../stable.ts'
import { deliveryShareOf } from './arrival.ts'
import BackupFile from './BackupFile.vue'
import ClientNode from './ClientNode.vue'
import { memberCutsOf } from './cuts.ts'
import EtcdFooter from './EtcdFooter.vue'
import EtcdMessage from './EtcdMessage.vue'
import EtcdSite from './EtcdSite.vue'
import { useIsOnPaper } from '../kit/paper.ts'
import { BACKUP, layoutOf, placementOf } from './layout.ts'
import { logLinesOf } from './log-lines.ts'
import { memberStatuses } from './member-status.ts'
import MemberCut from './MemberCut.vue'
import MemberDetail from './MemberDetail.vue'
import MemberLog from './MemberLog.vue'
import MemberNode from './MemberNode.vue'
import { formatKeyValue, isSiteFenced, isSiteLost } from './labels.ts'
import { isOutdated, latestRequests } from './responses.ts'
import { placeOf } from './routes.ts'
import type { Target } from './target.ts'
import { tripOf } from './trips.ts'
import { useTraffic } from './useTraffic.ts'

const {
  view,
  at,
  messages,
  portrait = false,
  narrow,
  // Set on the lab page, where users experiment. Adds the terms, logs and latencies that slides omit.
  detail,
  // The scene shares its slide with another one.
  half,
  focus,
} = defineProps<SceneProps & { view: EtcdView; half?: boolean }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

const format = computed(() => (narrow ? 'narrow' : portrait ? 'portrait' : half ? 'half' : detail ? 'detail' : 'slide'))
// `placement` says which site each member and client is on. `layout` turns it into coordinates, and a `place` prop is
// one element's entry in `layout`.
const placement = stableComputed(() => placementOf(view))
const isOnPaper = useIsOnPaper()
const layout = computed(() => layoutOf(placement.value, format.value, { isOnPaper }))
const openMenu = createMenuOpener<Target>(emit, layout)

const statuses = stableItems(() => memberStatuses(view, at, focus))
const detailedMembers = stableItems(() => (format.value === 'detail' ? view.members : []))
const logs = stableItems(() => (layout.value.hasLogs ? logLinesOf(view) : []))
const clients = stableItems(() => view.clients)
const siteLinks = stableItems(() => view.links.filter(l => l.kind === 'site' && linkName(l) in layout.value.links))
const lostSites = stableComputed(() => view.sites.filter(site => isSiteLost(view.members, site)))
const memberCuts = stableItems(() => memberCutsOf(view, layout.value))
const { placedMessages, flows, timerOf } = useTraffic(() => ({ view, at, focus, detail, messages }), layout)
const trails = stableItems(() =>
  placedMessages.value
    .filter(({ trail }) => trail.length > 1)
    .map(({ trail, tone, message }) => ({
      points: trail,
      tone,
      // No tone shows both on a lost site and on the way to it.
      ...(lostSites.value.includes(placeOf(layout.value, message.to)!.site) && { stroke: 'var(--link)' }),
    })),
)

const backupValue = computed(() => formatKeyValue(view.backup?.store.at(-1)?.join('=') ?? ''))
/** From the backup to each restored member, until it holds something newer or its site is lost. */
const restores = stableItems(() =>
  view.members
    .filter(({ diskChange }) => BACKUP in layout.value.clients && diskChange?.kind === 'restored')
    .filter(({ site }) => !isSiteLost(view.members, site))
    .filter(({ log, voters = [] }) => voters.length <= 1 && !log.some(({ write }) => write))
    .map(({ name }) => tripOf(view, layout.value, { from: BACKUP, to: name }, { width: 0, height: 0 })!.whole),
)

/** How far a member has taken in the write that is reaching it, from 0 to 1. */
const incomingShareOf = (name: string) =>
  Math.max(
    0,
    ...view.messages
      .filter(m => m.to === name && m.write && m.significance !== 'routine')
      .map(m => deliveryShareOf(m, at)),
  )

function siteStatusOf(site: string, index: number): string | undefined {
  if (isSiteFenced(view, site)) return 'éteint pour de bon'
  return 'note' in view && index === 0 && !half ? 'système imaginaire' : undefined
}
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Le cluster, ses sites et ses clients">
    <EtcdSite
      v-for="(name, i) in view.sites"
      :key="name"
      :name="name"
      :index="i"
      :box="layout.sites[name]"
      :lost="lostSites.includes(name)"
      :status="siteStatusOf(name, i)"
      :highlight="focus?.includes(name)"
      :interactive="interactive"
      @open="openMenu({ kind: 'site', name }, { x: layout.sites[name].x + 80, y: layout.sites[name].y + 40 })"
    />
    <MemberCut
      v-for="cut in memberCuts"
      :key="linkName(cut.link)"
      v-bind="cut"
      :interactive="interactive"
      @open="openMenu({ kind: 'link', from: cut.link.from, to: cut.link.to }, cut.cross)"
    />
    <KitLink
      v-for="link in siteLinks"
      :key="linkName(link)"
      :link="link"
      :place="half ? { ...layout.links[linkName(link)], label: undefined } : layout.links[linkName(link)]"
      :detail="detail || portrait || focus?.includes(linkName(link))"
      :highlight="focus?.includes(linkName(link))"
      :interactive="interactive"
      @open="openMenu({ kind: 'link', from: link.from, to: link.to }, layout.links[linkName(link)].middle)"
    />
    <KitText
      v-for="(place, i) in half ? [] : layout.vpnLabels"
      :key="`vpn ${i}`"
      text="VPN"
      v-bind="place"
      :size="24"
    />
    <KitRaftFlows :flows="flows" />
    <KitArrow v-for="(trail, i) in trails" :key="i" v-bind="trail" style="stroke-width: 3; pointer-events: none" />
    <!-- Their pointer targets are larger than they are, and must not take the clicks meant for a member. -->
    <EtcdMessage
      v-for="placed in placedMessages"
      :key="placed.message.id"
      :placed="placed"
      :interactive="interactive && !half"
      @open="openMenu($event, placed.point)"
    />
    <g v-for="({ name, site }, i) in placement.members" :key="name" :class="{ 'on-dark': lostSites.includes(site) }">
      <MemberNode
        :status="statuses[i]"
        :term="
          (clients.length === 0 || statuses[i].isRivalLeader) && format !== 'detail' ? view.members[i].term : undefined
        "
        :timer="timerOf(view.members[i])"
        :place="layout.members[name]"
        :has-log="layout.hasLogs"
        :highlight="!layout.hasLogs && focus?.includes(name)"
        :interactive="interactive && !half"
        @open="openMenu({ kind: 'member', name }, layout.members[name])"
      />
      <MemberLog
        v-if="logs[i]"
        :lines="logs[i]"
        :place="layout.members[name]"
        :is-shorter="logs.some(other => other.length > logs[i].length)"
        :incoming="incomingShareOf(name)"
        :voter-count="view.voters.length"
        :highlight="focus?.includes(name)"
      />
      <MemberDetail v-if="detailedMembers[i]" :member="detailedMembers[i]" :place="layout.members[name]" />
    </g>
    <ClientNode
      v-for="client in clients"
      :key="client.name"
      :class="{ 'on-dark': lostSites.includes(client.site) }"
      :client="client"
      :lost="lostSites.includes(client.site)"
      :is-outdated="latestRequests(client, 1).some(request => isOutdated(view, request))"
      :place="layout.clients[client.name]"
      :detail="format === 'detail'"
      :highlight="focus?.includes(client.name)"
      :interactive="interactive"
      @open="openMenu({ kind: 'client', name: client.name }, layout.clients[client.name])"
    />
    <BackupFile
      v-if="view.backup && BACKUP in layout.clients"
      :place="layout.clients[BACKUP]"
      :value="backupValue"
      :lost="lostSites.includes(view.backup.site)"
    />
    <KitArrow v-for="(points, i) in restores" :key="`restore ${i}`" :points="points" tone="good" />
    <EtcdFooter :view="view" :at="at" :layout="layout" :focus="focus" :half="half" />
  </SceneSvg>
</template>
