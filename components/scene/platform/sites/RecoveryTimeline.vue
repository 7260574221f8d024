<script setup lang="ts">
/**
 * A timeline centred on the failure: RPO reaches back to the last copy, RTO forward to the recovery. The scale is the
 * same for all spans of up to eight hours, so that slides can be compared.
 */
import { computed } from 'vue'
import { HOUR, clockText, elapsedText } from '../../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { recoveryTimesOf } from '../panels/recovery.ts'
import { CANVAS, centreOf, type Box } from '../../kit/layout.ts'
import { inkOf } from '../../../../core/drawing/tones.ts'
import KitArrow from '../../kit/KitArrow.vue'
import KitChip from '../../kit/KitChip.vue'
import KitText from '../../kit/KitText.vue'

const { view, at, box } = defineProps<{ view: PlatformView; at: number; box: Box; focus: readonly string[] }>()

const SCALE_HOURS = 8
/** The first seconds of an outage would distract from the data that it lost. */
const MIN_OUTAGE_MICROS = 60_000_000
const ACRONYM_WIDTH = 96
/** Between the centres of two labels above the axis. */
const MIN_LABEL_DISTANCE = 196
const SIDE_WIDTH = 280

/** In the map's strip, the durations are at the ends of the axis, rather than under it. */
const isWide = computed(() => box.width >= CANVAS.width)
const halfWidth = computed(() => box.width / 2 - (isWide.value ? SIDE_WIDTH : 0))
const recoveryTimes = computed(() => recoveryTimesOf(view, at))
const markText = (label: string, instant: number | null) =>
  instant === null ? label : `${label} ${clockText((view.startsAt ?? 0) + instant)}`

const spans = computed(() => {
  const { copiedAt, lostAt, recoveredAt } = recoveryTimes.value
  const rpo = lostAt === null || copiedAt === null ? 0 : lostAt - copiedAt
  const rto = lostAt === null ? 0 : (recoveredAt ?? at) - lostAt
  const isOutageShown = rto >= MIN_OUTAGE_MICROS || (rto > 0 && recoveredAt !== null)
  const scale = Math.max(SCALE_HOURS * HOUR, rpo, rto)
  const layOutSpan = (span: number, side: -1 | 1) => {
    const width = span > 0 ? Math.max(4, ((halfWidth.value - 40) * span) / scale) : 0
    const sideX = side * (halfWidth.value + SIDE_WIDTH / 2)
    return {
      textPlace: isWide.value
        ? { x: sideX, y: 0, width: SIDE_WIDTH - 16 }
        : ({
            x: side * 20,
            y: 40,
            width: halfWidth.value - ACRONYM_WIDTH - 28,
            anchor: side < 0 ? 'end' : 'start',
          } as const),
      acronymPlace: isWide.value ? { x: sideX, y: -44 } : { x: side * (halfWidth.value - ACRONYM_WIDTH / 2), y: 42 },
      bar: { x: Math.min(0, side * width), y: -14, width, height: 28 },
      markX: side * Math.max(MIN_LABEL_DISTANCE, Math.min(width, halfWidth.value - MIN_LABEL_DISTANCE / 2)),
    }
  }
  return [
    {
      ...layOutSpan(rpo, -1),
      id: 'rpo',
      tone: 'warning',
      mark: markText('copie', lostAt === null ? null : copiedAt),
      text: `${rpo ? elapsedText(rpo) : 'données'} perdues`,
    },
    {
      ...layOutSpan(isOutageShown ? rto : 0, 1),
      id: 'rto',
      tone: 'bad',
      mark: markText('reprise', recoveredAt),
      text: isOutageShown ? `${elapsedText(rto)} d’arrêt${recoveredAt ? '' : '…'}` : 'durée d’arrêt',
    },
  ] as const
})
</script>

<template>
  <g :transform="`translate(${centreOf(box).x} ${centreOf(box).y + (isWide ? 18 : -2)})`">
    <KitArrow :points="[4 - halfWidth, halfWidth - 4].map(x => ({ x, y: 0 }))" tone="quiet" />
    <g
      v-for="{ id, text, tone, textPlace, acronymPlace, bar, mark, markX } in spans"
      :key="id"
      :class="id"
      :data-group="id"
    >
      <rect v-if="focus.includes(id) && bar.width > 24" v-bind="bar" stroke="var(--gold)" stroke-width="10" />
      <rect class="bar" v-bind="bar" :fill="inkOf(tone)" />
      <KitText :text="mark" :x="markX" :y="-38" :size="24" :width="MIN_LABEL_DISTANCE - 8" />
      <KitText :text="text" v-bind="textPlace" :size="bar.width ? 32 : 28" :tone="bar.width ? tone : 'ink'" />
      <KitChip
        :text="id.toUpperCase()"
        v-bind="{ ...acronymPlace, size: 30, width: ACRONYM_WIDTH }"
        :tone="focus.includes(id) ? 'gold' : 'ink'"
        round
      />
    </g>
    <path :d="`M0 -22v${isWide ? 44 : 76}`" stroke="var(--ink)" stroke-width="3" />
    <KitText
      :text="markText('panne', recoveryTimes.lostAt)"
      :y="-38"
      :size="24"
      :width="MIN_LABEL_DISTANCE - 8"
      tone="bad"
    />
  </g>
</template>
