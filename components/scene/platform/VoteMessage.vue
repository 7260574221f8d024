<script setup lang="ts">
/** A request for a vote or its answer, the same for etcd and for the storage's witness. */
import type { VoteMessageView } from '../../../sim/ui/platform.ts'
import KitMessage from '../kit/KitMessage.vue'
import KitVote from '../kit/KitVote.vue'
import { CALL_TEXT } from '../kit/raft-flows.ts'

defineProps<{ kind: VoteMessageView['kind']; from: string; to: string; x?: number; y?: number }>()
</script>

<template>
  <KitVote v-if="kind === 'granted'" v-bind="{ from, to, x, y }" />
  <KitMessage
    v-else
    v-bind="{ from, to, x, y }"
    :text="kind === 'refused' ? 'non' : CALL_TEXT"
    :tone="kind === 'request' ? 'vote' : 'bad'"
    :hollow="kind !== 'request'"
  />
</template>
