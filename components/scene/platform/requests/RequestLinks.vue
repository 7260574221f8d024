<script setup lang="ts">
/** The links. That between A and B is wide enough to carry an arrow, and gives way to requests that meet its cut. */
import { computed } from 'vue'
import { linkName } from '../../../../core/drawing/link-name.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitLink from '../../kit/KitLink.vue'
import KitText from '../../kit/KitText.vue'
import { lengthOf, pathThrough, type Point } from '../../kit/layout.ts'
import { trim } from '../../lanes/routes.ts'
import { stableComputed } from '../../stable.ts'
import { linkBetween } from '../../topology/labels.ts'
import type { Target } from '../menu-items.ts'
import type { RequestLayout } from './layout.ts'
import { promotionOf } from './parts.ts'
import { CROSS_RADIUS, podRoute } from './routes.ts'

const { view, layout } = defineProps<{
  view: PlatformView
  layout: RequestLayout
  focus: readonly string[]
  interactive: boolean
}>()
const emit = defineEmits<{ open: [target: Target, at: Point] }>()

const NAME_OFFSET = 30

const mainLink = computed(() => linkBetween(view.links, view.sites[0].name, view.sites[1]?.name))
/** From the cross to the pod that a Service still aims at, or to its site's wall if the operator stands on the way. */
const unreached = stableComputed(() =>
  view.entryPoint!.paths.flatMap(({ entry: from, podSite: to }) => {
    if (!mainLink.value?.cut || from === to || ![from, to].every(site => layout.places[site]?.inwards)) return []
    const { middle, points } = layout.links[linkName({ from, to })]
    const end = promotionOf(view)?.site === to ? points[1] : podRoute(layout, from, to).at(-1)!
    return pathThrough(trim([middle, end], CROSS_RADIUS, 0))
  }),
)
const links = computed(() =>
  view.links.map(link => {
    const [name, isMain] = [linkName(link), link === mainLink.value]
    const place = layout.links[name]
    const points = isMain && unreached.value.length > 0 ? [place.middle] : place.points
    const label = { ...place.middle, y: place.middle.y + NAME_OFFSET, width: lengthOf(points), text: `lien ${name}` }
    return { name, link, place: { ...place, points }, label: isMain && !link.cut && label }
  }),
)
</script>

<template>
  <path v-for="d in new Set(unreached)" :key="d" :d="d" stroke="var(--link)" stroke-width="6" stroke-dasharray="6 9" />
  <template v-for="{ name, link, place, label } in links" :key="name">
    <KitLink
      v-bind="{ link, place, interactive, highlight: focus.includes(name) }"
      @open="emit('open', { kind: 'link', from: link.from, to: link.to }, place.middle)"
    />
    <g v-if="label" pointer-events="none">
      <path :d="pathThrough(place.points)" stroke="var(--link)" stroke-width="16" />
      <KitText v-bind="label" :size="layout.grid.noteSize" regular />
    </g>
  </template>
</template>
