<script setup lang="ts">
/** On the link between the storage's two sides: the writes that one copies to the other, or their unanswered calls. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitFlow from '../../kit/KitFlow.vue'
import KitMessage from '../../kit/KitMessage.vue'
import { centreOf, lengthOf, pathThrough, pointAlong, type Point, type SceneLayout } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import { stableComputed } from '../../stable.ts'
import { isBlocked } from '../../topology/labels.ts'
import IconMessage from '../IconMessage.vue'
import { linkBetween } from '../links.ts'
import { storageSidesOf } from '../storage-sides.ts'

const { view, layout } = defineProps<{ view: PlatformView; layout: SceneLayout }>()

const WRITE_TIMING = { periodMs: 1_400, speed: 200 }
const CALL_TIMING = { periodMs: 2_200, speed: 220, lingerMs: 900 }
/** From the centre of the cut's cross, or from the wall of a side that does not answer. */
const CUT_CLEARANCE = 44
/** From the centre of a disk. */
const DISK_CLEARANCE = { message: 72, line: 62 }

/** On the map, the link goes on from a site's wall to its disk. */
function leadOf(site: string, wall: Point, clearance = DISK_CLEARANCE.message): Point[] {
  const { x } = centreOf(layout.sites[site])
  return isMap(layout) ? [{ ...wall, x: x + Math.sign(wall.x - x) * clearance }] : []
}

const leads = stableComputed(() =>
  storageSidesOf(view).flatMap(({ name, peer }) => {
    const wall = peer && linkBetween(layout, name, peer)?.points[0]
    return wall ? pathThrough([wall, ...leadOf(name, wall, DISK_CLEARANCE.line)]) : []
  }),
)
const flows = stableComputed(() =>
  storageSidesOf(view).flatMap(({ name: from, peer: to, isAlone, state }) => {
    const isWriting = state === 'writes' && view.vms.some(vm => vm.site === from && vm.status === 'running')
    if (!to || !(isAlone || isWriting)) return []
    const { points } = linkBetween(layout, from, to)!
    const isCut = isBlocked(view.links, from, to)
    // Across a cut, only a side that cannot write is still waiting for an answer.
    if (isCut && state === 'writes') return []
    const [start, end] = [leadOf(from, points[0]), leadOf(to, points.at(-1)!)]
    const stop = pointAlong(points, Math.max(0.1, (isCut ? 0.5 : 1) - CUT_CLEARANCE / lengthOf(points)))
    const route = isAlone ? [...start, points[0], stop] : [...start, ...points, ...end]
    return [{ from, to, isAlone, flow: { route, ...(isAlone ? CALL_TIMING : WRITE_TIMING) } }]
  }),
)
</script>

<template>
  <path :d="leads.join('')" stroke="var(--link)" stroke-width="8" />
  <KitFlow
    v-for="{ from, to, isAlone, flow } in flows"
    :key="`${from} ${isAlone}`"
    v-slot="{ hasArrived }"
    :flow="flow"
  >
    <IconMessage v-if="isAlone" v-bind="{ from, to }" icon="question" :tone="hasArrived ? 'bad' : 'ink'" />
    <KitMessage v-else v-bind="{ from, to }" icon="hard-drive" :r="22" tone="good" />
  </KitFlow>
</template>
