<script setup lang="ts">
/** The end of a member's Raft log, oldest line first, with the state of its last line. */
import { computed } from 'vue'
import KitText from '../kit/KitText.vue'
import { boxAround } from '../kit/layout.ts'
import { fillOf, inkOf } from '../../../core/drawing/tones.ts'
import type { MemberPlace } from './layout.ts'
import type { LogLine } from './log-lines.ts'

const { lines, place, voterCount, isShorter, incoming } = defineProps<{
  lines: readonly LogLine[]
  place: MemberPlace
  voterCount: number
  /** Another log has more lines, so this one's last line is not the one to comment on. */
  isShorter: boolean
  /** From 0 to 1 as the leader's write comes in, and pushes a conflicting line out. */
  incoming: number
  highlight?: boolean
}>()

const LINE_HEIGHT = 40
const LINE_SPACING = 50
const TONES = { committed: 'good', uncommitted: 'warning', conflicting: 'bad', forgotten: 'bad', off: 'quiet' } as const

const width = computed(() => Math.min(250, place.cell.width / place.scale - 30))
const yOf = (row: number) => place.shape.valueY + row * LINE_SPACING
const boxOf = (row: number) => ({ ...boxAround({ x: 0, y: yOf(row) }, width.value, LINE_HEIGHT), rx: 8 })
/** Earlier lines are lighter, so that the logs are compared on their last one. */
const isSolid = (row: number) => lines[row].state === 'committed' && row === lines.length - 1 && !isShorter
const isPushed = ({ state }: LogLine) => state === 'conflicting' && incoming > 0
const remark = computed(() => {
  const last = lines.at(-1)
  if (!last || last.state === 'off' || isShorter || isPushed(last)) return null
  const copies = `${last.copies} ${last.copies > 1 ? 'copies' : 'copie'} sur ${voterCount}`
  const committed =
    last.copies < voterCount && width.value >= 214 ? `commitée, ${last.copies} sur ${voterCount}` : 'commitée'
  const text = { committed, uncommitted: copies, conflicting: copies, forgotten: 'oubliée' }[last.state]
  return { text, tone: TONES[last.state], y: yOf(lines.length) - 4 }
})
</script>

<template>
  <g class="log" :transform="`translate(${place.x} ${place.y}) scale(${place.scale})`" aria-hidden="true">
    <rect
      v-if="highlight && lines.length > 0"
      v-bind="boxOf(lines.length - 1)"
      fill="none"
      stroke="var(--gold)"
      stroke-width="14"
    />
    <g
      v-for="({ text, state }, row) in lines"
      :key="row"
      :class="state"
      :transform="`translate(0 ${isPushed(lines[row]) ? incoming * LINE_SPACING : 0})`"
    >
      <rect
        v-bind="boxOf(row)"
        :fill="isSolid(row) ? fillOf('good') : state === 'committed' ? 'var(--good-tint)' : 'var(--surface)'"
        :stroke="isSolid(row) ? 'none' : inkOf(TONES[state])"
        :stroke-width="state === 'committed' ? 1.5 : 3"
        :stroke-dasharray="TONES[state] === 'bad' || state === 'off' ? '8 6' : undefined"
      />
      <KitText
        v-if="state !== 'forgotten'"
        :text="text"
        :y="yOf(row)"
        :size="26"
        :width="width - 8"
        :tone="isSolid(row) ? 'white' : TONES[state]"
        mono
      />
    </g>
    <KitText v-if="remark" v-bind="remark" :size="24" :width="width" />
  </g>
</template>
