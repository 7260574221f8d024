<script setup lang="ts">
/**
 * A simulation's seek slider, showing leaders, faults, elections, requests and cues. The axis follows playback time, so
 * slowed-down moments take more width.
 */
import { computed, ref, useTemplateRef } from 'vue'
import { useElementSize } from '@vueuse/core'
import { hasModifier } from '../../../composables/focus.ts'
import type { TimelineData } from './useTimeline.ts'
import { briefText, clockText } from '../../../sim/ui/numbers.ts'
import { slimTimeline, layOutTimeline, clipTimeline } from './timeline-layout.ts'
import TimelineTrack from './TimelineTrack.vue'

const props = defineProps<{
  data: TimelineData
  at: number
  interactive: boolean
  noLeaderLabel?: string
  /** Slide mode: uses large marks and hides everything after the playhead. */
  presenting?: boolean
  /** Mobile mode: a thin bar of leaders and faults that shows the time while dragged. */
  slim?: boolean
}>()
const emit = defineEmits<{ seek: [at: number] }>()

const track = useTemplateRef('track')
/** The width on a slide, because printed pages are never measured. */
const DEFAULT_WIDTH_PX = 560
const measuredSize = useElementSize(track, { width: DEFAULT_WIDTH_PX, height: 0 })
const width = computed(() => measuredSize.width.value || DEFAULT_WIDTH_PX)
const layout = computed(() => layOutTimeline(props.data, width.value))
const playheadFraction = computed(() => props.data.axis.fractionAt(props.at))
const leaderPeriod = computed(() =>
  props.data.timeline.leaderPeriods.findLast(e => e.from <= props.at && (e.to === null || e.to > props.at)),
)
const valueText = computed(() =>
  [clockText(props.at), leaderPeriod.value?.screenReaderText ?? props.noLeaderLabel].filter(Boolean).join(', '),
)

const visibleLayout = computed(() =>
  props.presenting
    ? clipTimeline(layout.value, playheadFraction.value * width.value)
    : props.slim
      ? slimTimeline(layout.value)
      : layout.value,
)

const isDragging = ref(false)

function seekTo(event: PointerEvent): void {
  const box = track.value!.getBoundingClientRect()
  emit('seek', props.data.axis.instantAt((event.clientX - box.left) / box.width))
}

function startDrag(event: PointerEvent): void {
  if (!props.interactive || event.button !== 0) return
  isDragging.value = true
  track.value!.setPointerCapture?.(event.pointerId)
  seekTo(event)
}

const ARROW_KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -0.01,
  ArrowDown: -0.01,
  ArrowRight: 0.01,
  ArrowUp: 0.01,
}

/** PageUp and PageDown are left to the presentation remote. */
function onKey(event: KeyboardEvent): void {
  const { axis } = props.data
  const ends: Partial<Record<string, number>> = { Home: 0, End: axis.end }
  const step = ARROW_KEY_STEPS[event.key]
  const to = step ? axis.instantAt(playheadFraction.value + step) : ends[event.key]
  if (!props.interactive || to === undefined || hasModifier(event)) return
  event.stopPropagation()
  event.preventDefault()
  emit('seek', to)
}
</script>

<template>
  <div
    ref="track"
    class="timeline"
    :class="{ presenting, slim }"
    :role="interactive ? 'slider' : 'img'"
    :tabindex="interactive ? 0 : undefined"
    aria-label="Ligne de temps"
    :aria-valuemin="interactive ? 0 : undefined"
    :aria-valuemax="interactive ? Math.round(data.axis.end / 1000) : undefined"
    :aria-valuenow="interactive ? Math.round(at / 1000) : undefined"
    :aria-valuetext="interactive ? valueText : undefined"
    @pointerdown.prevent="startDrag"
    @pointermove="isDragging && seekTo($event)"
    @pointerup="isDragging = false"
    @pointercancel="isDragging = false"
    @keydown="onKey"
  >
    <TimelineTrack
      :layout="visibleLayout"
      :leaderless="noLeaderLabel === undefined && layout.leaderBars.length === 0"
    />
    <span class="head" :style="{ left: `${playheadFraction * 100}%` }" />
    <span
      v-if="slim && isDragging"
      class="instant"
      aria-hidden="true"
      :style="{ left: `${playheadFraction * 100}%` }"
      >{{ briefText(at) }}</span
    >
  </div>
</template>

<style scoped>
.timeline {
  position: relative;
  flex: 1;
  min-width: 0;
  height: 52px;
  font-size: 16px;
  line-height: 22px;
  touch-action: none;
  user-select: none;
}
.timeline[role='slider'] {
  cursor: ew-resize;
}
.presenting {
  height: 46px;
}
.presenting :deep(:is(.rail, .leader-bar)) {
  top: 6px;
  height: 34px;
  font-size: 20px;
  line-height: 34px;
}
.presenting :deep(.leader-bar.late) {
  top: 24px;
  height: 16px;
}
.presenting :deep(.flag) {
  top: 2px;
  height: 42px;
}
.presenting :deep(.flag.fault) {
  border-left-width: 5px;
}
.presenting::before {
  content: '';
  position: absolute;
  inset: 22px 0 auto;
  border-top: 2px solid var(--edge);
}
.presenting .head {
  height: 38px;
  border-left-width: 5px;
  margin-left: -2.5px;
}
.slim {
  height: 44px;
}
.slim::before {
  content: '';
  position: absolute;
  inset: 0 -16px;
}
.slim :deep(:is(.rail, .leader-bar)) {
  top: 15px;
  height: 14px;
  border-left: 0;
  border-radius: 0;
}
.slim :deep(.rail) {
  border-radius: 7px;
}
.slim :deep(.leader-bar:nth-last-child(1 of .leader-bar)) {
  border-radius: 0 7px 7px 0;
}
.slim :deep(.leader-bar.late) {
  top: 24px;
  height: 5px;
}
.slim :deep(.flag) {
  top: 11px;
  height: 22px;
}
.slim :deep(.flag.cue) {
  top: 18px;
  width: 8px;
  height: 8px;
  margin-left: -4px;
  border-width: 1.5px;
}
.slim .head {
  top: 11px;
  width: 22px;
  height: 22px;
  margin-left: -11px;
  border: 2px solid var(--surface);
  border-radius: 50%;
  background: var(--ink);
}
.slim .head::after {
  content: none;
}
.instant {
  position: absolute;
  bottom: 100%;
  transform: translateX(-50%);
  padding: 4px 12px;
  border-radius: 8px;
  background: var(--ink);
  color: var(--surface);
  font-size: 18px;
  white-space: nowrap;
  pointer-events: none;
}
.timeline:focus-visible {
  outline: 3px solid var(--accent);
  outline-offset: 2px;
  border-radius: 4px;
}
.head {
  position: absolute;
  top: 6px;
  height: 32px;
  width: 0;
  border-left: 3px solid var(--ink);
  margin-left: -1.5px;
  pointer-events: none;
}
.head::after {
  content: '';
  position: absolute;
  left: -8px;
  top: -4px;
  width: 13px;
  height: 13px;
  border-radius: 50%;
  background: var(--ink);
  border: 2px solid var(--surface);
}
</style>
