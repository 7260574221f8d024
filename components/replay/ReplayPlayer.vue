<script setup lang="ts">
/**
 * Lets visitors go through the talk on their own. Adds the speakers' text and playback controls around Slidev's slide,
 * which `page.css` resizes to make room.
 */
import { onUnmounted, shallowRef, watchEffect } from 'vue'
import { onKeyStroke, useMediaQuery } from '@vueuse/core'
import { SPEEDS, usePreferences } from '../site/preferences.ts'
import { replayLayout, replaySpeed } from '../../composables/replay-state.ts'
import { checkedLayout } from '../figure/board/quiz-state.ts'
import { useNav } from '../../composables/slidev.ts'
import ReplayAnnouncer from './ReplayAnnouncer.vue'
import ReplayBar from './ReplayBar.vue'
import ReplayDialog from './ReplayDialog.vue'
import ReplayKeys from './ReplayKeys.vue'
import ReplayMenu from './ReplayMenu.vue'
import ReplaySpeech from './ReplaySpeech.vue'
import { canReflow } from './reflow.ts'
import { useAutoplay } from './useAutoplay.ts'
import { useFittedDrawings } from './useFittedDrawings.ts'
import { usePosition } from './usePosition.ts'
import { useSpeechPages } from './useSpeechPages.ts'
import { BREAKPOINTS } from '../../core/breakpoints.ts'
import { hasModifier, isField } from '../../composables/focus.ts'

const { currentFrontmatter, currentLayout } = useNav()
const preferences = usePreferences()
const position = usePosition()
const autoplay = useAutoplay(position)
const pages = useSpeechPages(position, autoplay)
/** '' unless a bet awaits its answer. */
const betQuestion = shallowRef('')
useFittedDrawings(position)

const isPortraitScreen = useMediaQuery(BREAKPOINTS.portrait)
const { dataset } = document.documentElement
watchEffect(() => {
  // 'portrait' lays the slide out again for an upright phone; 'scaled' keeps its shape. Slides read `replayLayout`, and
  // `page.css` the data attribute.
  const hasPortrait = canReflow(currentLayout.value, currentFrontmatter.value)
  dataset.replay = replayLayout.value = isPortraitScreen.value && hasPortrait ? 'portrait' : 'scaled'
  replaySpeed.value = SPEEDS.includes(preferences.value.speed) ? preferences.value.speed : 1
})
onUnmounted(() => {
  delete dataset.replay
  replayLayout.value = null
  checkedLayout.value = ''
  replaySpeed.value = 1
})

const dialog = shallowRef<'menu' | 'keys' | null>(null)
const SHORTCUTS: Partial<Record<string, () => unknown>> = {
  'k': autoplay.toggle,
  'j': autoplay.repeatStep,
  'c': () => (dialog.value = 'menu'),
  '?': () => (dialog.value = 'keys'),
}
onKeyStroke(event => {
  if (hasModifier(event) || event.repeat || isField(document.activeElement)) return
  const shortcut = SHORTCUTS[event.key.toLowerCase()]
  // Otherwise the C that opens the menu would be typed in its search field.
  if (shortcut) event.preventDefault()
  shortcut?.()
})
</script>

<template>
  <Teleport to="body">
    <div class="replay-player">
      <ReplayAnnouncer
        v-bind="{ position, betQuestion }"
        :is-read-aloud="autoplay.canReadAloud && preferences.readsAloud"
      />
      <ReplaySpeech
        :position="position"
        :autoplay="autoplay"
        :is-small="isPortraitScreen && replayLayout === 'scaled'"
        :has-more="pages.hasMore"
        @box="pages.box = $event"
        @awaits-bet="betQuestion = $event"
      />
      <ReplayBar v-bind="{ position, autoplay, pages, awaitsBet: betQuestion !== '' }" @open="dialog = $event" />
      <ReplayDialog
        v-if="dialog"
        :title="dialog === 'menu' ? 'Sommaire et réglages' : 'Touches'"
        @close="dialog = null"
      >
        <template #default="{ close }">
          <ReplayMenu v-if="dialog === 'menu'" :position="position" :autoplay="autoplay" @close="close" />
          <ReplayKeys v-else />
        </template>
      </ReplayDialog>
    </div>
  </Teleport>
</template>

<style src="./page.css"></style>
<style src="./portrait.css"></style>
<style src="./portrait-figures.css"></style>
