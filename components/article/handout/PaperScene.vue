<script setup lang="ts">
/** The scene of a slide's run at one click, or at the outcome of one of its choices. */
import { shallowRef } from 'vue'
import { cueFramesOf, type CueFrame } from '../../player/playback/cueFrames.ts'
import { scenarioOf } from '../../player/playback/scenario-lookup.ts'
import { provideFrontmatter, useNav } from '../../../composables/slidev.ts'
import { useRenderer } from '../../player/worlds.ts'
import RunScene from '../../player/RunScene.vue'

const { slideNo, click, choice } = defineProps<{ slideNo: number; click: number; choice?: string; narrow: boolean }>()

const { frontmatter } = useNav().slides.value[slideNo - 1].meta.slide
// With `data-slidev-no` on the figure, this applies the slide's `labels`.
provideFrontmatter(frontmatter)
const scenario = scenarioOf(frontmatter.scenario)
const error = shallowRef(typeof scenario === 'string' ? scenario : '')
const showError = (reason: unknown) => (error.value = (reason as Error).message)

const renderer = useRenderer(() => (typeof scenario === 'string' ? undefined : scenario.world), showError)
const shown = shallowRef<CueFrame>()
if (typeof scenario !== 'string')
  cueFramesOf(scenario, choice).then(frames => (shown.value = frames[click] ?? frames.at(-1)), showError)
</script>

<template>
  <p v-if="error" role="alert">{{ error }}</p>
  <div v-else-if="renderer && shown" class="drawn" aria-hidden="true" inert>
    <RunScene :renderer="renderer" :frame="shown.frame" :focus="shown.cue.focus" :narrow="narrow" />
  </div>
</template>
