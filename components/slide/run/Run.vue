<script setup lang="ts">
/**
 * `<Run />` shows the slide's `scenario:`, or two scenarios side by side with `beside:`.
 * The simulator is loaded when the slide is shown or about to be, so that it stays out of the first slide's download.
 */
import { computed, shallowRef, type Component } from 'vue'
import { useTimeoutFn, whenever } from '@vueuse/core'
import { replayLayout } from '../../../composables/replay-state.ts'
import { PRELOAD_DELAY_MS, useNav, useSlideContext, useIsDisplayed } from '../../../composables/slidev.ts'
import RunBox from '../../player/RunBox.vue'

const isDisplayed = useIsDisplayed()
const { $frontmatter, $page } = useSlideContext()
const { currentSlideNo } = useNav()
const runComponent = shallowRef<Component | null>(null)
const loadError = shallowRef('')
const error = computed(() => $frontmatter.scenarioError ?? loadError.value)
let isRequested = false

function importRun(): Promise<{ default: Component }> {
  if ($frontmatter.beside === undefined) return import('./SlideRun.vue')
  return $frontmatter.seenFrom === undefined ? import('./PairRun.vue') : import('./SilenceRun.vue')
}

function load(): void {
  if (isRequested) return
  isRequested = true
  importRun().then(
    module => {
      runComponent.value = module.default
    },
    (reason: Error) => {
      loadError.value = reason.message
    },
  )
}

whenever(isDisplayed, load, { immediate: true })
// Slidev also mounts the slides before and after the current one. A visitor loads only the next one's run.
if (!replayLayout.value) useTimeoutFn(load, Math.max(0, PRELOAD_DELAY_MS - performance.now()))
else if ($page.value > currentSlideNo.value) load()
</script>

<template>
  <component :is="runComponent" v-if="runComponent && !error" />
  <RunBox v-else :error="error" />
</template>
