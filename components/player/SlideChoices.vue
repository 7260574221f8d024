<script setup lang="ts">
/** The choices that a slide offers to the room. A button plays one, and so does the key with its number. */
import { computed } from 'vue'
import { useEventListener } from '@vueuse/core'
import { hasModifier, isField } from '../../composables/focus.ts'
import { isPortrait } from '../../composables/replay-state.ts'
import type { SlideRun } from './playback/slide-run.ts'
import { showOverview, useDrawings } from '../../composables/slidev.ts'
import { endBlackScreen } from '../windows/key-actions.ts'
import ChoiceBar from './ChoiceBar.vue'

const { run } = defineProps<{ run: SlideRun<unknown> }>()

/** What one row of large buttons holds, and what the number and margins of each take from it. */
const LARGE_ROW_CHARACTERS = 72
const BUTTON_CHARACTERS = 6
/** What a third of a row holds at the usual size. */
const MAX_LABEL_CHARACTERS = 22
/** In a scene's strip. Two rows also take the gap above it. */
const STRIP_SIZES = {
  oneRow: { '--strip-font': '21px', '--strip-height': '62px' },
  twoRows: { '--strip-font': '19px', '--strip-height': '72px' },
  longLabels: { '--strip-font': '15px', '--strip-height': '72px' },
}

const { drawingEnabled } = useDrawings()
/** Before the click that plays a choice, and on it. At other clicks, the buttons are hidden. */
const isOffered = computed(() => run.choices.value.some(({ from = 0 }) => [from, from + 1].includes(run.step.value)))
const isVoting = computed(
  () => run.branch.value === '' && run.choices.value.some(({ from = 0 }) => from === run.step.value),
)
/** Before its click, the button of an earlier choice stays pressed: that is what the clicker will play. */
const pressedChoice = computed(() => run.choice.value || (run.playback.value?.earlierChoice ?? ''))
const stripSize = computed(() => {
  const lengths = run.choices.value.map(({ label }) => label.length)
  if (lengths.some(length => length > MAX_LABEL_CHARACTERS)) return STRIP_SIZES.longLabels
  const rowLength = lengths.reduce((sum, length) => sum + length + BUTTON_CHARACTERS, 0)
  return rowLength <= LARGE_ROW_CHARACTERS ? STRIP_SIZES.oneRow : STRIP_SIZES.twoRows
})

/** On an AZERTY keyboard, the top row types digits only with Shift. */
const digitOf = ({ key, code }: KeyboardEvent) => Number(/^\d$/.test(key) ? key : /^Digit(\d)$/.exec(code)?.[1])

useEventListener('keydown', event => {
  const choice = run.choices.value[digitOf(event) - 1]
  if (!choice || !run.live.value || !isOffered.value || event.repeat || hasModifier(event)) return
  // There, digits type text, find a slide or pick the pen's colour.
  if (isField(event.target) || document.querySelector('dialog:modal') || showOverview.value || drawingEnabled.value)
    return
  event.preventDefault()
  if (!endBlackScreen()) run.choose(choice.name)
})
</script>

<template>
  <div
    class="slide-choices"
    :class="{ withheld: !isOffered, voting: isVoting, portrait: isPortrait && run.live.value }"
    :style="stripSize"
    :inert="!run.live.value"
  >
    <ChoiceBar :choices="run.choices.value" :current="pressedChoice" :numbered="!isPortrait" @choose="run.choose" />
  </div>
</template>

<style scoped>
.slide-choices {
  flex: none;
}
/* Under the caption, since heads hide the bottom of a screen. Hidden, it leaves the title and the caption together. */
.slide-choices:not(.portrait) {
  order: -1;
  font-size: 19px;
}
/* Three buttons always fit in a row, so six take two rows at most. */
.slide-choices:not(.portrait) :deep(button) {
  gap: 0.35em;
  max-width: calc((100% - 1em) / 3 - 1px);
  min-height: var(--choice-height, 38px);
  padding: 0 0.35em;
  text-align: start;
}
.withheld {
  visibility: hidden;
}
.portrait {
  font-size: 13px;
}
.portrait :deep(button) {
  flex-basis: 30%;
}
</style>

<!-- Not scoped: these rules depend on the scene. One that lends its strip, and has its slide to itself, keeps its size. -->
<style>
/* stylelint-disable plugin/no-unsupported-browser-features -- without :has(), the choices keep their row above the scene */
@supports selector(:has(*)) {
  .player:has(.room-for-choices):not(:has(.stage-strip, .stage-side)):has(~ .voting) .room-for-choices {
    visibility: hidden;
  }
  .player:has(.room-for-choices):not(:has(.stage-strip, .stage-side)) ~ .slide-choices {
    position: absolute;
    z-index: 2;
    inset: auto 0 0;
    display: grid;
    grid-template: var(--strip-height) / 100%;
    --choice-row-gap: 4px;
    --choice-height: 32px;
  }
  .player:has(.room-for-choices):not(:has(.stage-strip, .stage-side)) ~ .slide-choices.voting {
    font-size: var(--strip-font);
  }
  /* Once a choice plays, the strip is the scene's again. The buttons go over the source, during pointer activity only. */
  .player:has(.room-for-choices):not(:has(.stage-strip, .stage-side)) ~ .slide-choices:not(.voting) {
    inset: 100% 0 auto;
    grid-template-rows: 34px;
    background: var(--paper);
    font-size: calc(0.75 * var(--strip-font));
    --choice-wrap: nowrap;
  }
  :root:not(.pointer-active)
    .player:has(.room-for-choices):not(:has(.stage-strip, .stage-side))
    ~ .slide-choices:not(.voting, :focus-within) {
    opacity: 0;
    pointer-events: none;
  }
}
/* stylelint-enable plugin/no-unsupported-browser-features */
</style>
