<script setup lang="ts">
/**
 * Interactive quorum board. The user places control planes on sites, fails any of them or a whole site, and sees
 * whether a majority remains.
 */
import { computed, useTemplateRef } from 'vue'
import { isLost, proposedLayout, type Site } from '../../composables/board.ts'
import { checkedLayout, currentBoard, exposeToPlayer, isPortrait } from '../../composables/replay/state.ts'
import { useBoard } from '../../composables/useBoard.ts'
import KitSite from '../scene/kit/KitSite.vue'
import { pathThrough, type Point } from '../scene/kit/layout.ts'
import { boardLayout } from './layout.ts'
import BoardMember from './BoardMember.vue'
import BoardPanel from './BoardPanel.vue'

const {
  name,
  placings,
  bet = false,
  versus,
} = defineProps<{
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
const layout = computed(() => boardLayout(board.value, isPortrait.value))
const hidesAnswer = computed(() => bet && checkedLayout.value !== proposedLayout(board.value).join('/'))
const svg = useTemplateRef('svg')

function siteAt({ x, y }: Point): Site | undefined {
  return board.value.sites.find(site => {
    const box = layout.value.sites[site]
    return x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height
  })
}

function drop(member: string, where: Point): void {
  const site = siteAt(where)
  if (site) move({ type: 'place', name: member, site })
}
</script>

<template>
  <div class="board" role="group" :aria-label="alt">
    <svg
      ref="svg"
      :viewBox="`0 0 ${layout.width} ${layout.height}`"
      role="group"
      aria-label="Les sites et leurs control planes"
    >
      <!-- A single site is not drawn: the board is then about numbers, wherever the control planes are. -->
      <KitSite
        v-for="(site, i) in board.sites.length > 1 ? board.sites : []"
        :key="site"
        :name="site"
        :index="i"
        :box="layout.sites[site]"
        :lost="board.lostSites.includes(site)"
      />
      <path v-for="(link, between) in layout.links" :key="between" class="link" :d="pathThrough(link.points)" />
      <BoardMember
        v-for="c in board.controlPlanes"
        :key="c.name"
        :name="c.name"
        :site="c.site"
        :lost="isLost(board, c)"
        :place="layout.voters[c.name]"
        :live="live"
        :svg="svg"
        @toggle="move({ type: 'toggle', name: c.name })"
        @drop="where => drop(c.name, where)"
      />
    </svg>
    <BoardPanel :board="board" :changed="isOverridden" :live="live" :bet="hidesAnswer" @move="move" @reset="reset" />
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
.link {
  fill: none;
  stroke: var(--link);
  stroke-width: 8;
}
</style>
