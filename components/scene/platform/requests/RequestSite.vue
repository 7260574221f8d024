<script setup lang="ts">
/** Draws one site with its voters, and what a request meets there: the service's pod and the database. */
import { computed } from 'vue'
import { isStopped, type PlatformView } from '../../../../sim/ui/platform.ts'
import KitButton from '../../kit/KitButton.vue'
import KitPod from '../../kit/KitPod.vue'
import KitSite from '../../kit/KitSite.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, splitTop, type Box } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import { stableItems } from '../../stable.ts'
import { areLinked } from '../contents.ts'
import { outageText } from '../labels.ts'
import type { Target } from '../menu-items.ts'
import type { RequestLayout } from './layout.ts'
import { controlPlanesOn, isCutOff, runsApi, type Parts } from './parts.ts'
import { drawnPodsOf } from './pods.ts'
import SiteVotes from './SiteVotes.vue'
import SiteWorkers from './SiteWorkers.vue'

const { view, layout, index, parts, focus, outage } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  /** Position of the site in `view.sites`. */
  index: number
  focus: readonly string[]
  interactive: boolean
  parts: Parts
  /** For how long it has been off, µs; 0 to leave that out. */
  outage: number
}>()
const emit = defineEmits<{ open: [target: Target, box: Box] }>()

const site = computed(() => view.sites[index])
const box = computed(() => layout.sites[site.value.name])
const pods = stableItems(() => drawnPodsOf(view, layout, parts, site.value.name))
const status = computed(() => {
  if (outage > 0 && index < 2 && isMap(layout)) return outageText(outage, box.value.width)
  const isIsolated =
    index < 2 &&
    isMap(layout) &&
    view.sites.length > 2 &&
    !view.sites.some(({ lost }) => lost) &&
    isCutOff(view, site.value.name)
  // Its customers still reach it, so « coupé de tout » would contradict the picture.
  const others = view.sites.filter(each => each !== site.value).map(({ name }) => name)
  return isIsolated ? `coupé de ${others.join(' et ')}` : undefined
})

/** What a third site without pods is for. With A and B apart, its two links would pass for a way round. */
const role = computed(() => {
  const { name, lost, witness } = site.value
  if (index < 2 || lost || pods.value.length > 0 || (!witness && controlPlanesOn(view, name).length === 0)) return ''
  if (parts.readySites.length > 0) return 'API'
  if (!runsApi(view, name) && controlPlanesOn(view, name).some(({ status }) => status === 'booting')) return 'démarre'
  if (parts.isAboutWorkers) return ''
  const votes = runsApi(view, name) || (witness && !isStopped(view, 'witness', name))
  if (!votes) return 'ne vote plus'
  const [a, b] = view.sites.map(each => each.name)
  const joinsBoth = areLinked(view, name, a) && areLinked(view, name, b)
  if (joinsBoth && !areLinked(view, a, b) && view.service!.failed > 0) return 'ne relaie rien'
  return witness ? 'témoin' : ''
})
const rolePlace = computed(() => ({
  x: centreOf(box.value).x,
  width: box.value.width - 12,
  y: layout.grid.third.roleY,
  size: layout.grid.textSize,
  lines: isMap(layout) ? 1 : 2,
}))
</script>

<template>
  <KitSite
    v-bind="{ index, interactive, box, status, name: site.name, lost: site.lost }"
    :title="index === 2 && !isMap(layout) ? site.name : undefined"
    :highlight="focus.includes(site.name)"
    @open="emit('open', { kind: 'site', name: site.name }, splitTop(box, 80)[0])"
  >
    <template v-if="layout.grid.hasMachines">
      <SiteWorkers v-if="index < 2" v-bind="{ view, layout, parts, focus }" :site="site.name" />
      <SiteVotes v-bind="{ view, layout, site, focus, interactive }" @open="(...args) => emit('open', ...args)" />
      <KitText v-if="role" v-bind="rolePlace" :text="role" />
    </template>
    <template v-for="{ pod, box: cell, description, displayState, shape, label } in pods" :key="pod.name">
      <KitButton
        class="pod"
        :class="displayState"
        :data-group="pod.workload"
        v-bind="{ interactive, box: cell, label: description }"
        @open="emit('open', { kind: 'pod', name: pod.name }, cell)"
      >
        <KitPod
          v-bind="{ ...shape, ...centreOf(cell) }"
          :highlight="focus.includes(pod.name) || focus.includes(pod.workload)"
        />
      </KitButton>
      <KitText v-if="label" v-bind="label" />
    </template>
  </KitSite>
</template>
