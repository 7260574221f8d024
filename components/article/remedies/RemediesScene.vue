<script setup lang="ts">
/** Plays a failure on the reader's settings, as the lab does. `RemediesFigure.vue` has the controls and the result. */
import { computed } from 'vue'
import { comparedKeyOf, decidingChancesOf, type Architecture } from '../../../sim/ui/architecture.ts'
import { architectures, type Failure } from '../../../sim/ui/catalogue.ts'
import { usePlayedTrial } from '../../lab/architecture/usePlayedTrial.ts'
import RunScene from '../../player/RunScene.vue'
import { chancesText } from '../../figure/chart/failure-cells.ts'
import { useOutcomes } from '../comparison/trials.ts'
import { statusLineOf } from '../figures/status-line.ts'
import { useTurnToPlay } from '../figures/useTurnToPlay.ts'
import { useIsUpright, useScrolling } from '../viewport.ts'

const { architecture, failure } = defineProps<{ architecture: Architecture; failure: Failure | null }>()

const trial = computed(() => ({
  architecture: comparedKeyOf(architecture) ?? architecture,
  failure,
  durations: architectures.assumed,
}))
const measuredTrials = computed(() => (failure ? [{ ...trial.value, failure }] : []))
const { outcomes, error: outcomeError } = useOutcomes(() => measuredTrials.value)
const { frame, renderer, error, isPlaying, finish, replay } = usePlayedTrial(
  () => trial.value,
  () => outcomes.value[0],
)
useTurnToPlay(() => isPlaying.value, finish)

const { isScrolling } = useScrolling()
const isUpright = useIsUpright()

/** Undefined until there is a picture. */
const status = computed(() => {
  if (error.value || outcomeError.value) return { text: error.value || outcomeError.value, isBad: true }
  const verdict = frame.value && renderer.value?.verdictOf(frame.value.view, frame.value.at)
  const chances =
    !isPlaying.value && outcomes.value[0]?.manual === false && chancesText(decidingChancesOf(outcomes.value[0]))
  if (verdict && chances && verdict.tone === 'good')
    return { text: `Les clients sont servis, mais cela dépend ${chances}.`, isBad: false }
  return verdict ? { text: statusLineOf(verdict), isBad: verdict.tone === 'bad' } : undefined
})

defineExpose({ status, isPlaying, replay })
</script>

<template>
  <RunScene v-if="frame && renderer" v-bind="{ renderer, frame }" :alive="!isScrolling" :narrow="isUpright" />
</template>
