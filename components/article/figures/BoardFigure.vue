<script setup lang="ts">
/** A slide's quorum board in the article. With a bet, it keeps the quorum to itself until the reader asks for it. */
import { computed, ref, shallowRef, useTemplateRef } from 'vue'
import type { BoardBlock } from 'virtual:deck-reading'
import { applyMove, layoutOf, MAX_CONTROL_PLANES, parseBoard, votesOf, type Move } from '../../figure/board/board.ts'
import { layoutBetName } from '../../replay/layout-bet.ts'
import BoardSites from '../../figure/board/BoardSites.vue'
import { verdictOf } from '../../figure/board/verdict.ts'
import BoardBet from './BoardBet.vue'
import FigureButton from './FigureButton.vue'
import { useSingleTabStop } from './useSingleTabStop.ts'
import { useIsUpright } from '../viewport.ts'
import './figure.css'

const { settings } = defineProps<{ settings: BoardBlock; alt: string }>()

const start = parseBoard(settings.placing)
const board = shallowRef(start)
const move = (change: Move) => (board.value = applyMove(board.value, change))
const isUpright = useIsUpright()
useSingleTabStop(useTemplateRef('figure'))
const hasSites = start.sites.length > 1
const counts = computed(() => layoutOf(board.value))

const isBetSettled = ref(false)
const hidesQuorum = computed(() => settings.bet && !isBetSettled.value)
const votes = computed(() => votesOf(board.value))
const resultText = computed(() => {
  const verdict = verdictOf(votes.value, hidesQuorum.value)
  if (!hasSites) return verdict
  const isWhole = votes.value.present === votes.value.configured
  return `${counts.value.join('/')} · ${isWhole && hidesQuorum.value ? 'tous répondent.' : verdict}`
})
</script>

<template>
  <figure ref="figure" class="lire-frame board-figure screen-only" :aria-label="alt">
    <BoardSites class="drawing" :hides-quorum="hidesQuorum" :board="board" :portrait="isUpright" live @move="move" />
    <p class="result" :class="{ bad: !hidesQuorum && !votes.hasQuorum }" role="status">{{ resultText }}</p>
    <div class="buttons">
      <div v-for="(site, i) in board.sites" :key="site" class="buttons">
        <FigureButton
          icon="minus"
          :label="`Un control plane de moins${hasSites ? ` sur ${site}` : ''}`"
          :disabled="counts[i] === 0 || votes.configured === 1"
          @click="move({ type: 'remove', site })"
        />
        <FigureButton
          icon="plus"
          :label="`Un control plane de plus${hasSites ? ` sur ${site}` : ''}`"
          :disabled="votes.configured >= MAX_CONTROL_PLANES"
          @click="move({ type: 'add', site })"
        />
        <FigureButton
          v-if="hasSites"
          :label="`Éteindre ${site}`"
          :pressed="board.lostSites.includes(site)"
          @click="move({ type: 'toggle-site', site })"
        />
      </div>
      <FigureButton icon="reset" label="Revenir au départ" @click="board = start" />
    </div>
    <BoardBet
      v-if="settings.bet"
      v-model:settled="isBetSettled"
      :name="layoutBetName(layoutOf(start).join('/'), settings.versus)"
    />
  </figure>
</template>

<style scoped>
/* The shapes of `boardLayout`, which is only known to be upright once scripts run. */
.drawing {
  width: 100%;
  aspect-ratio: 1168 / 310;
  overflow: visible;
}
.buttons > .buttons {
  margin-right: 12px;
}
@media (--portrait) {
  .drawing {
    aspect-ratio: 600 / 310;
  }
}
</style>
