<script setup lang="ts">
/**
 * ARIA live region that narrates a simulation for screen readers: a batch of events every few seconds while playing,
 * then the caption and recent events when paused.
 */
import { onUnmounted, ref, watch } from 'vue'
import type { NarratedEvent } from '../../../sim/ui/run.ts'
import { nextBatch, BATCH_INTERVAL_MS, PAUSE_DEBOUNCE_MS, type Announced, type Step } from './speech.ts'

const props = defineProps<{
  /** False while the simulation is not being viewed, or the speech tells it. Nothing is then rendered. */
  enabled: boolean
  playing: boolean
  /** The playhead, µs. */
  at: number
  caption: string
  /** The cluster's status, such as « Plus de leader », on pages that show it. */
  verdict?: string
  /** The selected step in reduced-motion mode. */
  step: Step | null
  /** Returns the `limit` most important events, each with its text, in (`from`, `to`], µs. */
  narrate: (from: number, to: number, limit: number) => readonly NarratedEvent[]
}>()

const text = ref('')
/** `upTo: Infinity` skips all the events that precede the first announcement. */
let announced: Announced = { upTo: Infinity, caption: '' }
let timer: ReturnType<typeof setTimeout> | undefined
let timerIsDebounce = false
let lastSpokenAtMs = -Infinity

function speak(): void {
  timer = undefined
  const batch = nextBatch(announced, props, props.narrate)
  announced = batch.announced
  lastSpokenAtMs = performance.now()
  if (batch.text !== '') text.value = batch.text
}

function cancelTimer(): void {
  clearTimeout(timer)
  timer = undefined
}

watch(
  () => ({ enabled: props.enabled, playing: props.playing, at: props.at, caption: props.caption }),
  ({ enabled, playing }, previous) => {
    if (!enabled) {
      cancelTimer()
      text.value = ''
      // When enabled again, repeat the caption, but skip the events missed in between and an unchanged verdict.
      announced = { upTo: props.at, caption: '', verdict: props.verdict }
      return
    }
    const hasStartedPlaying = playing && !previous?.playing
    // The first batch covers the events since the position where playback started.
    if (hasStartedPlaying) announced = { ...announced, upTo: Math.min(announced.upTo, previous?.at ?? props.at) }
    const isBatchScheduled = timer !== undefined && !timerIsDebounce
    if (playing && isBatchScheduled) return
    cancelTimer()
    timerIsDebounce = !playing
    timer = setTimeout(
      speak,
      playing ? Math.max(0, lastSpokenAtMs + BATCH_INTERVAL_MS - performance.now()) : PAUSE_DEBOUNCE_MS,
    )
  },
  { immediate: true },
)
onUnmounted(cancelTimer)
</script>

<template>
  <p v-if="enabled" class="visually-hidden" role="status" aria-live="polite" aria-atomic="true">{{ text }}</p>
</template>

<style scoped>
.visually-hidden {
  top: 0;
  left: 0;
  margin: 0;
}
</style>
