<script setup lang="ts">
/**
 * One layout (the number of voters per site). The indicator under each site is green if the quorum survives the loss of
 * that site.
 */
import { computed } from 'vue'
import type { Layout } from '../../sim/study/layout.ts'
import { nameOf, votesWithout } from '../../composables/study/survival.ts'
import KitIcon from '../scene/kit/KitIcon.vue'
import KitText from '../scene/kit/KitText.vue'
import { TILE_WIDTH, tileSites } from './tile-layout.ts'
import TileSite from './TileSite.vue'

const { layout, revealed } = defineProps<{
  layout: Layout
  /** If false, the indicators show a question mark. */
  revealed: boolean
  proposed?: boolean
  /** Formatted yearly downtime; empty to hide it. */
  downtime?: string
}>()

const INDICATORS = {
  off: { name: 'question', tone: 'quiet' },
  holds: { name: 'check-circle', tone: 'good' },
  stops: { name: 'x-circle', tone: 'bad' },
} as const

/** One row of solid dots, which are quicker to count than rings. */
function dotsOf(count: number, width: number) {
  const pitch = Math.min(26, (width - 8) / count)
  return Array.from({ length: count }, (_, i) => ({ cx: (i - (count - 1) / 2) * pitch, r: pitch * 0.4 }))
}

const sites = computed(() =>
  tileSites(layout.length, 58).map((box, index) => {
    const keepsQuorum = votesWithout(layout, [index]).hasQuorum
    const state: keyof typeof INDICATORS = !revealed ? 'off' : keepsQuorum ? 'holds' : 'stops'
    return { box, keepsQuorum, state, name: 'ABC'[index], voters: dotsOf(layout[index], box.width) }
  }),
)
const safe = computed(() => revealed && sites.value.every(site => site.keepsQuorum))
</script>

<template>
  <div class="tile" :class="{ safe, room: proposed }">
    <p>
      <strong>{{ nameOf(layout) }}</strong><span v-if="proposed" class="yours">vous</span>
    </p>
    <svg :viewBox="`0 -3 ${TILE_WIDTH} 124`" aria-hidden="true">
      <TileSite v-for="({ box, voters, state, name }, index) in sites" :key="name" :index="index" :box="box">
        <circle v-for="(dot, i) in voters" :key="i" v-bind="dot" fill="var(--ink)" />
        <KitIcon :class="state" v-bind="INDICATORS[state]" :y="39" :size="40" />
        <KitText :text="`sans ${name}`" :y="67" :size="19" regular />
      </TileSite>
    </svg>
    <p class="downtime">
      <template v-if="downtime"
        ><b class="figure">{{ downtime }}</b> d’arrêt/an</template
      >
    </p>
  </div>
</template>

<style scoped>
.tile {
  padding: 0 6px;
  border: 3px solid var(--rule);
  background: var(--surface);
  border-radius: 14px;
}
.safe {
  border-color: var(--good);
  background: var(--good-tint);
}
.room {
  outline: 4px solid var(--gold);
  outline-offset: 1px;
}
.tile p {
  display: flex;
  align-items: baseline;
  gap: 5px;
  margin: 0;
  font-size: 20px;
  line-height: 29px;
  white-space: nowrap;
}
strong {
  font-size: 28px;
}
.yours {
  padding: 0 3px;
  border-radius: 8px;
  background: var(--gold);
  color: var(--black);
  font-weight: 700;
  line-height: 26px;
}
.tile .downtime {
  justify-content: center;
  height: 24px;
  line-height: 22px;
}
svg {
  width: 100%;
}
</style>
