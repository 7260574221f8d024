<script setup lang="ts">
/** Draws what the machines of the platform scene send each other: database calls and copies of VM disks. */
import { computed } from 'vue'
import { TRANSFER_ANIMATION, type PlatformView } from '../../../sim/ui/platform.ts'
import { centreOf, pointAlong, type Box } from '../kit/layout.ts'
import { drawnPrimaryOf, serviceCallOf } from './contents.ts'
import { podBox, type PlatformLayout } from './layout.ts'
import { linkBetween } from './links.ts'
import KitArrow from '../kit/KitArrow.vue'
import KitChip from '../kit/KitChip.vue'
import KitMessage from '../kit/KitMessage.vue'

const { view, at, layout, showsArrows } = defineProps<{
  view: PlatformView
  /** Simulated time, µs. */
  at: number
  layout: PlatformLayout
  /** The sites are side by side and their pods in one row, which leaves a clear path to each. */
  showsArrows: boolean
}>()

const primary = computed(() => drawnPrimaryOf(view))

/** Whether there is an empty cell, and no pod, between two pods of a row. */
function isClearBetween(left: Box, right: Box): boolean {
  const pods = layout.siteLayouts.flatMap(siteLayout => siteLayout.pods)
  const isBetween = ({ x, y }: Box) => y === left.y && x > left.x && x < right.x
  return left.y === right.y && right.x - left.x > 1.5 * left.width && !pods.some(({ box }) => isBetween(box))
}

/** From the nearest caller on another site to the database's primary, or else from one on its own. */
const databaseCall = computed(() => {
  const target = showsArrows ? podBox(layout, primary.value) : undefined
  if (!target) return null
  const primarySite = layout.siteLayouts.find(({ pods }) => pods.some(({ name }) => name === primary.value))!.site
  const callers = layout.siteLayouts
    .flatMap(({ site, pods }) => pods.map(pod => ({ ...pod, site, isLocal: site === primarySite })))
    .filter(pod => view.service?.endpoints.some(({ name }) => name === pod.name))
    .sort((a, b) => Math.abs(a.box.x - target.x) - Math.abs(b.box.x - target.x))
  const caller =
    callers.find(({ isLocal }) => !isLocal) ?? callers.find(({ box }) => isClearBetween(box, target)) ?? callers.at(-1)
  if (!caller) return null
  const [from, to] = [centreOf(caller.box), centreOf(target)]
  const margin = 56 * Math.sign(to.x - from.x)
  // Within a site, the arrow passes over the row of pods unless an empty cell leaves it a straight path.
  const top = to.y - 60
  const isStraight = !caller.isLocal || isClearBetween(caller.box, target)
  const points = isStraight
    ? [
        { x: from.x + margin, y: from.y },
        { x: to.x - margin, y: to.y },
      ]
    : [
        { x: from.x, y: top - 4 },
        { x: from.x, y: top - 22 },
        { x: to.x, y: top - 22 },
        { x: to.x, y: top - 2 },
      ]
  // A short arrow has its label under it, so that its head shows.
  const middle = pointAlong(points, 0.5)
  const labelPoint = caller.isLocal && isStraight ? { ...middle, y: middle.y + 34 } : middle
  return { points, labelPoint, ...serviceCallOf(view, caller.site, primarySite) }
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
      <KitArrow
        :points="databaseCall.points"
        :tone="databaseCall.isBroken ? 'bad' : 'ink'"
        :dashed="databaseCall.isBroken"
      />
      <KitChip
        text="Service"
        :size="24"
        v-bind="databaseCall.labelPoint"
        :tone="databaseCall.isBroken ? 'bad' : 'ink'"
        round
      />
    </g>
    <KitMessage v-for="(copy, i) in copiesInTransit" :key="i" class="disk-copy" v-bind="copy" icon="hard-drive" />
  </g>
</template>
