<script setup lang="ts">
/** Who votes for Kafka on two sites. It opens on ZooKeeper; click 1 replaces it with KRaft, click 2 loses site A. */
import { computed } from 'vue'
import { usePortrait } from '../../composables/replay/state.ts'
import { useSlideContext } from '../../composables/slidev.ts'
import KitHighlight from '../scene/kit/KitHighlight.vue'
import KitSiteMap from '../scene/kit/KitSiteMap.vue'
import KitTally from '../scene/kit/KitTally.vue'
import KitTerminal from '../scene/kit/KitTerminal.vue'
import KitText from '../scene/kit/KitText.vue'
import KitLabelledIcon from '../scene/kit/KitLabelledIcon.vue'
import KitVoter from '../scene/kit/KitVoter.vue'
import { centreOf, sceneLayout } from '../scene/kit/layout.ts'
import type { TerminalLine } from '../scene/kit/text.ts'
import { captionAt } from './captions.ts'
import { KRAFT_CAPTIONS, KRAFT_LABELS } from './kraft-quorum.ts'

defineProps<{ alt: string }>()

const VOTER_SITES = ['A', 'A', 'B']
const LINKS = [{ from: 'A', to: 'B', cut: false }]

/** `brokers` is relative to a site's corner. `highlights` frame the voters alone, then voters and brokers. */
const LANDSCAPE = {
  layout: sceneLayout(['A', 'B']),
  viewBox: '0 0 1168 552',
  voters: [
    { x: 150, y: 154 },
    { x: 350, y: 154 },
    { x: 892, y: 154 },
  ],
  brokers: { y: 286, label: { x: 240, width: 270, anchor: 'start' } },
  highlights: [
    { x: 28, y: 82, width: 1112, height: 146 },
    { x: 28, y: 82, width: 1112, height: 254 },
  ],
  caption: { y: 530, size: 34, width: 1168 },
} as const
const PORTRAIT = {
  layout: sceneLayout(['A', 'B'], { portrait: true, heightOf: () => 160, footer: 104 }),
  viewBox: '0 0 600 844',
  voters: [
    { x: 384, y: 154 },
    { x: 504, y: 154 },
    { x: 444, y: 426 },
  ],
  brokers: { y: 130, label: { x: 150, y: 58, width: 270 } },
  highlights: [
    { x: 316, y: 80, width: 256, height: 428 },
    { x: 12, y: 80, width: 576, height: 428 },
  ],
  caption: { y: 808, size: 28, width: 600, lines: 2 },
} as const

const { $clicks, $frontmatter } = useSlideContext()
const step = computed(() => Math.min($clicks.value, KRAFT_CAPTIONS.length - 1))
const mode = computed(() => (step.value === 0 ? 'zookeeper' : 'kraft'))
const settings = computed((): TerminalLine[] => [
  { text: KRAFT_LABELS[`${mode.value}Comment`] },
  { text: KRAFT_LABELS[`${mode.value}Setting`], kind: 'changed' },
])
const isLost = (site: string) => step.value === 2 && site === 'A'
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
        v-bind="{ x, y, lost: isLost(site) }"
        :tone="step === 0 ? 'vote' : 'ink'"
      />
      <g :transform="`translate(${layout.sites[site].x} ${layout.sites[site].y + geometry.brokers.y})`">
        <KitLabelledIcon v-for="x in [110, 190]" :key="x" icon="hard-drives" :x="x" :size="60" :lost="isLost(site)" />
        <KitText :text="KRAFT_LABELS.brokers" v-bind="geometry.brokers.label" />
      </g>
    </KitSiteMap>
    <KitHighlight :box="geometry.highlights[Math.min(step, 1)]" :label="KRAFT_LABELS[mode]" />
    <KitTerminal :box="layout.command" :lines="settings" />
    <KitTally
      v-bind="centreOf(layout.result)"
      :votes="voters.filter(voter => !isLost(voter.site)).length"
      :total="voters.length"
      :width="layout.result.width"
    />
    <KitText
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
