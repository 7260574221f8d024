<script setup lang="ts">
/** What the cover's members send each other: the leader's heartbeats, and the calls and votes of an election. */
import { computed } from 'vue'
import type { EtcdView } from '../../../sim/ui/etcd.ts'
import { isCandidate, isLeader } from '../../scene/etcd/roles.ts'
import KitFlow from '../../scene/kit/KitFlow.vue'
import KitIcon from '../../scene/kit/KitIcon.vue'
import KitMessage from '../../scene/kit/KitMessage.vue'
import KitVote from '../../scene/kit/KitVote.vue'
import { lengthOf, pointAlong } from '../../scene/kit/layout.ts'
import { routeBetween, type CoverLayout } from './positions.ts'

const { view, at, layout } = defineProps<{ view: EtcdView; at: number; layout: CoverLayout }>()

const HEARTBEAT_PERIOD_MS = 1_800
const HEARTBEAT_TRIP_SECONDS = 1.4
const CALL_RHYTHM = { periodMs: 3_000, lingerMs: 800 }
const CALL_TEXT = 'voix\u202F?'

const routeOf = (from: string, to: string) => routeBetween(layout, layout.members[from], layout.members[to])
const running = computed(() => view.members.filter(({ status }) => status === 'up'))

const heartbeats = computed(() =>
  running.value.flatMap(({ name: to, leader }) => {
    const from = running.value.find(member => member.name === leader && isLeader(member))?.name
    if (!from || from === to) return []
    const route = routeOf(from, to)
    return { from, to, flow: { route, periodMs: HEARTBEAT_PERIOD_MS, speed: lengthOf(route) / HEARTBEAT_TRIP_SECONDS } }
  }),
)

/** A lone candidate calls both others. One call is drawn, since two would cover each other. */
const unansweredCall = computed(() => {
  const [caller, ...others] = running.value
  if (!caller || others.length > 0 || !isCandidate(caller)) return null
  const [from, to] = [caller.name, view.members.find(member => member !== caller)!.name]
  return { ends: { from, to }, flow: { route: routeOf(from, to), ...CALL_RHYTHM } }
})

const ballots = computed(() =>
  view.messages
    .filter(({ type, refused }) => type === 'MsgVote' || (type === 'MsgVoteResp' && !refused))
    .filter(({ from, to }) => [from, to].every(end => running.value.some(({ name }) => name === end)))
    .map(({ id, type, from, to, sentAt, arrivesAt }) => ({
      id,
      isCall: type === 'MsgVote',
      ends: { from, to },
      ...pointAlong(routeOf(from, to), (at - sentAt) / (arrivesAt - sentAt)),
    })),
)
</script>

<template>
  <KitFlow v-for="{ from, to, flow } in heartbeats" :key="`${from} ${to}`" :flow="flow">
    <KitMessage class="heartbeat" :from="from" :to="to"><KitIcon name="heart" :size="36" tone="vote" /></KitMessage>
  </KitFlow>
  <KitFlow v-if="unansweredCall" v-slot="{ hasArrived }" :flow="unansweredCall.flow">
    <KitMessage
      v-bind="unansweredCall.ends"
      :text="CALL_TEXT"
      :tone="hasArrived ? 'bad' : 'vote'"
      :hollow="hasArrived"
    />
  </KitFlow>
  <g v-for="{ id, isCall, ends, x, y } in ballots" :key="id" :transform="`translate(${x} ${y})`">
    <KitMessage v-if="isCall" v-bind="ends" :text="CALL_TEXT" tone="vote" />
    <g v-else transform="scale(0.75)"><KitVote v-bind="ends" /></g>
  </g>
</template>
