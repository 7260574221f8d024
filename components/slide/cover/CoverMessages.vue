<script setup lang="ts">
/** What the cover's members send each other: the leader's heartbeats, and the calls and votes of an election. */
import { computed } from 'vue'
import type { EtcdView } from '../../../sim/ui/etcd.ts'
import { isLeader } from '../../scene/etcd/tally.ts'
import KitFlow from '../../scene/kit/KitFlow.vue'
import KitIcon from '../../scene/kit/KitIcon.vue'
import KitMessage from '../../scene/kit/KitMessage.vue'
import KitVote from '../../scene/kit/KitVote.vue'
import { lengthOf, pointAlong } from '../../scene/kit/layout.ts'
import { routeBetween, type CoverLayout } from './positions.ts'

const { view, at, layout } = defineProps<{ view: EtcdView; at: number; layout: CoverLayout }>()

const HEARTBEAT_PERIOD_MS = 1_800
const HEARTBEAT_TRIP_SECONDS = 1.4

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

const ballots = computed(() =>
  view.messages
    .filter(({ type, refused }) => type === 'MsgVote' || (type === 'MsgVoteResp' && !refused))
    .filter(({ from }) => running.value.some(({ name }) => name === from))
    .map(({ id, type, from, to, sentAt, arrivesAt }) => ({
      id,
      isCall: type === 'MsgVote',
      message: { from, to, ...pointAlong(routeOf(from, to), (at - sentAt) / (arrivesAt - sentAt)) },
    })),
)
</script>

<template>
  <KitFlow v-for="{ from, to, flow } in heartbeats" :key="`${from} ${to}`" :flow="flow">
    <KitMessage class="heartbeat" :from="from" :to="to"><KitIcon name="heart" :size="36" tone="vote" /></KitMessage>
  </KitFlow>
  <template v-for="{ id, isCall, message } in ballots" :key="id">
    <KitMessage v-if="isCall" v-bind="message" :text="'voix\u202F?'" tone="vote" />
    <KitVote v-else v-bind="message" />
  </template>
</template>
