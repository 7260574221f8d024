<script setup lang="ts">
/**
 * Extra details drawn on an etcd member in the lab: its Raft term and its last log entries with their terms. An entry
 * is filled once committed, and dashed until it is on disk.
 */
import { computed } from 'vue'
import type { MemberView } from '../../../sim/ui/etcd.ts'
import { hueOf } from '../hues.ts'
import KitText from '../kit/KitText.vue'
import type { MemberPlace } from './layout.ts'
import { isCandidate } from './roles.ts'
import { votesWon } from './tally.ts'
import { abbreviateEntry } from './labels.ts'

const { member, place } = defineProps<{ member: MemberView; place: MemberPlace }>()

const ENTRY_SPACING = 46
const width = computed(() => place.cell.width / place.scale - 8)
const entries = computed(() => member.log.slice(-Math.floor(width.value / ENTRY_SPACING)))
const votesLabel = computed(() => `${votesWon(member)} ${member.role === 'candidate' ? 'voix' : 'au pré-vote'}`)
const termLabel = computed(() => `mandat ${member.term}${isCandidate(member) ? ` · ${votesLabel.value}` : ''}`)
</script>

<template>
  <g :transform="`translate(${place.x} ${place.y}) scale(${place.scale})`" aria-hidden="true" pointer-events="none">
    <KitText class="term" :text="termLabel" :y="188" :size="22" :width="width" regular />
    <g
      v-for="(entry, i) in entries"
      :key="entry.index"
      :transform="`translate(${(i - (entries.length - 1) / 2) * ENTRY_SPACING} 204)`"
    >
      <rect
        x="-21"
        width="42"
        height="46"
        rx="5"
        :fill="entry.committed ? hueOf(entry.term) : 'var(--white)'"
        stroke="var(--ink)"
        stroke-width="2"
        :stroke-dasharray="entry.durable ? undefined : '4 3'"
      />
      <KitText :text="abbreviateEntry(entry.label)" :y="13" :size="20" :width="42" tone="black" />
      <KitText :text="`${entry.term}`" :y="34" :size="20" tone="black" regular />
    </g>
  </g>
</template>
