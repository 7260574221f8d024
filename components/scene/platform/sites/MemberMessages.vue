<script setup lang="ts">
/** What etcd's members send each other: votes, heartbeats and unanswered calls. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitRaftFlows from '../../kit/KitRaftFlows.vue'
import { transitPoint } from '../../kit/transit.ts'
import { stableComputed } from '../../stable.ts'
import type { PlatformLayout } from './layout.ts'
import VoteMessage from '../VoteMessage.vue'
import { hasMemberFlows, memberFlowsOf, routeBetweenMembers } from './member-routes.ts'

const { view, at, layout } = defineProps<{ view: PlatformView; at: number; layout: PlatformLayout }>()

/** A vote that comes after the majority changes nothing, and would cover the crown. */
const votes = computed(() =>
  view
    .store!.voteMessages.filter(({ from, to }) => ![from, to].includes(view.store!.leader))
    .map(({ kind, from, to, ...times }) => ({
      kind,
      from,
      to,
      ...transitPoint(routeBetweenMembers(view, layout, from, to), times, at),
    })),
)
const flows = stableComputed(() => (hasMemberFlows(view, layout) ? memberFlowsOf(view, layout) : []))
</script>

<template>
  <KitRaftFlows :flows="flows" />
  <VoteMessage v-for="(vote, i) in votes" :key="i" v-bind="vote" />
</template>
