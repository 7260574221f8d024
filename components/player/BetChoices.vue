<script setup lang="ts">
/** A question that the audience bets on, and its answers. `chosen` is an index, or -1. The slot confirms a choice. */
import OutlinedButton from '../scene/panels/OutlinedButton.vue'

defineProps<{ question: string; answers: readonly string[]; chosen: number }>()
const emit = defineEmits<{ choose: [answer: number] }>()
</script>

<template>
  <div class="bet" role="radiogroup" :aria-label="question">
    <span class="question">Pariez ! {{ question }}</span>
    <OutlinedButton
      v-for="(answer, i) in answers"
      :key="answer"
      role="radio"
      :aria-checked="i === chosen"
      @click="emit('choose', i)"
    >
      {{ answer }}
    </OutlinedButton>
    <span v-if="$slots.default" role="status" :class="{ 'sr-only': chosen < 0 }"><slot v-if="chosen >= 0" /></span>
  </div>
</template>

<style scoped>
.bet {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
  font-size: 18px;
}
button {
  min-width: 34px;
  min-height: 34px;
  padding: 0 10px;
  font-size: 17px;
}
.bet [aria-checked='true'] {
  background: var(--ink);
  color: var(--surface);
}
</style>
