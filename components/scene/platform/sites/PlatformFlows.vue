<script setup lang="ts">
/** Draws what the machines of the platform scene send each other: database calls and copies of VM disks. */
import { computed } from 'vue'
import { TRANSFER_ANIMATION, type PlatformView } from '../../../../sim/ui/platform.ts'
import { pointAlong, type Point } from '../../kit/layout.ts'
import { isBlocked } from '../../topology/labels.ts'
import { serviceCallOf } from './service-call.ts'
import { podBox, siteLayoutOf, type PlatformLayout } from './layout.ts'
import { isOperatorCalling } from './operator-call.ts'
import { isBypass, linkBetween } from '../links.ts'
import { fitsCaption } from './shapes.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitChip from '../../kit/KitChip.vue'
import KitMessage from '../../kit/KitMessage.vue'

const { view, at, layout, showsArrows } = defineProps<{
  view: PlatformView
  /** Simulated time, µs. */
  at: number
  layout: PlatformLayout
  /** The sites are side by side and their pods in one row, which leaves a clear path to each. */
  showsArrows: boolean
}>()

const databaseCall = computed(() => {
  const call = showsArrows && serviceCallOf(view, layout)
  if (!call) return null
  const { from, to, isBroken } = call
  // Within one site, the arrow rises to the place of the site's note.
  const own = siteLayoutOf(layout, to.site)
  const hasNote = own.note && (view.links.some(link => link.cut) || isOperatorCalling(view, own))
  if (from.site === to.site && hasNote) return null
  const margin = 56 * Math.sign(to.x - from.x)
  const above = ({ x }: Point, height: number) => ({ x, y: to.y - height })
  const hasCaption = fitsCaption(podBox(layout, from.name)!, view.service!.workload)
  const overPods = [above(from, hasCaption ? 64 : 26), above(from, 100), above(to, 100), above(to, 66)]
  const look = { ...call, tone: isBroken ? 'bad' : 'ink' } as const
  // On so short an arrow, the label goes above it.
  if (from.site === to.site) return { ...look, points: overPods, label: above(pointAlong(overPods, 0.5), 126) }
  const start = { ...from, x: from.x + margin }
  const end = { ...to, x: to.x - margin }
  if (!isBypass(layout, from.site, to.site))
    return { ...look, points: [start, end], label: pointAlong([start, end], 0.5) }
  // The link goes round the third site. If it is cut, its own dots and cross stand for that part of the arrow.
  const { points, middle } = linkBetween(layout, from.site, to.site)!
  const foot = { x: from.x + 0.6 * margin, y: from.y + 30 }
  const way = isBlocked(view.links, from.site, to.site) ? points.slice(-1) : [foot, ...points]
  return { ...look, points: [...way, end], label: { ...middle, x: middle.x - 1.4 * margin } }
})

const copiesInTransit = computed(() =>
  layout.siteLayouts.flatMap(({ site, storage }) =>
    storage.flatMap(item => {
      if (item.kind !== 'copies') return []
      const vm = view.vms.find(({ name }) => name === item.vm)!
      const { takenAt } = vm.copies.find(({ kind }) => kind === item.copy)!
      const link = linkBetween(layout, vm.site, site)
      const progress = (at - takenAt) / TRANSFER_ANIMATION.virtualDuration
      // A copy taken at time 0 existed before the run, so it does not travel.
      if (vm.status !== 'running' || !link || takenAt === 0 || progress >= 1) return []
      return [{ from: vm.name, to: site, ...pointAlong(link.points, progress) }]
    }),
  ),
)
</script>

<template>
  <g pointer-events="none">
    <g v-if="databaseCall" v-bind="databaseCall.attributes">
      <KitArrow :points="databaseCall.points" :tone="databaseCall.tone" :dashed="databaseCall.isBroken" />
      <KitChip text="Service" :size="24" v-bind="databaseCall.label" :tone="databaseCall.tone" round />
    </g>
    <KitMessage v-for="(copy, i) in copiesInTransit" :key="i" class="disk-copy" v-bind="copy" icon="hard-drive" />
  </g>
</template>
