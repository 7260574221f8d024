<script setup lang="ts">
/** The result for customers: whether they can buy, and what is lost or how long they have waited. */
import { computed } from 'vue'
import type { FleetView } from '../../../sim/ui/fleet.ts'
import KitClock from '../kit/KitClock.vue'
import KitText from '../kit/KitText.vue'
import { pathThrough } from '../kit/layout.ts'
import { isMap } from '../map/layout.ts'
import MapResult from '../map/MapResult.vue'
import { stableComputed } from '../stable.ts'
import { lossText, stoppedSuccessor } from './labels.ts'
import type { FleetLayout } from './places.ts'
import { runningOn } from './running.ts'
import { routeOfUsers } from './traffic.ts'
import { lossOf } from './verdict.ts'

const { view, layout } = defineProps<{
  view: FleetView
  layout: FleetLayout
  /** For a person to promote a replica, µs; 0 hides the clock. */
  waited: number
}>()

const result = stableComputed(() => {
  const { users, data } = view
  if (data.primaries.length > 1) return { headline: `${data.primaries.length} primaires`, tone: 'bad' } as const
  const failing = users.filter(group => !group.canWrite)
  if (failing.length === 0) return { headline: users.length > 0 ? 'on vend' : '', tone: 'good' } as const
  const reason = failing.some(({ to }) => runningOn(view, to).answersUsers) ? 'lecture seule' : 'sans réponse'
  if (failing.length === users.length) return { headline: 'vente arrêtée', tone: 'bad', detail: reason } as const
  return { headline: 'on vend en partie', detail: `${failing[0].to} : ${reason}`, detailTone: 'bad' } as const
})
const loss = computed(() => {
  const { primaries, lostWrites } = view.data
  if (primaries.length > 1) return isMap(layout) ? 'Split brain' : lossText(view)
  if (stoppedSuccessor(view)) return lossText(view)
  const lastDiscarded = view.sites.map(({ holder }) => (holder?.role === 'copy' && holder.discarded) || 0)
  // A site's pile counts the last failure only, so a larger figure says that it is a total.
  if (lastDiscarded.some(count => count > 0 && count < lostWrites)) return `${lostWrites} perdus en tout`
  return lossOf(view).text
})
const wires = stableComputed(() =>
  view.users.map(users => {
    const { x, y, size } = layout.places[users.to].front
    const route = routeOfUsers(layout, users)
    // Customers enter a stacked site through its wall. Under sites that are side by side, the wire rises from them.
    const start = layout.portrait ? { x: layout.sites[users.to].x } : { y: layout.users[users.name].y }
    const entry = isMap(layout) ? [] : [{ ...route[0], ...start }]
    return pathThrough([...entry, ...route, { x, y: y + size / 2 }])
  }),
)
</script>

<template>
  <path :d="wires.join('')" fill="none" stroke="var(--link)" stroke-width="4" stroke-linejoin="round" />
  <MapResult v-if="isMap(layout)" v-bind="result" :layout="layout" :detail="loss || waited ? '' : result.detail" />
  <KitText v-if="loss" class="loss" :text="loss" v-bind="layout.loss" tone="bad" />
  <KitClock v-else-if="waited > 0" :x="layout.loss.x - 100" :y="layout.loss.y" :elapsed="waited" />
</template>
