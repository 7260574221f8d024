<script setup lang="ts">
/**
 * Lets a visitor who replays the talk answer the speakers' audience polls (bets): what the current run will do next, or
 * whether the control plane layout on the quorum board, such as "2/1", survives a site loss.
 */
import { computed, onUnmounted, watchEffect } from 'vue'
import { proposedLayout } from '../figure/board/board.ts'
import { layoutBetName, layoutBetOf, settleBets } from './layout-bet.ts'
import { usePreferences } from '../site/preferences.ts'
import { checkedLayout, currentBoard, revealsLayout } from '../figure/board/quiz-state.ts'
import { currentRun as run } from '../player/playback/current-run.ts'
import BetBar from '../player/BetBar.vue'
import BetChoices from '../player/BetChoices.vue'
import BetResult from './BetResult.vue'
import { useRunAnswers } from './run-answers.ts'

const emit = defineEmits<{ awaits: [question: string] }>()
const preferences = usePreferences()
const runAnswers = useRunAnswers()
/** '' when the slide has no board to bet on. */
const layout = computed(() => (currentBoard.value ? proposedLayout(currentBoard.value.board.value).join('/') : ''))
const betName = computed(() => layoutBetName(layout.value, currentBoard.value?.versus))
/** -1 until the visitor answers. */
const chosen = computed(() => preferences.value.bets[betName.value] ?? -1)
const isChecked = computed(() => layout.value !== '' && layout.value === checkedLayout.value && chosen.value >= 0)
const settledBets = computed(() => {
  const { bets } = preferences.value
  const revealed = Object.keys(bets).filter(name => revealsLayout.value?.(layoutBetOf(name).layout))
  return settleBets(isChecked.value ? [betName.value] : revealed, bets)
})

/** Names the bet that the run opens at this step or, failing that, settles. */
const runBetName = computed(() => {
  const { step, betAt } = run.value!
  return `${run.value!.run().scenario.id}/${betAt(step.value + 1) ? step.value + 1 : step.value}`
})

/** '' unless a bet awaits its answer. `ReplayAnnouncer` says it, so that it follows the speech. */
const openQuestion = computed(() => {
  if (!run.value?.live.value) return layout.value !== '' && chosen.value < 0 ? layoutBetOf(betName.value).question : ''
  const { step } = run.value
  const isOpen = run.value.isPausedAtCue(step.value) && runAnswers.value[runBetName.value] === undefined
  return isOpen ? (run.value.betAt(step.value + 1)?.bet.question ?? '') : ''
})
watchEffect(() => emit('awaits', openQuestion.value))
onUnmounted(() => emit('awaits', ''))

/** Gives the result at once, and marks as lost on the board a site that breaks quorum, or else A. */
function check(): void {
  const { board, move } = currentBoard.value!
  const [site = 'A'] = layoutBetOf(betName.value).fatalSites
  if (board.value.lostSites.length === 0) move({ type: 'toggle-site', site })
  checkedLayout.value = layout.value
}
</script>

<template>
  <div class="replay-card" :class="{ awaits: openQuestion }">
    <BetBar
      v-if="run?.live.value && run.playback.value"
      :controller="run"
      :cue="run.step.value"
      :arrived="run.isPausedAtCue(run.step.value)"
      :chosen="runAnswers[runBetName] ?? -1"
      @choose="runAnswers[runBetName] = $event"
    >
      <template #default>Pari noté. La réponse est à l’étape suivante.</template>
      <template #result="{ result }"
        ><div role="status"><BetResult v-bind="result" /></div
      ></template>
    </BetBar>
    <template v-else-if="layout && !isChecked">
      <BetChoices
        :question="layoutBetOf(betName).question"
        :answers="layoutBetOf(betName).answers"
        :chosen="chosen"
        @choose="preferences.bets[betName] = $event"
      >
        Pari noté. La réponse vient plus loin.
      </BetChoices>
      <button v-if="chosen >= 0" type="button" class="replay-button" @click="check">Vérifier tout de suite</button>
    </template>
    <div v-else-if="settledBets.length > 0" role="status">
      <BetResult v-for="{ explanation, ...bet } in settledBets" :key="bet.question" v-bind="bet">
        {{ explanation }}
      </BetResult>
    </div>
  </div>
</template>

<style scoped>
.replay-card:empty {
  display: none;
}
.replay-card :deep(.bet) {
  font-size: inherit;
}
.replay-card :deep(.question) {
  width: 100%;
  font-weight: 700;
}
.replay-card :deep(.bet button) {
  min-width: 44px;
  min-height: 44px;
  font-size: inherit;
}
.awaits {
  border: 2px solid var(--ink);
  background: var(--mark);
}
.awaits :deep(.bet button) {
  flex: auto;
  font-weight: 700;
}
/* Beside a large slide, a small card goes unnoticed. */
@media (--large) {
  .replay-card {
    font-size: clamp(17px, 1.35vw, 26px);
  }
  .awaits {
    padding: 14px 14px 16px;
    font-size: clamp(20px, 1.7vw, 32px);
    line-height: 1.2;
  }
  .awaits :deep(.bet) {
    gap: 10px;
  }
  .awaits :deep(.bet button) {
    flex-basis: 180px;
    min-height: 52px;
  }
}
p + p {
  margin-top: 8px;
}
</style>
