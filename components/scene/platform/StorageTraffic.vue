<script setup lang="ts">
/** On the link between the storage's two sides: the writes that one copies to the other, or their unanswered calls. */
import type { PlatformView } from '../../../sim/ui/platform.ts'
import KitFlow from '../kit/KitFlow.vue'
import KitMessage from '../kit/KitMessage.vue'
import { lengthOf, pointAlong, type SceneLayout } from '../kit/layout.ts'
import { stableComputed } from '../stable.ts'
import IconMessage from './IconMessage.vue'
import { linkBetween } from './links.ts'
import { storageSidesOf } from './storage-sides.ts'

const { view, layout } = defineProps<{ view: PlatformView; layout: SceneLayout }>()

const WRITE_TIMING = { periodMs: 1_100, speed: 160 }
const CALL_TIMING = { periodMs: 1_800, speed: 120, lingerMs: 900 }
/** From the centre of the cut's cross. */
const CUT_CLEARANCE = 44

const flows = stableComputed(() =>
  storageSidesOf(view).flatMap(({ name: from, peer: to, isAlone, state }) => {
    const isWriting = state === 'writes' && view.vms.some(vm => vm.site === from && vm.status === 'running')
    if (!to || !(isAlone || isWriting)) return []
    const { points } = linkBetween(layout, from, to)!
    const isCut = view.links.some(link => link.cut && [from, to].every(end => end === link.from || end === link.to))
    const route = isCut
      ? [points[0], pointAlong(points, Math.max(0.1, 0.5 - CUT_CLEARANCE / lengthOf(points)))]
      : points
    return [{ from, to, isAlone, flow: { route, ...(isAlone ? CALL_TIMING : WRITE_TIMING) } }]
  }),
)
</script>

<template>
  <KitFlow
    v-for="{ from, to, isAlone, flow } in flows"
    :key="`${from} ${isAlone}`"
    v-slot="{ hasArrived }"
    :flow="flow"
  >
    <IconMessage v-if="isAlone" v-bind="{ from, to }" icon="question" :y="-8" :tone="hasArrived ? 'bad' : 'ink'" />
    <KitMessage v-else v-bind="{ from, to }" icon="hard-drive" :r="22" tone="good" />
  </KitFlow>
</template>
