<script setup lang="ts">
/** One tile of the chart of eight quorum-based systems: a system's nodes by site and its vote count. */
import { computed } from 'vue'
import type { SystemStatus } from '../study/quorums.ts'
import InlineIcon from '../InlineIcon.vue'
import { PRODUCTS, nodesOf, tallyText, tileAriaLabel } from './quorum-systems.ts'
import NodeMark from './NodeMark.vue'
import { markScale, TILE_WIDTH, tileSites, tileVoters } from './tile-layout.ts'
import TileSite from './TileSite.vue'

const { status, zones } = defineProps<{ status: SystemStatus; zones: readonly string[] }>()

const HEIGHT = 86
const INTERIOR_HEIGHT = 62
const product = computed(() => PRODUCTS[status.system.id])
const sites = computed(() => {
  const boxes = tileSites(zones.length, HEIGHT)
  const interior = { width: boxes[0].width - 6, height: INTERIOR_HEIGHT }
  const nodesByZone = zones.map(zone => nodesOf(status).filter(node => node.zone === zone))
  // One size for the whole tile, since all its votes are equal.
  const scale = Math.min(...nodesByZone.map(nodes => markScale(nodes.length, interior)))
  return nodesByZone.map((nodes, index) => {
    const positions = tileVoters(nodes.length, interior, scale)
    const marks = nodes.map(({ mark, isLeader, isLost }, i) => ({ mark, isLeader, isLost, ...positions[i] }))
    return { box: boxes[index], marks, lost: status.state.lost.some(zone => zone === zones[index]) }
  })
})
</script>

<template>
  <div class="tile" :class="{ stops: !status.state.hasQuorum }">
    <p aria-hidden="true">
      <InlineIcon :name="product.icon" /> <b>{{ product.name }}</b>
    </p>
    <svg class="sites" :viewBox="`0 -3 ${TILE_WIDTH} ${HEIGHT + 6}`" role="img" :aria-label="tileAriaLabel(status)">
      <TileSite v-for="({ box, marks, lost }, index) in sites" :key="index" :index="index" :box="box" :lost="lost">
        <NodeMark v-for="(mark, i) in marks" :key="i" v-bind="mark" />
      </TileSite>
    </svg>
    <p class="tally" aria-hidden="true">{{ tallyText(status) }} {{ status.state.hasQuorum ? '✓' : '✕' }}</p>
  </div>
</template>

<style scoped>
.tile p {
  font-size: 24px;
  line-height: 30px;
  white-space: nowrap;
}
.tile .tally {
  font-size: 32px;
  line-height: 40px;
  border-radius: 6px;
  background: var(--good-fill);
  color: var(--white);
  font-weight: 700;
  text-align: center;
}
.tile.stops .tally {
  background: var(--bad-fill);
}
.sites {
  width: 100%;
}
</style>
