<script setup lang="ts">
/** Who votes for Kafka on two sites. It opens on ZooKeeper; click 1 replaces it with KRaft, click 2 loses site A. */
import { computed } from 'vue'
import { usePortrait } from '../../composables/replay-state.ts'
import { useSlideContext } from '../../composables/slidev.ts'
import KitChip from '../scene/kit/KitChip.vue'
import KitCrown from '../scene/kit/KitCrown.vue'
import KitHighlight from '../scene/kit/KitHighlight.vue'
import KitIcon from '../scene/kit/KitIcon.vue'
import KitSiteMap from '../scene/kit/KitSiteMap.vue'
import KitTally from '../scene/kit/KitTally.vue'
import KitText from '../scene/kit/KitText.vue'
import KitLabelledIcon from '../scene/kit/KitLabelledIcon.vue'
import KitVoter from '../scene/kit/KitVoter.vue'
import { centreOf, sceneLayout } from '../scene/kit/layout.ts'
import { MAP_RADIUS, mapLayout } from '../scene/map/layout.ts'
import { captionAt } from './captions.ts'
import { KRAFT_CAPTIONS, KRAFT_LABELS } from '../../core/drawing/kraft-quorum.ts'

defineProps<{ alt: string }>()

/** As etcd's members in 2/1. */
const VOTER_SITES = ['A', 'A', 'B']
const LOST_SITE = 'A'
const LINKS = [{ from: 'A', to: 'B', cut: false }]
/** From right to left, so that the tick that remains is on the side of B. */
const MARK_XS = [56, 0, -56]
const CAPTION_HEIGHT = 56
const MAP = mapLayout(['A', 'B'])
const TITLE = { x: MAP.width / 2, y: MAP.rows.voters, size: 32, width: 400 }

/**
 * `brokers` and `votersLabel` are relative to a site's corner. `highlights` frame the voters alone, then voters and
 * brokers.
 */
const LANDSCAPE = {
  layout: MAP,
  viewBox: `0 ${-CAPTION_HEIGHT} ${MAP.width} ${MAP.height + CAPTION_HEIGHT}`,
  voters: [92, 200, 938].map(x => ({ x, y: MAP.rows.voters, r: 48 })),
  votersLabel: { x: 262, y: MAP.rows.voters, anchor: 'start' },
  brokers: { xs: [210, 330], size: 76, y: MAP.rows.pods - 16, label: { x: 262, y: 68, width: 270 } },
  leaderLabel: { x: 160, y: -8, width: 130, lines: 2, size: 26, anchor: 'end' },
  highlights: {
    zookeeper: { x: 22, y: 78, width: 1124, height: 144 },
    kraft: { x: 22, y: 78, width: 1124, height: 348 },
  },
  tally: { scale: 1.45, rise: 24 },
  caption: { y: -34, size: 34, width: MAP.width },
} as const
const PORTRAIT = {
  layout: sceneLayout(['A', 'B'], { portrait: true, heightOf: () => 160, footer: 104 }),
  viewBox: '0 -76 600 856',
  voters: [
    { x: 394, y: 140, r: MAP_RADIUS },
    { x: 494, y: 140, r: MAP_RADIUS },
    { x: 444, y: 412, r: MAP_RADIUS },
  ],
  votersLabel: { x: 444, y: 200 },
  brokers: { xs: [180, 270], size: 60, y: 150, label: { x: 185, y: 56, width: 250 } },
  leaderLabel: { x: 142, y: -10, width: 120, lines: 2, size: 24, anchor: 'end' },
  highlights: {
    zookeeper: { x: 330, y: 80, width: 242, height: 462 },
    kraft: { x: 12, y: 80, width: 576, height: 462 },
  },
  tally: { scale: 1, rise: -26 },
  caption: { y: -42, size: 28, width: 600, lines: 2 },
} as const

const { $clicks, $frontmatter } = useSlideContext()
const step = computed(() => Math.min($clicks.value, KRAFT_CAPTIONS.length - 1))
const mode = computed(() => (step.value === 0 ? 'zookeeper' : 'kraft'))
const isLost = (site: string) => step.value === 2 && site === LOST_SITE
const brokersLabel = (site: string) =>
  isLost(LOST_SITE) && site !== LOST_SITE
    ? ({ text: KRAFT_LABELS.noLeader, tone: 'bad' } as const)
    : { text: KRAFT_LABELS.brokers }
const sites = computed(() => ['A', 'B'].map(name => ({ name, lost: isLost(name) })))
const isPortrait = usePortrait()
const geometry = computed(() => (isPortrait.value ? PORTRAIT : LANDSCAPE))
const layout = computed(() => geometry.value.layout)
const voters = computed(() => VOTER_SITES.map((site, i) => ({ id: i + 1, site, ...geometry.value.voters[i] })))
</script>

<template>
  <svg class="kraft-quorum" :viewBox="geometry.viewBox" role="img" :aria-label="alt">
    <KitSiteMap v-slot="{ site }" :layout="layout" :sites="sites" :links="LINKS" :interactive="false">
      <KitVoter
        v-for="{ id, x, y, r } in voters.filter(voter => voter.site === site)"
        :key="id"
        :name="`${step === 0 ? 'z' : 'k'}${id}`"
        v-bind="{ x, y, r, lost: isLost(site) }"
        :tone="step === 0 ? 'vote' : 'ink'"
      />
      <g :transform="`translate(${layout.sites[site].x} ${layout.sites[site].y})`">
        <KitText v-bind="geometry.votersLabel" :text="KRAFT_LABELS[site === LOST_SITE ? 'voters' : 'voter']" />
      </g>
      <g :transform="`translate(${layout.sites[site].x} ${layout.sites[site].y + geometry.brokers.y})`">
        <KitLabelledIcon
          v-for="x in geometry.brokers.xs"
          :key="x"
          icon="hard-drives"
          :x="x"
          :size="geometry.brokers.size"
          :lost="isLost(site)"
        >
          <KitIcon
            v-if="!isLost(site)"
            name="package"
            :x="0.68 * geometry.brokers.size"
            :size="geometry.brokers.size / 2"
            tone="good"
          />
        </KitLabelledIcon>
        <KitCrown
          v-if="site === LOST_SITE && !isLost(site)"
          :x="geometry.brokers.xs[0]"
          :y="2 - geometry.brokers.size / 2"
          :size="40"
        />
        <KitText
          v-if="site === LOST_SITE"
          v-bind="geometry.leaderLabel"
          :text="KRAFT_LABELS[isLost(site) ? 'lostLeader' : 'leader']"
          :tone="isLost(site) ? 'ink' : 'vote'"
        />
        <KitText v-bind="{ ...geometry.brokers.label, ...brokersLabel(site) }" />
      </g>
    </KitSiteMap>
    <KitHighlight :box="geometry.highlights[mode]" :label="isPortrait ? KRAFT_LABELS[mode] : undefined" tone="quiet" />
    <KitChip v-if="!isPortrait" v-bind="TITLE" :text="KRAFT_LABELS[mode]" tone="quiet" round />
    <KitText v-if="step < 2" v-bind="centreOf(layout.command)" :text="KRAFT_LABELS[`${mode}Versions`]" :size="32" />
    <g
      :transform="`translate(${centreOf(layout.result).x} ${centreOf(layout.result).y - geometry.tally.rise}) scale(${geometry.tally.scale})`"
    >
      <KitTally
        :votes="voters.filter(voter => !isLost(voter.site)).length"
        :total="voters.length"
        :mark-xs="MARK_XS"
        :width="layout.result.width / geometry.tally.scale"
      />
    </g>
    <KitText
      class="caption"
      :text="captionAt($clicks, KRAFT_CAPTIONS, $frontmatter)"
      v-bind="geometry.caption"
      anchor="start"
      regular
    />
  </svg>
</template>

<style scoped>
.kraft-quorum {
  width: 100%;
  min-height: 0;
  max-height: 100%;
}
</style>
