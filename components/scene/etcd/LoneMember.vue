<script setup lang="ts">
/** The second site with its only etcd member, which calls out while it stands for election. */
import { computed } from 'vue'
import type { EtcdView, MemberView } from '../../../sim/ui/etcd.ts'
import KitRaftFlows from '../kit/KitRaftFlows.vue'
import KitSite from '../kit/KitSite.vue'
import KitText from '../kit/KitText.vue'
import KitVoter from '../kit/KitVoter.vue'
import { centreOf, interiorOf, type Box } from '../kit/layout.ts'
import { CALL_TEXT } from '../kit/raft-flows.ts'
import { pillSizeOf } from './flights.ts'
import { flowOf, steadyMessagesOf } from './steady-flows.ts'
import SteadyTimer from './SteadyTimer.vue'

const { view, member, box, radius, lines, callEndX } = defineProps<{
  view: EtcdView
  member: MemberView
  box: Box
  radius: number
  lines: number
  /** How far left its calls can be seen. */
  callEndX: number
}>()

const LINE_HEIGHT = 34
/** Slow enough for the shortest route, so that calls leave in step wherever they end. */
const CALL_SPEED = 100
const GAP = 22

const place = computed(() => {
  const { x, y } = centreOf(interiorOf(box))
  return { x, voterY: y - (GAP + lines * LINE_HEIGHT) / 2, textY: y + radius + GAP / 2 }
})
const call = computed(() => {
  const message = steadyMessagesOf(view).find(({ from, type }) => from === member.name && type === 'MsgVote')
  const small = lines > 1
  const halfWidth = small ? 18 : pillSizeOf(CALL_TEXT).width / 2
  const { x, y } = centreOf(interiorOf(box))
  const route = [
    { x: x - radius - halfWidth - 12, y: place.value.voterY },
    { x: box.x + halfWidth, y },
    { x: callEndX + halfWidth, y },
  ]
  return message && { message, small, flow: flowOf(message, route, small ? CALL_SPEED / 2 : CALL_SPEED) }
})
</script>

<template>
  <KitSite class="lone-member" :name="member.site" :index="1" :box="box">
    <KitVoter
      :name="member.name"
      :x="place.x"
      :y="place.voterY"
      :r="radius"
      :leader="member.role === 'leader'"
      :lost="member.status === 'down'"
    >
      <SteadyTimer v-if="call" :r="radius + 8" follows="MsgVote" />
    </KitVoter>
    <KitRaftFlows v-if="call" :flows="[call]" />
    <KitText
      v-if="member.role.endsWith('candidate')"
      text="«&nbsp;Quelqu’un m’entend&#x202F;?&nbsp;»"
      :x="place.x"
      :y="place.textY"
      :size="30"
      :width="interiorOf(box).width"
      :lines="lines"
    />
  </KitSite>
</template>
