<script setup lang="ts">
/**
 * A simulation on a slide: each click plays it to its next caption. In the frontmatter, `scenario:` selects the script,
 * `panel:` adds a panel, and `panelAt:` limits it to certain clicks. With `still: true`, clicks are not animated.
 * `choices: true` offers the scenario's choices, whose outcomes are printed side by side, or one per page in the PDF of
 * the slides.
 */
import { computed, defineAsyncComponent, inject, ref } from 'vue'
import { useMediaQuery } from '@vueuse/core'
import { useRun } from '../../player/playback/useRun.ts'
import { useNav, useSlideContext } from '../../../composables/slidev.ts'
import { BREAKPOINTS } from '../../../core/breakpoints.ts'
import { PRINTED_PAGE } from '../../../composables/printed-page.ts'
import { isPortrait } from '../../../composables/replay-state.ts'
import ChoiceOutcomes from '../../player/ChoiceOutcomes.vue'
import RunBox from '../../player/RunBox.vue'
import SlideChoices from '../../player/SlideChoices.vue'
import PrintedOutcome from '../print/PrintedOutcome.vue'
import SlidePlayer from './SlidePlayer.vue'
import StillView from './StillView.vue'
import { useRenderer } from '../../player/worlds.ts'

const LabLink = defineAsyncComponent(() => import('../../share/LabLink.vue'))
const PhonePrompt = defineAsyncComponent(() => import('../../share/PhonePrompt.vue'))

const { $frontmatter, $renderContext } = useSlideContext()
const still = $frontmatter.still === true
const run = useRun()
const { frame, error, live, step, digest } = run
const panel = computed(() => {
  const { panel: panelId = 'none', panelAt } = $frontmatter
  return !panelAt || panelAt.includes(step.value) ? panelId : 'none'
})
const renderer = useRenderer(() => run.world, run.showError)
/** Whether the panel has a strip, whose room is kept even at the clicks that hide it. */
const reservesStrip = computed(() => renderer.value?.strips?.some(({ id }) => id === $frontmatter.panel))
const offersChoices = $frontmatter.choices === true && !still
const { isPrintMode } = useNav()
const isOnPaper = computed(() => isPrintMode.value || $renderContext.value === 'overview')
const showsOutcomes = computed(() => offersChoices && isOnPaper.value && run.choice.value !== '')
const printedPage = inject(PRINTED_PAGE, undefined)
const printedChoice = computed(() => printedPage?.choice)
const isPhone = useMediaQuery(BREAKPOINTS.phone)
const isPhonePromptDismissed = ref(false)
</script>

<template>
  <RunBox
    :class="{ 'prompting': isPhone && !isPhonePromptDismissed, 'with-choices': offersChoices }"
    :error="error"
    :frame="frame"
    :digest="digest"
  >
    <template v-if="frame && renderer">
      <PrintedOutcome v-if="printedChoice" :scenario-id="frame.scenario" :choice="printedChoice" :renderer="renderer" />
      <ChoiceOutcomes v-else-if="showsOutcomes" :scenario-id="frame.scenario" :renderer="renderer" />
      <StillView v-else-if="still" :renderer="renderer" :controller="run" :frame="frame" :panel="panel" />
      <SlidePlayer v-else v-bind="{ run, frame, renderer, panel, reservesStrip }" :narrow="live && isPortrait">
        <template #more><LabLink :controller="run" /></template>
      </SlidePlayer>
      <SlideChoices v-if="offersChoices && !showsOutcomes && !printedChoice" :run="run" />
    </template>
    <template #overlay>
      <PhonePrompt
        v-if="isPhone && live && frame && !isPhonePromptDismissed && !isPortrait"
        :controller="run"
        @stay="isPhonePromptDismissed = true"
      />
    </template>
  </RunBox>
</template>

<style scoped>
/* Above two rows of buttons, which may take the whole width. */
.with-choices {
  --print-link-bottom: 80px;
}
/* The controls are outside the area that the phone prompt covers. */
.prompting :deep(.run-controls) {
  display: none;
}
</style>
