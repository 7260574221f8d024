<script setup lang="ts">
/** The votes of etcd and of the storage's witness, on their way. */
import { computed } from 'vue'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { transitPoint } from '../../kit/transit.ts'
import VoteMessage from '../VoteMessage.vue'
import { witnessMessageOf } from '../witness-vote.ts'
import type { RequestLayout } from './layout.ts'
import { voteRoute } from './voters.ts'

const { view, at, layout } = defineProps<{ view: PlatformView; at: number; layout: RequestLayout }>()

/** The voters are small here. */
const SCALE = 0.84

const votes = computed(() => {
  const routeOf = (from: string, to: string) => voteRoute(view, layout, from, to)
  const ofMembers = (view.store?.voteMessages ?? []).map(vote => ({
    ...vote,
    ...transitPoint(routeOf(vote.from, vote.to), vote, at),
  }))
  const ofWitness = witnessMessageOf(view, at, routeOf)
  return ofWitness ? [...ofMembers, ofWitness] : ofMembers
})
</script>

<template>
  <g v-for="({ kind, from, to, x, y }, i) in votes" :key="i" :transform="`translate(${x} ${y}) scale(${SCALE})`">
    <VoteMessage v-bind="{ kind, from, to }" />
  </g>
</template>
