<script setup lang="ts">
/** A command goes from the terminal to a control plane, and waits there while the leader gathers a majority. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { inkOf } from '../../../../core/drawing/tones.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitMessage from '../../kit/KitMessage.vue'
import KitText from '../../kit/KitText.vue'
import { centreOf, lengthOf, pathThrough, pointAlong } from '../../kit/layout.ts'
import { ADMINISTRATOR } from '../../kit/message-ends.ts'
import { shorten } from '../../lanes/routes.ts'
import { isMap } from '../../map/layout.ts'
import type { Command } from './command.ts'
import { isSiteLost } from '../contents.ts'
import { apiStatusOf } from '../labels.ts'
import { siteLayoutOf, vmBox, type PlatformLayout } from './layout.ts'
import { edgeOf, routeBetweenMembers } from './member-routes.ts'

const { view, layout, command } = defineProps<{ view: PlatformView; layout: PlatformLayout; command: Command }>()

const TONES = { waiting: 'vote', failed: 'bad', ok: 'good' } as const
const WALL_CLEARANCE = 36
const STOP_DISTANCE = 66
/** Of each half of the exchange. For the rest, the message stays at its receiver. */
const TRAVEL_SHARE = 0.75

const voterBox = computed(() => vmBox(layout, command.receiver.name, command.receiver.site)!)
/** Up along the outer wall, then under the control planes. */
const route = computed(() => {
  const { x } = centreOf(isMap(layout) ? voterBox.value : layout.sites[command.receiver.site])
  const y = isMap(layout) ? layout.rows.messages - 14 : voterBox.value.y + voterBox.value.height + 34
  const wallX = layout.sites[command.receiver.site].x > 0 ? layout.width - WALL_CLEARANCE : WALL_CLEARANCE
  return [
    { x: wallX, y: layout.footer.y - WALL_CLEARANCE },
    { x: wallX, y },
    { x, y },
  ]
})
const track = computed(() => {
  const start = { ...route.value[0], y: layout.footer.y }
  return `${pathThrough([start, ...route.value])}V${voterBox.value.y + voterBox.value.height - 4}`
})
/** Once the command has succeeded, each answer stays on its route. */
const exchange = computed(() => {
  const { followers, commitProgress, version, outcome } = command
  const [isAnswer, isOver] = [commitProgress > 0.5, outcome === 'ok']
  const share = isOver ? (layout.isStacked ? 0.1 : 0.5) : (2 * commitProgress - Number(isAnswer)) / TRAVEL_SHARE
  return (commitProgress > 0 ? followers : []).map(follower => {
    const [from, to] = isAnswer ? [follower, view.store!.leader] : [view.store!.leader, follower]
    const look = isAnswer ? ({ text: 'reçu', tone: 'good' } as const) : ({ text: version, tone: 'vote' } as const)
    const points = routeBetweenMembers(view, layout, from, to, isOver || !isAnswer)
    const arrow = [edgeOf(view, layout, from, points[0]), ...points, edgeOf(view, layout, to, points.at(-1)!)]
    return { arrow, point: pointAlong(points, share), props: { from, to, ...look, decisive: !isOver } }
  })
})
const messages = computed(() => {
  const { receiver, text, outcome, progress } = command
  const props = { from: ADMINISTRATOR, to: receiver.name, text, tone: TONES[outcome], icon: 'user-gear' as const }
  // It stops near the wall, where it cannot pass for the caption of the pods.
  const excess = isMap(layout)
    ? lengthOf(route.value.slice(1)) - STOP_DISTANCE * Math.max(1, command.followers.length)
    : 0
  const point = pointAlong(shorten(route.value, Math.max(0, excess)), progress)
  return [...(layout.isStacked ? [] : [{ point, props }]), ...exchange.value]
})
/** Why the command waits or fails, since the terminal has taken the place of the API's status in the strip. */
const status = computed(() => {
  const { note, hasOperatorOnTop } = siteLayoutOf(layout, command.receiver.site)
  if (!isMap(layout) || !note || hasOperatorOnTop || layout.grouping === 'node' || !view.service) return null
  if (view.controlPlane.answers) return null
  const { text, tone } = apiStatusOf(view)
  const colours = { 'on-dark': isSiteLost(view, command.receiver.site) }
  return { text, tone, ...centreOf(note), width: note.width, class: colours }
})
</script>

<template>
  <g class="command-message" pointer-events="none">
    <path
      v-if="isMap(layout)"
      :d="track"
      fill="none"
      :stroke="inkOf(TONES[command.outcome])"
      stroke-width="4"
      stroke-linejoin="round"
    />
    <template v-if="isMap(layout) && command.outcome === 'ok'">
      <KitArrow v-for="({ arrow }, i) in exchange" :key="i" :points="arrow" tone="good" />
    </template>
    <KitText v-if="status" v-bind="status" :size="36" :lines="2" />
    <g v-for="({ point, props }, i) in messages" :key="i" :transform="`translate(${point.x} ${point.y}) scale(1.2)`">
      <KitMessage v-bind="props" :r="20" />
    </g>
  </g>
</template>
