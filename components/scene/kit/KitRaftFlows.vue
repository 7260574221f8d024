<script setup lang="ts">
/** Heartbeats and calls for votes, on dotted paths. One that ends at a cut or at a stopped member turns red. */
import { linkName } from '../../../core/drawing/link-name.ts'
import KitFlow from './KitFlow.vue'
import KitIcon from './KitIcon.vue'
import KitMessage from './KitMessage.vue'
import { pathThrough } from './layout.ts'
import { CALL_TEXT, HEART_SIZE, type RaftFlow } from './raft-flows.ts'

defineProps<{ flows: readonly RaftFlow[] }>()
</script>

<template>
  <g fill="none" stroke-width="3" stroke-linecap="round" stroke-dasharray="1 9" pointer-events="none">
    <template v-for="({ trail, message }, i) in flows" :key="i"
      ><path
        v-if="trail"
        :d="pathThrough(trail)"
        :stroke="message.fate === 'unanswered' ? 'var(--link)' : 'var(--vote)'"
    /></template>
  </g>
  <KitFlow
    v-for="{ message, flow, small } in flows"
    :key="`${message.type} ${linkName(message)} ${message.fate}`"
    v-slot="{ hasArrived }"
    :flow="flow"
  >
    <KitMessage v-if="message.type === 'MsgHeartbeat'" class="heartbeat" :from="message.from" :to="message.to">
      <KitIcon
        name="heart"
        :size="small ? 0.7 * HEART_SIZE : HEART_SIZE"
        :tone="hasArrived && message.fate === 'blocked' ? 'bad' : 'vote'"
      />
    </KitMessage>
    <KitMessage
      v-else
      class="call"
      :from="message.from"
      :to="message.to"
      :text="small ? '' : CALL_TEXT"
      icon="question"
      :r="16"
      :tone="hasArrived ? 'bad' : 'vote'"
      :hollow="hasArrived"
    />
  </KitFlow>
</template>
