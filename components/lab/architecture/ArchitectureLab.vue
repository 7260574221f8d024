<script setup lang="ts">
/** « Tester mon architecture », the screen that `/labo` opens on: settings, a picture, and five failures. */
import { computed, defineAsyncComponent, watch } from 'vue'
import { useClipboard } from '@vueuse/core'
import { labUrlOf } from '../../../composables/place.ts'
import { slides } from '../../../composables/slidev.ts'
import { usePanel } from '../../../composables/usePanel.ts'
import { findSlide } from '../../../core/aliases.ts'
import {
  actionsOf,
  COMPARED,
  hasThirdSite,
  outcomeIn,
  type Architecture,
  type ComparedKey,
} from '../../../sim/ui/architecture.ts'
import { ARCHITECTURES } from '../../figure/chart/architecture-rows.ts'
import FlowsOption from '../../player/FlowsOption.vue'
import ArchitectureScene from './ArchitectureScene.vue'
import ArchitectureSettings from './ArchitectureSettings.vue'
import FailureAdvice from './FailureAdvice.vue'
import FailureOutcomes from './FailureOutcomes.vue'
import GestureStatus from './GestureStatus.vue'
import OutcomeChanges from './OutcomeChanges.vue'
import { useArchitecture } from './useArchitecture.ts'
import { usePlayedTrial } from './usePlayedTrial.ts'
import { useTouch } from './useTouch.ts'

const SettingsFiles = defineAsyncComponent(() => import('./SettingsFiles.vue'))
const TwoSitePlan = defineAsyncComponent(() => import('./TwoSitePlan.vue'))

const { openedFragment, visit } = defineProps<{
  openedFragment: string
  /** Changes whenever a link or the history leads here, even to the same fragment. */
  visit: number
}>()

const opened = computed(() => ({ fragment: openedFragment, visit }))
const {
  architecture,
  durations,
  failure,
  ending,
  gestures,
  play,
  isWaiting,
  subject,
  outcomes,
  fragment,
  notice,
  error,
} = useArchitecture(() => opened.value)
const trial = computed(() => ({
  ...subject.value,
  failure: isWaiting.value ? null : failure.value,
  ending: ending.value,
  actions: actionsOf(gestures.value),
}))
const playedOutcome = computed(() => {
  const outcome = trial.value.failure && outcomes.value.get(trial.value.failure)
  return outcome && gestures.value.length === 0 ? outcomeIn(outcome, ending.value) : undefined
})
const playing = usePlayedTrial(
  () => trial.value,
  () => playedOutcome.value,
)
const { isByHand } = playing
const { obstacle, touch, promote } = useTouch(gestures, playing)
const startingPoints = ARCHITECTURES.map(({ id, name }) => ({ name, settings: COMPARED[id as ComparedKey] }))
const { content: openDialog, ...dialog } = usePanel<'files' | 'plan'>()
/** The slides of the plan that concern this architecture. A speaker may have removed them. */
const planAliases = computed(() => {
  if (hasThirdSite(architecture.value)) return []
  const aliases = architecture.value.clusters === 2 ? ['vers-deux-clusters'] : ['deja-etire', 'vers-deux-clusters']
  return aliases.filter(alias => findSlide(slides.value, alias))
})
watch(opened, dialog.close)
const url = computed(() => labUrlOf(fragment.value))
// The Clipboard API is missing on a deck served over plain HTTP.
const { copy, copied, text: copiedUrl } = useClipboard({ legacy: true, copiedDuring: 4_000 })

/** A starting point stays pressed while only its entry point and remedies differ. */
const shapeOf = ({ clusters, controlPlanes, witness }: Architecture) => [clusters, controlPlanes, witness].join()
</script>

<template>
  <main class="architecture-lab">
    <div class="starting-points lab-buttons" role="group" aria-label="Partir d’une architecture">
      <button
        v-for="{ name, settings } in startingPoints"
        :key="name"
        type="button"
        :aria-pressed="shapeOf(settings) === shapeOf(architecture)"
        @click="architecture = settings"
      >
        {{ name }}
      </button>
    </div>
    <p v-if="notice || error" class="problem" role="alert">{{ notice || error }}</p>
    <ArchitectureScene
      class="picture"
      v-bind="{ playing, isWaiting }"
      @start="isWaiting = false"
      @repair="play(null)"
      @touch="touch"
    >
      <p v-if="obstacle" class="problem" role="alert">{{ obstacle }}</p>
      <template v-if="isByHand">
        <GestureStatus :playing="playing" @promote="promote" />
        <p class="other-failures">Autres essais, sur l’architecture intacte&nbsp;:</p>
      </template>
    </ArchitectureScene>
    <FailureOutcomes class="outcomes" :outcomes="outcomes" :chosen="isByHand ? null : failure" @play="play" />
    <OutcomeChanges :outcomes="outcomes" />
    <FailureAdvice
      v-if="!isByHand"
      v-model:ending="ending"
      class="advice"
      v-bind="{ architecture, failure, durations, outcomes }"
      @apply="architecture = $event"
    />
    <div class="side">
      <!-- The sliders keep their own position. -->
      <ArchitectureSettings :key="visit" v-model="architecture" v-model:durations="durations" />
      <div class="share lab-buttons">
        <button type="button" class="primary" aria-live="polite" @click="copy(url)">
          {{ copied && copiedUrl === url ? 'Lien copié' : 'Copier le lien' }}
        </button>
        <button v-if="architecture.clusters === 1" type="button" @click="dialog.open('files')">
          Voir les réglages
        </button>
        <button v-if="planAliases.length > 0" type="button" @click="dialog.open('plan')">
          Que faire lundi&#x202F;?
        </button>
      </div>
      <FlowsOption />
    </div>
    <SettingsFiles v-if="openDialog === 'files'" :architecture="architecture" @close="dialog.close" />
    <TwoSitePlan v-if="openDialog === 'plan'" :aliases="planAliases" @close="dialog.close" />
  </main>
</template>

<style scoped>
.architecture-lab {
  display: grid;
  grid-template:
    'start side' auto
    'problem side' auto
    'picture side' auto
    'outcomes side' auto
    'advice side' 1fr / minmax(0, 1fr) 310px;
  column-gap: 28px;
}
.starting-points {
  grid-area: start;
}
.architecture-lab .lab-buttons > button {
  justify-content: center;
  min-width: 44px;
  min-height: 44px;
  padding-inline: clamp(6px, 3vw - 24px, 14px);
  font-weight: 700;
}
.problem {
  grid-area: problem;
  margin-block: 8px 4px;
}
.picture {
  grid-area: picture;
}
.other-failures {
  margin-top: 6px;
  color: var(--ink-soft);
}
.outcomes {
  grid-area: outcomes;
}
.advice {
  grid-area: advice;
}
.side {
  grid-area: side;
}
.architecture-lab .share > button {
  flex: 1 0 40%;
  padding-inline: 6px;
  white-space: nowrap;
}
@media (--medium) {
  .architecture-lab {
    display: block;
  }
}
@media (--medium) and (--upright) {
  /* The outcomes stay in view above the settings that change them. */
  .outcomes {
    position: sticky;
    z-index: 2;
    top: 0;
    background: var(--paper);
  }
}
@media (--phone-width) {
  .starting-points {
    display: grid;
    grid-template-columns: 1.2fr 1fr 1fr 2.2fr 1.2fr 1.5fr;
    align-items: stretch;
    gap: 4px;
  }
  .architecture-lab .starting-points > button {
    min-width: 40px;
    padding-inline: 2px;
    font-size: min(14px, 3.6vw);
    line-height: 1.1;
  }
}
</style>
