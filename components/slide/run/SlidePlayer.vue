<script setup lang="ts">
/** Connects `Player` to a slide: its clicks, the slash key, the printed link and the share dialog. */
import { defineAsyncComponent, ref, useTemplateRef, watch } from 'vue'
import type { Frame } from '../../../sim/ui/run.ts'
import RunPrintLink from '../../share/RunPrintLink.vue'
import { onSimulationShortcut } from '../../windows/key-actions.ts'
import type { SlideRun } from '../../player/playback/slide-run.ts'
import Player from '../../player/Player.vue'
import type { AnyRenderer } from '../../scene/renderer.ts'

const RunShare = defineAsyncComponent(() => import('../../share/RunShare.vue'))

const { run } = defineProps<{
  run: SlideRun<unknown>
  frame: Frame<unknown>
  renderer: AnyRenderer
  /** Draws the shared images, if `renderer` draws more than this run. */
  shareRenderer?: AnyRenderer
  panel?: string
  reservesStrip?: boolean
  portrait?: boolean
  narrow?: boolean
}>()
const { caption, step, live } = run

const isSharing = ref(false)
watch([step, live], () => (isSharing.value = false))

const player = useTemplateRef('player')
onSimulationShortcut('actions', () => player.value?.openCommandList())
</script>

<template>
  <Player
    ref="player"
    layout="slide"
    v-bind="{ renderer, controller: run, frame, caption, cue: step, live, panel, reservesStrip, portrait, narrow }"
    @revert="run.revert"
    @share="isSharing = true"
  >
    <template v-if="$slots.caption" #caption><slot name="caption" /></template>
    <template #more><slot name="more" /></template>
    <template #beside><RunPrintLink :scenario-id="frame.scenario" :click="step" /></template>
  </Player>
  <RunShare v-if="isSharing" :renderer="shareRenderer ?? renderer" :controller="run" @close="isSharing = false" />
</template>
