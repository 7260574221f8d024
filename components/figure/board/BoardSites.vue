<script setup lang="ts">
/** The drawing of a quorum board. If `live`, a control plane can be pressed to fail it, or dragged to another site. */
import { computed, useTemplateRef } from 'vue'
import { useElementSize } from '@vueuse/core'
import { isLost, votesOf, type Board, type Move, type Site } from './board.ts'
import KitSite from '../../scene/kit/KitSite.vue'
import { pathThrough, type Point } from '../../scene/kit/layout.ts'
import BoardMember from './BoardMember.vue'
import BoardVotes from './BoardVotes.vue'
import { boardLayout } from './layout.ts'

const { board, portrait, assumedRatio } = defineProps<{
  board: Board
  live: boolean
  portrait: boolean
  hidesQuorum: boolean
  /** The height of its box over its width, until they are measured. The build cannot measure them. */
  assumedRatio?: number
}>()
const emit = defineEmits<{ move: [move: Move] }>()

const svg = useTemplateRef('svg')
const { width, height } = useElementSize(svg)
const layout = computed(() => boardLayout(board, portrait, width.value > 0 ? height.value / width.value : assumedRatio))

function siteAt({ x, y }: Point): Site | undefined {
  return board.sites.find(site => {
    const box = layout.value.sites[site]
    return x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height
  })
}

function drop(member: string, where: Point): void {
  const site = siteAt(where)
  if (site) emit('move', { type: 'place', name: member, site })
}
</script>

<template>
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
      @toggle="emit('move', { type: 'toggle', name: c.name })"
      @drop="where => drop(c.name, where)"
    />
    <g v-if="board.sites.length === 1 && !hidesQuorum" :transform="`translate(0 ${layout.votesTop})`">
      <BoardVotes :votes="votesOf(board)" :width="layout.width" />
    </g>
  </svg>
</template>

<style scoped>
.link {
  fill: none;
  stroke: var(--link);
  stroke-width: 8;
}
</style>
