<script setup lang="ts">
/** Who votes for Kafka on two sites. It opens on ZooKeeper; click 1 replaces it with KRaft, click 2 loses site A. */
import { computed } from 'vue'
import { usePortrait } from '../../composables/replay-state.ts'
import { useSlideContext } from '../../composables/slidev.ts'
import KitCrown from '../scene/kit/KitCrown.vue'
import KitHighlight from '../scene/kit/KitHighlight.vue'
import KitSiteMap from '../scene/kit/KitSiteMap.vue'
import KitTally from '../scene/kit/KitTally.vue'
import KitTerminal from '../scene/kit/KitTerminal.vue'
import KitText from '../scene/kit/KitText.vue'
import KitLabelledIcon from '../scene/kit/KitLabelledIcon.vue'
import KitVoter from '../scene/kit/KitVoter.vue'
import { centreOf, sceneLayout, splitLeft } from '../scene/kit/layout.ts'
import { MAP_RADIUS, mapLayout } from '../scene/map/layout.ts'
import type { TerminalLine } from '../../core/drawing/terminal-line.ts'
import { captionAt } from './captions.ts'
import { KRAFT_CAPTIONS, KRAFT_LABELS } from '../../core/drawing/kraft-quorum.ts'

defineProps<{ alt: string }>()

/** As etcd's members in 2/1. */
const VOTER_SITES = ['A', 'A', 'B']
const LOST_SITE = 'A'
const LINKS = [{ from: 'A', to: 'B', cut: false }]
const CAPTION_HEIGHT = 56
const MAP = mapLayout(['A', 'B'])
const [command, tally] = splitLeft(MAP.footer, MAP.sites.B.x)

/** `brokers` is relative to a site's corner. `highlights` frame the voters alone, then voters and brokers. */
const LANDSCAPE = {
  layout: { ...MAP, command, result: { ...tally, x: tally.x + 12, width: tally.width - 12 } },
  viewBox: `0 ${-CAPTION_HEIGHT} ${MAP.width} ${MAP.height + CAPTION_HEIGHT}`,
  voters: [150, 280, 953].map(x => ({ x, y: MAP.rows.voters })),
  brokers: { xs: [170, 260], y: MAP.rows.pods - 10, label: { x: 215, y: 62, width: 360 } },
  highlights: [114, 332].map(height => ({ x: 28, y: 92, width: 1112, height })),
  caption: { y: -34, size: 34, width: MAP.width },
} as const
const PORTRAIT = {
  layout: sceneLayout(['A', 'B'], { portrait: true, heightOf: () => 160, footer: 104 }),
  viewBox: '0 -76 600 844',
  voters: [
    { x: 384, y: 154 },
    { x: 504, y: 154 },
    { x: 444, y: 426 },
  ],
  brokers: { xs: [110, 190], y: 140, label: { x: 160, y: 52, width: 270 } },
  highlights: [
    { x: 316, y: 80, width: 256, height: 438 },
    { x: 12, y: 80, width: 576, height: 438 },
  ],
  caption: { y: -42, size: 28, width: 600, lines: 2 },
} as const

const { $clicks, $frontmatter } = useSlideContext()
const step = computed(() => Math.min($clicks.value, KRAFT_CAPTIONS.length - 1))
const mode = computed(() => (step.value === 0 ? 'zookeeper' : 'kraft'))
const settings = computed((): TerminalLine[] => [
  { text: KRAFT_LABELS[`${mode.value}Comment`] },
  { text: KRAFT_LABELS[`${mode.value}Setting`], kind: 'changed' },
])
const isLost = (site: string) => step.value === 2 && site === LOST_SITE
/** The partition's leader is on the site that is lost, and its copy on the other. */
function brokersLabel(site: string) {
  if (site === LOST_SITE) return { text: KRAFT_LABELS[isLost(site) ? 'lostLeader' : 'leader'] }
  return isLost(LOST_SITE) ? ({ text: KRAFT_LABELS.noLeader, tone: 'bad' } as const) : { text: KRAFT_LABELS.brokers }
}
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
        v-for="{ id, x, y } in voters.filter(voter => voter.site === site)"
        :key="id"
        :name="`${step === 0 ? 'z' : 'k'}${id}`"
        v-bind="{ x, y, r: MAP_RADIUS, lost: isLost(site) }"
        :tone="step === 0 ? 'vote' : 'ink'"
      />
      <g :transform="`translate(${layout.sites[site].x} ${layout.sites[site].y + geometry.brokers.y})`">
        <KitLabelledIcon
          v-for="x in geometry.brokers.xs"
          :key="x"
          icon="hard-drives"
          :x="x"
          :size="60"
          :lost="isLost(site)"
        />
        <KitCrown v-if="site === LOST_SITE && !isLost(site)" :x="geometry.brokers.xs[0]" :y="-28" :size="40" />
        <KitText v-bind="{ ...geometry.brokers.label, ...brokersLabel(site) }" />
      </g>
    </KitSiteMap>
    <KitHighlight v-if="step < 2" :box="geometry.highlights[step]" :label="KRAFT_LABELS[mode]" tone="ink" />
    <KitTerminal v-if="step < 2" :box="layout.command" :lines="settings" />
    <KitTally
      v-bind="{ x: layout.result.x, y: centreOf(layout.result).y, inline: true }"
      :votes="voters.filter(voter => !isLost(voter.site)).length"
      :total="voters.length"
      :width="layout.result.width"
    />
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
