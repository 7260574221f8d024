<script setup lang="ts">
/**
 * What a control plane's VM recovers from, and what that costs, for three kinds of storage after the same site loss.
 * Each Slidev click shows one. The simulations also run in print and previews.
 */
import { computed, shallowRef } from 'vue'
import { useAsyncState, whenever } from '@vueuse/core'
import { loadRecoveries } from '../study/recoveries.ts'
import { useNav, useSlideContext, useIsDisplayed } from '../../../composables/slidev.ts'
import PictureDrawing from '../PictureDrawing.vue'
import PointerControls from '../PointerControls.vue'
import StoryLink from '../../share/StoryLink.vue'
import { downtimeOf, lossText, recoveryPicture, STORAGES } from './recovery-picture.ts'

const { alt, startsHealthy } = defineProps<{
  alt: string
  /** Adds a first click, which loses the site. */
  startsHealthy?: boolean
}>()
const { $clicks } = useSlideContext()
const isDisplayed = useIsDisplayed()
const { isPresenter } = useNav()
const failure = shallowRef('')
const { state: measured, execute: measure } = useAsyncState(loadRecoveries, [], {
  immediate: false,
  resetOnExecute: false,
  onError: reason => (failure.value = (reason as Error).message),
})
whenever(isDisplayed, () => measure(), { immediate: true })

const picture = computed(() => (measured.value.length > 0 ? recoveryPicture(measured.value, alt, startsHealthy) : null))
const current = computed(() => measured.value.slice(0, Math.max(0, $clicks.value - (startsHealthy ? 1 : 0))).at(-1))
</script>

<template>
  <figure class="hypervisors" data-waitfor=".recovery, .failure">
    <p v-if="failure" class="failure" role="alert">{{ failure }}</p>
    <PictureDrawing v-else-if="picture" class="recovery" :picture="picture" :click="$clicks" />
    <p v-else role="status">Calcul…</p>
    <p v-if="current" class="sr-only">
      {{ STORAGES[current.from].name }}. Données perdues&nbsp;: {{ lossText(current) }}. Retour&nbsp;:
      {{ downtimeOf(current) }}.
    </p>
    <figcaption>
      <PointerControls v-if="!isPresenter">
        Au labo&nbsp;:
        <StoryLink v-for="{ scenario, from } in measured" :key="scenario" :scenario="scenario">{{
          STORAGES[from].name
        }}</StoryLink>
      </PointerControls>
    </figcaption>
  </figure>
</template>

<style scoped>
.hypervisors {
  display: flex;
  flex-direction: column;
}
.recovery {
  flex: 1 1 auto;
}
figcaption {
  display: flex;
  align-items: baseline;
  font-size: 19px;
}
figcaption a {
  margin-left: 0.7em;
}
.failure {
  color: var(--bad);
}
</style>
