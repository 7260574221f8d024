<script setup lang="ts">
/** Draws one site with what a request meets there: the service's pods as one, and the parts that are involved. */
import { computed } from 'vue'
import { isStopped, type PlatformView, type PodView } from '../../../../sim/ui/platform.ts'
import KitButton from '../../kit/KitButton.vue'
import KitChip from '../../kit/KitChip.vue'
import KitSite from '../../kit/KitSite.vue'
import KitText from '../../kit/KitText.vue'
import KitVoter from '../../kit/KitVoter.vue'
import { boxAround, centreOf, splitTop, type Box } from '../../kit/layout.ts'
import { areLinked, drawnPrimaryOf } from '../contents.ts'
import { describeVm } from '../labels.ts'
import type { Target } from '../menu-items.ts'
import PlatformPod from '../PlatformPod.vue'
import { podAppearanceOf } from '../pod-appearance.ts'
import type { RequestLayout } from './layout.ts'
import { controlPlanesOn, podsOn, runsApi, type Parts } from './parts.ts'
import SiteAddress from './SiteAddress.vue'
import SiteVotes from './SiteVotes.vue'

const { view, layout, index, parts } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  /** Position of the site in `view.sites`. */
  index: number
  focus: readonly string[]
  interactive: boolean
  parts: Parts
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const site = computed(() => view.sites[index])
const places = computed(() => layout.places[site.value.name])
const controlPlane = computed(() => controlPlanesOn(view, site.value.name).at(0))
const apiBox = computed(() => boxAround(places.value.database, 2 * layout.radius))
const isReporting = computed(() => parts.reportingSites.includes(site.value.name))
const primaries = computed(() => view.managedDatabase?.primaries ?? [])
const isPrimary = ({ name }: PodView) => name === drawnPrimaryOf(view) || primaries.value.includes(name)
const isReplaced = (pod: PodView) => isPrimary(pod) && pod.name !== drawnPrimaryOf(view)

/** Where each pod can be stopped, all are drawn, the primary nearest to the writes. Otherwise one stands for all. */
function drawnPodsOf(workload: string): PodView[] {
  const all = podsOn(view, site.value.name, workload)
  const current = all.filter(({ alive, status }) => alive || status !== 'Terminating')
  const rankOf = (pod: PodView) => (!isPrimary(pod) ? 0 : index === 0 ? -1 : 1)
  if (parts.votes && current.length > 1) return current.toSorted((a, b) => rankOf(a) - rankOf(b))
  return all
    .toSorted((a, b) => Number(isPrimary(b)) - Number(isPrimary(a)) || Number(b.alive) - Number(a.alive))
    .slice(0, 1)
}

const pods = computed(() => {
  const shown = [...drawnPodsOf(view.service!.workload), ...(parts.database ? drawnPodsOf(view.database) : [])]
  return shown.map(pod => {
    const isDatabase = pod.workload === view.database
    const { x, y } = isDatabase ? places.value.database : places.value.pod
    // The third site has one place, which all its pods share.
    const row = shown.filter(other => index === 2 || other.workload === pod.workload)
    const rowWidth = index === 2 ? places.value.box.width * 0.84 : layout.radius * 3.1
    const size = row.length > 1 ? rowWidth / row.length : layout.radius * 2.2
    const box = boxAround({ x: x + (row.indexOf(pod) - (row.length - 1) / 2) * size, y }, size)
    const isLabelled = pod === (row.find(isPrimary) ?? row.at(-1))
    // An upright site is too narrow for the label to follow the primary: it would touch the shop's.
    const labelX = isDatabase && index < 2 && !layout.isUpright ? centreOf(box).x : x
    return {
      appearance: podAppearanceOf(view, pod, box, false),
      names: [pod.name, pod.workload],
      label: { text: isLabelled ? labelOf(pod) : '', x: labelX, y: y - layout.radius - 22 },
      isStale: isReplaced(pod) && isLabelled,
      isOverloaded: !isDatabase && view.service!.loads.some(load => load.site === site.value.name && load.collapsed),
    }
  })
})

function labelOf(pod: PodView): string {
  if (pod.workload !== view.database) return isReporting.value ? 'worker' : pod.workload
  if (isReplaced(pod) && view.managedDatabase?.isSynchronous) return 'bloqué'
  if (isPrimary(pod)) return 'primaire'
  if (isStopped(view, 'pod', pod.name)) return 'base'
  return pod.alive || pod.ready === '0/1' ? 'réplica' : 'base'
}

/** The synchronous replica takes the API's place on the third site, which must not seem to lose its control plane. */
const hasApiBadge = computed(
  () =>
    index === 2 &&
    !parts.votes &&
    view.managedDatabase?.isSynchronous &&
    pods.value.length > 0 &&
    runsApi(view, site.value.name),
)

/** What a third site without pods is for. With A and B apart, its two links would pass for a way round. */
const role = computed(() => {
  const { name, lost, witness } = site.value
  if (index < 2 || lost || pods.value.length > 0 || parts.apiSites.includes(name)) return ''
  if (!witness && !controlPlane.value) return ''
  const votes = runsApi(view, name) || (witness && !isStopped(view, 'witness', name))
  if (!votes) return 'ne vote plus'
  const [a, b] = view.sites.map(each => each.name)
  const joinsBoth = areLinked(view, name, a) && areLinked(view, name, b)
  return joinsBoth && !areLinked(view, a, b) ? 'vote, mais ne relaie rien' : witness ? 'témoin' : 'vote'
})
</script>

<template>
  <KitSite
    v-bind="{ index, interactive, name: site.name, box: places.box, lost: site.lost }"
    :title="index === 2 && (layout.isUpright || site.lost) ? site.name : undefined"
    :highlight="focus.includes(site.name)"
    @open="emit('open', { kind: 'site', name: site.name }, splitTop(places.box, 80)[0])"
  >
    <SiteVotes
      v-if="parts.votes"
      v-bind="{ view, site, focus, interactive, box: places.votes }"
      @open="(target, box) => emit('open', target, box)"
    />
    <rect
      v-if="isReporting"
      v-bind="boxAround({ x: places.pod.x, y: places.pod.y - 17 }, 2.6 * layout.radius, 2 * layout.radius + 46)"
      rx="12"
      fill="var(--surface)"
      stroke="var(--good)"
      stroke-width="4"
    />
    <template v-for="{ appearance, names, label, isStale, isOverloaded } in pods" :key="appearance.name">
      <PlatformPod
        :pod="appearance"
        text-mode="none"
        :overloaded="isOverloaded"
        :highlight="names.some(name => focus.includes(name))"
        :interactive="interactive"
        @open="(target, box) => emit('open', target, box)"
      />
      <KitChip v-if="isStale" v-bind="label" :size="layout.textSize" tone="bad" round bordered />
      <KitText v-else v-bind="label" :size="layout.textSize" :width="layout.radius * 3.4" />
    </template>
    <KitButton
      v-if="controlPlane && parts.apiSites.includes(site.name)"
      class="api"
      :box="apiBox"
      :label="`API, ${describeVm(controlPlane)}`"
      :interactive="interactive"
      @open="emit('open', { kind: 'vm', name: controlPlane.name }, apiBox)"
    >
      <KitVoter
        name="API"
        v-bind="places.database"
        :r="layout.radius"
        :lost="!runsApi(view, site.name)"
        :highlight="focus.includes(controlPlane.name)"
      />
    </KitButton>
    <KitChip
      v-if="hasApiBadge"
      text="API"
      tone="ink"
      :x="places.pod.x"
      :y="places.box.height + layout.textSize / 2"
      :size="layout.textSize"
      hollow
      round
    />
    <SiteAddress
      v-if="parts.address && view.entryPoint!.sites.includes(site.name)"
      v-bind="{ places, entryPoint: view.entryPoint!, site: site.name, size: layout.textSize, lost: site.lost }"
      :highlight="focus.includes('load-balancer')"
    />
    <KitText
      v-if="role"
      :text="role"
      :x="places.pod.x"
      :y="places.pod.y - 12"
      :size="layout.isUpright ? 20 : 26"
      :width="places.box.width - 16"
      :lines="3"
    />
  </KitSite>
</template>
