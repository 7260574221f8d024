<script setup lang="ts">
/**
 * A Raft or client message in flight, with a pointer target larger than itself. It is hollow if it carries
 * a refusal or is lost.
 */
import { computed } from 'vue'
import KitButton from '../kit/KitButton.vue'
import KitMessage from '../kit/KitMessage.vue'
import KitVote from '../kit/KitVote.vue'
import { boxAround } from '../kit/layout.ts'
import { isGrantedVote } from './arrival.ts'
import type { PlacedMessage } from './flights.ts'
import { describeMessage, messageCategory } from './labels.ts'
import type { Target } from './target.ts'

const { placed } = defineProps<{ placed: PlacedMessage; interactive?: boolean }>()
const emit = defineEmits<{ open: [target: Target] }>()

const HIT_AREA_SIZE = 64

const message = computed(() => placed.message)
const place = computed(() => ({ ...placed.point, from: message.value.from, to: message.value.to }))
</script>

<template>
  <KitVote v-if="placed.text && isGrantedVote(message) && !message.doomed" v-bind="place" />
  <KitMessage
    v-else
    v-bind="place"
    :class="messageCategory(message)"
    :text="placed.text"
    :tone="placed.tone"
    :hollow="placed.tone === 'bad'"
    :decisive="message.significance === 'decisive' && !message.doomed"
  />
  <KitButton
    v-if="interactive"
    class="message-grip"
    :box="boxAround(placed.point, Math.max(HIT_AREA_SIZE, placed.width), HIT_AREA_SIZE)"
    :label="describeMessage(message)"
    interactive
    @open="emit('open', { kind: 'message', id: message.id, from: message.from, to: message.to })"
  />
</template>
