<script setup lang="ts">
/**
 * The player's controls: play, step, timeline and the « … » popup. On a phone the buttons never move or disappear, and
 * the `extra` controls go in the popup.
 */
import { computed, defineAsyncComponent, useTemplateRef } from 'vue'
import { onClickOutside } from '@vueuse/core'
import type { PlaybackController } from '../playback/usePlaybackController.ts'
import { useTimeline } from './useTimeline.ts'
import { clockText, LONG_FORMAT_THRESHOLD } from '../../../sim/ui/numbers.ts'
import type { AnyRenderer, MenuItem, PlayerLayout } from '../../scene/renderer.ts'
import PlayerButton from './PlayerButton.vue'
import Timeline from './Timeline.vue'

const MoreControls = defineAsyncComponent(() => import('./MoreControls.vue'))

const {
  layout,
  controller,
  cue,
  cueCount = 0,
} = defineProps<{
  layout: PlayerLayout
  renderer: AnyRenderer
  controller: PlaybackController<unknown>
  /** The playhead, in simulated µs. */
  at: number
  cue: number
  cueCount?: number
  live: boolean
  panel: string
}>()
const isMoreOpen = defineModel<boolean>('moreOpen', { required: true })
const emit = defineEmits<{
  goToCue: [cue: number]
  panel: [id: string]
  commandList: []
  choose: [goal: MenuItem]
  share: []
}>()

const isPhone = computed(() => layout === 'phone')
const isScripted = computed(() => controller.branch.value === '')
const timeline = useTimeline(controller)
/** Reserves the clock's maximum width so the timeline does not resize. */
const isLongRun = computed(() => timeline.value !== null && timeline.value.axis.end >= LONG_FORMAT_THRESHOLD)

/** A phone steps by cue in the scripted run, and by event on a branch or beyond the cues. */
const stepsByCue = (by: 1 | -1) => isPhone.value && isScripted.value && cue + by >= 0 && cue + by < cueCount

const buttons = computed(() => {
  const stepButton = (by: 1 | -1) => ({
    icon: by > 0 ? ('forward' as const) : ('back' as const),
    label: `${stepsByCue(by) ? 'Repère' : 'Événement'} ${by > 0 ? 'suivant' : 'précédent'}`,
    onClick: () => (stepsByCue(by) ? emit('goToCue', cue + by) : controller.stepEvent(by)),
  })
  const play = controller.playing.value
    ? ({ icon: 'pause', label: 'Mettre en pause', class: 'play', onClick: controller.toggle } as const)
    : ({ icon: 'play', label: 'Lire la suite', class: 'play', onClick: controller.toggle } as const)
  const undo = {
    'icon': 'undo',
    'label': 'Annuler',
    'aria-disabled': isScripted.value,
    'onClick': () => isScripted.value || controller.undo(),
  } as const
  return isPhone.value
    ? [stepButton(-1), undo, play, moreButton.value, stepButton(1)]
    : [play, stepButton(-1), stepButton(1)]
})
const moreButton = computed(() => ({
  'icon': 'more' as const,
  'label': 'Plus de commandes',
  'aria-haspopup': 'dialog',
  'aria-expanded': isMoreOpen.value,
  'onClick': () => (isMoreOpen.value = !isMoreOpen.value),
}))

const popup = useTemplateRef('popup')
onClickOutside(
  () => (isPhone.value ? popup.value : null),
  () => (isMoreOpen.value = false),
  { ignore: ['.player-bar'] },
)
</script>

<template>
  <div :class="[isPhone ? 'touch-controls' : 'run-controls', { opened: isMoreOpen, presenting: layout === 'slide' }]">
    <div class="player-bar" role="group" aria-label="Commandes">
      <div class="buttons"><PlayerButton v-for="(button, i) in buttons" :key="i" v-bind="button" /></div>
      <slot v-if="!isPhone" name="extra" />
      <div class="time">
        <Timeline
          v-if="timeline"
          :data="timeline"
          :at="at"
          :interactive="live"
          :no-leader-label="renderer.noLeaderLabel"
          :presenting="layout === 'slide'"
          :slim="isPhone"
          @seek="controller.seek"
        />
      </div>
      <template v-if="!isPhone">
        <output class="clock" :class="{ long: isLongRun }" aria-label="Temps simulé" aria-live="off"
          >t = {{ clockText(at) }}</output
        >
        <PlayerButton v-bind="moreButton" />
      </template>
    </div>
    <div v-if="isMoreOpen && live" ref="popup" class="player-sheet more-sheet">
      <slot v-if="isPhone" name="extra" />
      <MoreControls
        v-bind="{ layout, renderer, controller, panel }"
        @close="isMoreOpen = false"
        @panel="((isMoreOpen = false), emit('panel', $event))"
        @list="((isMoreOpen = false), emit('commandList'))"
        @choose="((isMoreOpen = false), emit('choose', $event))"
        @share="((isMoreOpen = false), emit('share'))"
        ><slot name="more"
      /></MoreControls>
    </div>
  </div>
</template>

<style src="./player-bar.css" scoped></style>
