<script setup lang="ts">
/** A settled bet, with its question and the answer given, since it may have been placed long before. */
defineProps<{
  question: string
  /** Undefined if no bet was placed. */
  answer?: string
  rightAnswer: string
}>()
</script>

<template>
  <p>
    <span class="asked">«&nbsp;{{ question }}&nbsp;»</span>
    <template v-if="answer">
      <span>{{ `Vous avez répondu «\u00A0${answer}\u00A0»\u00A0: ` }}</span>
      <b>{{ answer === rightAnswer ? 'pari gagné' : 'pari perdu' }}.</b>
    </template>
    <span>{{ answer === rightAnswer ? '' : ` La réponse est «\u00A0${rightAnswer}\u00A0».` }}</span>{{ ' ' }}<slot />
  </p>
</template>

<style scoped>
.asked {
  display: block;
  font-weight: 700;
}
</style>
