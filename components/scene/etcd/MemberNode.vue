<script setup lang="ts">
/** Draws an etcd member as a circle, with its role, its election timer and the latest value that it holds. */
import { computed } from 'vue'
import KitChip from '../kit/KitChip.vue'
import KitDisk from '../kit/KitDisk.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitText from '../kit/KitText.vue'
import KitTimer from '../kit/KitTimer.vue'
import KitVoter from '../kit/KitVoter.vue'
import { fillOf } from '../../../core/drawing/tones.ts'
import { pressable } from '../pressable.ts'
import type { MemberPlace } from './layout.ts'
import type { MemberStatus, ValueState } from './member-status.ts'
import SteadyTimer from './SteadyTimer.vue'
import type { Timer } from './useTraffic.ts'

const { status, place, term, hasLog } = defineProps<{
  /** Its labels. The kind 'unborn' is a stopped member without data. */
  status: MemberStatus
  place: MemberPlace
  interactive: boolean
  highlight?: boolean
  timer?: Timer
  /** Shown in place of the value, in a scenario without writes or for a rival leader. */
  term?: number
  /** Its log is drawn in place of the value. */
  hasLog?: boolean
}>()
const emit = defineEmits<{ open: [] }>()

const VALUE_REMARKS: Partial<Record<ValueState, string>> = { uncommitted: 'non commitée', behind: 'en retard' }
const REMOVED_RADIUS = 28
const radius = computed(() => (status.isRemoved ? REMOVED_RADIUS : place.shape.radius))
const width = computed(() => place.cell.width / place.scale - 4)
/** In a narrow cell the badge goes lower on the circle, then shrinks, so that the next member does not cover it. */
const badgeTransform = computed(() => {
  const room = width.value / radius.value
  const [x, y, scale] = room < 2.7 ? [0.8, 0.8, 0.7] : room < 3 ? [1.1, 0.65, 1] : [1.3, 0.2, 1]
  return `translate(${radius.value * x} ${radius.value * y}) scale(${scale})`
})
/** Under this width, « image: v2 » would be too small to read, so the key is left out. */
const MIN_WIDTH_FOR_KEY = 132
const valueText = computed(() => {
  const text = status.value?.text ?? ''
  return width.value < MIN_WIDTH_FOR_KEY ? text.replace(/^.*: /, '') : text
})
const showsRivalTerm = computed(() => status.isRivalLeader && term !== undefined)
const remark = computed(() => (status.isWiped ? 'aucune donnée' : status.value && VALUE_REMARKS[status.value.state]))
/** A first election is no news, and the term says as much. */
const showsElectionCount = computed(() => status.electionCount > 1 && term === undefined && !hasLog && !remark.value)
</script>

<template>
  <g
    class="member-node"
    data-group="members"
    :class="{ highlighted: highlight }"
    :transform="`translate(${place.x} ${place.y}) scale(${place.scale})`"
  >
    <g
      class="member"
      :class="status.kind"
      :aria-label="status.accessibleName"
      v-bind="pressable(interactive, () => emit('open'))"
    >
      <circle v-if="highlight && timer !== undefined" :r="radius + 20" fill="var(--gold)" />
      <KitVoter
        class="name"
        :name="status.name"
        :r="radius"
        :tone="status.label.tone === 'vote' ? 'vote' : 'ink'"
        :leader="status.kind === 'leader' && !status.isIsolatedLeader"
        :learner="status.isLearner || status.kind === 'unborn' || status.awaitsRestart"
        :lost="status.kind === 'down' && !status.awaitsRestart"
        :highlight="highlight"
      >
        <g
          v-if="status.isIsolatedLeader || status.isFrozenLeader"
          :transform="`translate(0 ${-radius - (highlight ? 32 : 24)}) scale(${radius / 48})`"
        >
          <KitIcon class="crown" name="crown" :size="50" tone="quiet" />
          <template v-if="status.isIsolatedLeader">
            <path d="M-28 16L28 -16" stroke="var(--surface)" stroke-width="9" />
            <path d="M-28 16L28 -16" stroke="var(--bad)" stroke-width="5" stroke-linecap="round" />
          </template>
        </g> </KitVoter
      >{{ ' ' }}
      <KitText
        class="role"
        :text="status.label.text"
        :tone="status.label.tone"
        :y="place.shape.stateY"
        :size="24"
        :width="width"
      />
      <circle class="hit" :r="radius + 8" fill="transparent" />
    </g>
    <!-- Outside the button, whose accessible name must start with all of its visible text. -->
    <g aria-hidden="true" pointer-events="none">
      <SteadyTimer v-if="typeof timer === 'string'" :r="radius + 8" :follows="timer" />
      <KitTimer v-else-if="timer !== undefined" :r="radius + 8" :remaining="timer" />
      <g v-if="status.label.icon" :transform="badgeTransform">
        <circle :r="radius * 0.56" :fill="fillOf(status.label.tone)" stroke="var(--surface)" stroke-width="3" />
        <KitIcon :name="status.label.icon" :size="radius * 0.76" tone="white" />
      </g>
      <KitText
        v-if="showsElectionCount && !place.shape.compact"
        :text="`élection n° ${status.electionCount}`"
        :y="place.shape.valueY + 44"
        :size="24"
        :width="width"
        tone="vote"
      />
      <KitDisk v-if="status.isWiped" :y="place.shape.valueY + 2" :size="radius * 1.1" />
      <KitChip
        v-else-if="status.value && !hasLog && !showsRivalTerm"
        class="value"
        :text="valueText"
        :y="place.shape.valueY"
        :size="width < 200 || place.shape.compact ? 24 : 26"
        :width="width"
        :tone="status.value.tone ?? (remark ? 'warning' : 'good')"
        :hollow="status.value.state === 'uncommitted'"
        :lost="status.value.state === 'offline'"
        :mono="!place.shape.compact"
      />
      <KitText
        v-else-if="term !== undefined"
        :text="`mandat ${term}`"
        :y="place.shape.valueY"
        :width="width"
        tone="vote"
      />
      <KitText
        v-if="remark && !showsRivalTerm && !place.shape.compact"
        :text="remark"
        :y="place.shape.valueY + 42"
        :size="24"
        :width="width"
        tone="warning"
      />
    </g>
  </g>
</template>

<style scoped>
.member[role='button']:hover .hit {
  fill: var(--hover);
}
.member:focus-visible .hit {
  stroke: var(--ink);
  stroke-width: 5;
}
</style>
