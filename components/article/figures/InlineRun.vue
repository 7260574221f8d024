<script setup lang="ts">
/** The scene of a run in the article, with its menus. `RunFigure.vue` has its result line and its buttons. */
import { computed, reactive, ref, toRef, watch } from 'vue'
import type { FrameBlock } from 'virtual:deck-reading'
import { scenarioOf } from '../../player/playback/scenario-lookup.ts'
import { positionOf } from '../reading.ts'
import { useScrolling } from '../viewport.ts'
import { statusLineOf } from './status-line.ts'
import { useInlineRun } from './useInlineRun.ts'
import { provideFrontmatter, useNav } from '../../../composables/slidev.ts'
import Narration from '../../player/narration/Narration.vue'
import ActionMenu from '../../player/ActionMenu.vue'
import { useInteraction } from '../../player/useInteraction.ts'
import { useRenderer } from '../../player/worlds.ts'
import RunScene from '../../player/RunScene.vue'

const { slideNo, firstCue, keyCue, start, storageKey, isInView } = defineProps<{
  slideNo: number
  firstCue: number
  keyCue: number
  start: FrameBlock['start']
  storageKey: string
  isInView: boolean
  narrow: boolean
}>()
const hasPlayed = defineModel<boolean>('hasPlayed', { required: true })

const { frontmatter } = useNav().slides.value[slideNo - 1].meta.slide
// With `data-slidev-no` on the figure, this applies the slide's `labels`.
provideFrontmatter(frontmatter)
const scenario = scenarioOf(frontmatter.scenario)
if (typeof scenario === 'string') throw new Error(scenario)
const run = useInlineRun(scenario, {
  firstCue,
  keyCue,
  start,
  clickDurations: frontmatter.clickDurations,
  position: positionOf(slideNo),
  storageKey,
  isInView: toRef(() => isInView),
  hasPlayed,
})
const { frame, cue, caption, refusal, error } = run
const { isScrolling } = useScrolling()
const renderer = useRenderer(() => scenario.world, run.showError)
const isDrawn = computed(() => Boolean(frame.value && renderer.value))

const interaction = reactive(
  useInteraction(() => ({
    layout: 'article',
    renderer: renderer.value!,
    controller: run,
    frame: frame.value!,
    cue: cue.value,
    live: isDrawn.value,
  })),
)
function openMenu(target: unknown, x: number, y: number): void {
  interaction.openMenu(target, x, y)
  const offered = interaction.menuProps?.items.filter(item => !item.more) ?? []
  // A menu of one item would only ask for a second touch.
  if (offered.length === 1) interaction.choose(offered[0])
  // The next cue would close the menu.
  else if (run.branch.value === '' && run.isActive.value) run.pause()
}

const verdict = computed(() => (isDrawn.value ? renderer.value!.verdictOf?.(frame.value!.view, frame.value!.at) : null))
const resultText = computed(() => refusal.value || caption.value || (verdict.value ? statusLineOf(verdict.value) : ''))

/** A story that starts by itself must not talk over a screen reader. */
const isNarrated = ref(false)
watch([run.branch, () => run.playback.value?.choice], () => (isNarrated.value = true))

defineExpose({
  isDrawn,
  resultText,
  isBad: computed(() => refusal.value !== '' || (verdict.value?.tone === 'bad' && !verdict.value.over)),
  isAtKeyFrame: computed(() => !run.playback.value?.choice && caption.value !== '' && cue.value === keyCue),
  isActive: run.isActive,
  choice: run.choice,
  choose: run.choose,
  reset: run.reset,
  playOrPause() {
    isNarrated.value = true
    run.playOrPause()
  },
})
</script>

<template>
  <p v-if="error" class="error" role="alert">{{ error }}</p>
  <template v-else-if="frame && renderer">
    <RunScene
      :renderer="renderer"
      :frame="frame"
      interactive
      acts-at-once
      :alive="isInView && !isScrolling && run.isAlive.value"
      :focus="run.focusAt(cue)"
      :messages="run.playback.value!.viewOptions.messages"
      :narrow="narrow"
      @open="openMenu"
    />
    <ActionMenu v-if="interaction.menuProps" :key="interaction.menuProps.title" v-bind="interaction.menuProps" />
    <Narration
      :enabled="isNarrated && isInView"
      :playing="run.playing.value"
      :at="frame.at"
      :caption="refusal || caption"
      :verdict="verdict ? (verdict.spoken ?? statusLineOf(verdict)) : undefined"
      :step="null"
      :narrate="run.narrate"
    />
  </template>
</template>

<style scoped>
.error {
  color: var(--bad-text);
}
</style>
