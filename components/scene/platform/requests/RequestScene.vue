<script setup lang="ts">
/** Draws the way of the customers' requests, from a load balancer to a pod and its database, and where they fail. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { linkName } from '../../../../core/drawing/link-name.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitChip from '../../kit/KitChip.vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitLink from '../../kit/KitLink.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, type Box } from '../../kit/layout.ts'
import type { SceneProps } from '../../kit/props.ts'
import { createMenuOpener } from '../../pressable.ts'
import SceneSvg from '../../SceneSvg.vue'
import { stableComputed, stableFields } from '../../stable.ts'
import { fractionText } from '../labels.ts'
import type { Target } from '../menu-items.ts'
import { arrowOf, hopsOf } from './hops.ts'
import { requestLayoutOf } from './layout.ts'
import RequestFooter from './RequestFooter.vue'
import RequestSite from './RequestSite.vue'

const props = defineProps<SceneProps & { view: PlatformView }>()
const emit = defineEmits<{ open: [target: Target, x: number, y: number] }>()

const view = stableFields(() => props.view)
const layout = stableComputed(() => requestLayoutOf(view, props.portrait || props.narrow, props.showsControlPlane))
const hops = stableComputed(() => hopsOf(view))
const focus = stableComputed(() => props.focus ?? [])
const shared = computed(() => ({
  view,
  layout: layout.value,
  focus: focus.value,
  interactive: props.interactive,
  showsControlPlane: props.showsControlPlane,
}))

/** The requests that fail between two sites. When all do, the faces already say so. */
const failuresText = computed(() => {
  const crossing = hops.value.filter(({ from, to }) => from !== null && from.site !== to.site)
  const share = crossing.reduce((sum, hop) => sum + hop.failedShare, 0)
  return share > 0 && share < 0.999 ? fractionText(share, 'requête') : ''
})

const openMenuAt = createMenuOpener<Target>(emit, layout)
const openMenu = (target: Target, box: Box) => openMenuAt(target, centreOf(box))
</script>

<template>
  <SceneSvg :layout="layout" :portrait="portrait" label="Le chemin des requêtes, des clients à la base">
    <RequestSite v-for="({ name }, index) in view.sites" :key="name" v-bind="shared" :index="index" @open="openMenu" />
    <KitLink
      v-for="link in view.links"
      :key="linkName(link)"
      v-bind="{ link, interactive }"
      :place="layout.links[linkName(link)]"
      :highlight="focus.includes(linkName(link))"
      @open="openMenu({ kind: 'link', from: link.from, to: link.to }, layout.links[linkName(link)].hit)"
    />
    <g pointer-events="none">
      <KitIcon name="users-three" v-bind="layout.customers" :size="layout.isUpright ? 46 : 76" />
      <template v-for="(hop, i) in hops" :key="i">
        <KitArrow class="hop" :points="arrowOf(hop, view, layout)" :tone="hop.tone" />
      </template>
      <KitChip
        v-if="(view.managedDatabase?.primaries.length ?? 0) > 1"
        :text="view.managedDatabase!.isSynchronous ? 'un seul confirme' : 'deux primaires'"
        v-bind="layout.note"
        :size="layout.isUpright ? 20 : 32"
        :tone="view.managedDatabase!.isSynchronous ? 'good' : 'bad'"
        round
      />
      <KitText
        v-else-if="failuresText"
        :text="failuresText"
        v-bind="layout.note"
        :size="layout.isUpright ? 21 : 36"
        tone="bad"
      />
    </g>
    <RequestFooter v-bind="shared" @open="openMenu" />
  </SceneSvg>
</template>
