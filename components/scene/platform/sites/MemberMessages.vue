<script setup lang="ts">
/** What etcd's members send each other: votes, heartbeats and unanswered calls. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import KitFlow from '../../kit/KitFlow.vue'
import KitIcon from '../../kit/KitIcon.vue'
import KitMessage from '../../kit/KitMessage.vue'
import { pathThrough } from '../../kit/layout.ts'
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
  <g
    fill="none"
    stroke="var(--vote)"
    stroke-width="3"
    stroke-linecap="round"
    stroke-dasharray="1 9"
    pointer-events="none"
  >
    <path v-for="({ track }, i) in flows" :key="i" :d="pathThrough(track)" />
  </g>
  <KitFlow
    v-for="{ kind, from, to, flow } in flows"
    :key="`${kind} ${from} ${to}`"
    v-slot="{ hasArrived }"
    :flow="flow"
  >
    <KitMessage v-if="kind === 'heartbeat'" class="heartbeat" v-bind="{ from, to }">
      <KitIcon name="heart" :size="42" tone="vote" />
    </KitMessage>
    <VoteMessage v-else :kind="hasArrived ? 'unanswered' : 'request'" v-bind="{ from, to }" />
  </KitFlow>
  <VoteMessage v-for="(vote, i) in votes" :key="i" v-bind="vote" />
</template>
