<script setup lang="ts">
/** A bar that the running control planes fill with their votes, and a line at the quorum. 126 high. */
import { computed } from 'vue'
import { fillOf } from '../../../core/drawing/tones.ts'
import type { VoteCount } from '../../../sim/ui/study.ts'
import KitText from '../../scene/kit/KitText.vue'

const { votes, width } = defineProps<{ votes: VoteCount; width: number }>()

const BAR = { x: 6, y: 12, height: 52, rx: 8 }
const LABEL_WIDTH = 240

const lengthOf = (count: number) => (count / votes.configured) * (width - 2 * BAR.x)
const colour = computed(() => fillOf(votes.hasQuorum ? 'good' : 'bad'))
/** The count stays clear of the line. */
const countWidth = computed(() => lengthOf(Math.min(votes.present, votes.needed)))
const thresholdX = computed(() => BAR.x + lengthOf(votes.needed))
</script>

<template>
  <g class="vote-bar" aria-hidden="true">
    <rect
      v-bind="BAR"
      :width="lengthOf(votes.configured)"
      fill="none"
      stroke="var(--ink-quiet)"
      stroke-width="3"
      stroke-dasharray="9 7"
    />
    <template v-if="votes.present > 0">
      <rect
        class="filled"
        v-bind="BAR"
        :width="lengthOf(votes.present)"
        :fill="colour"
        :stroke="colour"
        stroke-width="4"
      />
      <KitText
        :text="countWidth < LABEL_WIDTH / 2 ? `${votes.present}` : `${votes.present} voix`"
        :x="BAR.x + countWidth / 2"
        :y="BAR.y + BAR.height / 2"
        :size="36"
        tone="white"
      />
    </template>
    <line :x1="thresholdX" :x2="thresholdX" y1="0" y2="78" stroke="var(--ink)" stroke-width="12" />
    <KitText
      :text="`quorum\u00A0: ${votes.needed}`"
      :x="Math.min(thresholdX, width - LABEL_WIDTH / 2)"
      :y="97"
      :size="42"
    />
  </g>
</template>
