<script setup lang="ts">
/**
 * The shop on three zones, with a link to cut and the three remedies to switch on. Like a run, it has its size before
 * scripts start, and is simulated only near the viewport.
 */
import { computed, defineAsyncComponent, ref, shallowRef, useTemplateRef } from 'vue'
import { COMPARED, withRemedy, type Architecture } from '../../../sim/ui/architecture.ts'
import { FAILURE_TITLES } from '../../figure/chart/failure-cells.ts'
import { REMEDY_LABELS } from '../../lab/architecture/wording.ts'
import FigureButton from '../figures/FigureButton.vue'
import { useIsNearViewport } from '../viewport.ts'
import type RemediesSceneComponent from './RemediesScene.vue'
import '../figures/figure.css'

const RemediesScene = defineAsyncComponent(() => import('./RemediesScene.vue'))

const FAILURES = ['linkCut', 'isolatedA'] as const
const { remedies: REMEDIES } = COMPARED.thirdZoneConditions
const WITHOUT_REMEDIES: Architecture = { ...COMPARED.thirdZone, omitsTwoSiteDatabase: true }

const architecture = shallowRef(WITHOUT_REMEDIES)
/** Null while nothing is broken. */
const failure = ref<(typeof FAILURES)[number] | null>(null)

const isNearViewport = useIsNearViewport(useTemplateRef('box'))
const scene = useTemplateRef<InstanceType<typeof RemediesSceneComponent>>('scene')
const status = computed(() => scene.value?.status)

function reset(): void {
  architecture.value = WITHOUT_REMEDIES
  failure.value = null
}
</script>

<template>
  <figure class="lire-frame remedies-figure screen-only" aria-label="Simulation : trois zones, et leurs trois réglages">
    <div ref="box" class="drawing" :class="{ undrawn: !status }">
      <RemediesScene v-if="isNearViewport" ref="scene" v-bind="{ architecture, failure }" />
    </div>
    <p class="result" :class="{ bad: status?.isBad }" role="status" :aria-busy="scene?.isPlaying">{{ status?.text }}</p>
    <div class="buttons" role="group" aria-label="Panne">
      <FigureButton
        v-for="each in FAILURES"
        :key="each"
        :label="FAILURE_TITLES[each]"
        :pressed="each === failure"
        @click="each === failure ? scene?.replay() : (failure = each)"
      />
      <FigureButton icon="reset" label="Revenir au départ" @click="reset" />
      <!-- A failure can look harmless for several seconds before its outcome. -->
      <small class="in-progress" :class="{ invisible: !scene?.isPlaying }">en cours…</small>
    </div>
    <div class="remedies" role="group" aria-label="Réglages">
      <label v-for="remedy in REMEDIES" :key="remedy">
        <input
          type="checkbox"
          :checked="architecture.remedies.includes(remedy)"
          @change="architecture = withRemedy(architecture, remedy, ($event.target as HTMLInputElement).checked)"
        />
        {{ REMEDY_LABELS[remedy] }}
      </label>
    </div>
  </figure>
</template>

<style scoped>
/* The shapes of a run's figure. The limit keeps the controls in view on a short screen. */
.drawing {
  width: 100%;
  max-height: max(180px, 100svh - 280px);
  aspect-ratio: 1168 / 540;
  contain: size layout;
}
.in-progress {
  color: var(--warning);
  font-size: 0.875rem;
  font-weight: 700;
}
.remedies {
  display: flex;
  flex-wrap: wrap;
  column-gap: 1.2em;
  margin-top: 4px;
  font-size: 1rem;
  font-weight: 700;
}
label {
  display: flex;
  align-items: center;
  gap: 8px;
  min-height: 40px;
  cursor: pointer;
}
input {
  width: 24px;
  height: 24px;
  accent-color: var(--accent-text);
}
@media (--portrait) {
  .drawing {
    width: calc(100% + 16px);
    margin-inline: -8px;
    aspect-ratio: 760 / 800;
  }
}
</style>
