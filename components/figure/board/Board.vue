<script setup lang="ts">
/**
 * Interactive quorum board. The user places control planes on sites, fails any of them or a whole site, and sees
 * whether a majority remains.
 */
import { computed } from 'vue'
import { proposedLayout } from './board.ts'
import { exposeToPlayer, isPortrait } from '../../../composables/replay-state.ts'
import { checkedLayout, currentBoard } from './quiz-state.ts'
import { useBoard } from './useBoard.ts'
import BoardPanel from './BoardPanel.vue'
import BoardSites from './BoardSites.vue'

const { name, placings, bet, versus } = defineProps<{
  /** Boards with the same name share their edits across slides and windows. */
  name: string
  /** One placement per click. "2/1 −A" means two control planes on A and one on B, with A lost. */
  placings: readonly string[]
  /** Hides the quorum size so the audience can guess. */
  bet?: boolean
  /** With `bet`, a layout such as "2/1": online visitors bet on whether the placement does better than it. */
  versus?: string
  alt: string
}>()

const state = useBoard(name, placings)
const { board, isOverridden, live, move, reset } = state
// Lets the self-guided player ask an online visitor for their guess about this board.
exposeToPlayer(currentBoard, () => (bet && live.value ? { ...state, versus } : null))
const hidesAnswer = computed(() => bet && checkedLayout.value !== proposedLayout(board.value).join('/'))
</script>

<template>
  <div class="board" role="group" :aria-label="alt">
    <BoardSites
      :board="board"
      :live="live"
      :portrait="isPortrait"
      :assumed-ratio="0.4"
      :hides-quorum="hidesAnswer"
      @move="move"
    />
    <BoardPanel
      :board="board"
      :changed="isOverridden"
      :live="live"
      :bet="hidesAnswer"
      :versus="versus"
      @move="move"
      @reset="reset"
    />
  </div>
</template>

<style scoped>
.board {
  display: flex;
  flex-direction: column;
  gap: 6px;
  margin-block: -12px;
  width: 100%;
  flex: 1 1 0;
  min-height: 0;
}
svg {
  width: 100%;
  flex: 1 1 0;
  min-height: 0;
  overflow: visible;
  touch-action: none;
}
</style>
