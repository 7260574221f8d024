<script setup lang="ts">
/**
 * Shows a simulation beside a variant with one setting changed, under the same seed and faults, and says which
 * survives.
 */
import { computed, onMounted, useTemplateRef } from 'vue'
import type { Lab } from './useLab.ts'
import { useComparison } from './useComparison.ts'
import { clockText } from '../../sim/ui/numbers.ts'
import type { Frame } from '../../sim/ui/run.ts'
import { useCard } from '../player/card/useCard.ts'
import type { AnyRenderer, ComparisonVariant } from '../scene/renderer.ts'
import VerdictLine from '../player/VerdictLine.vue'
import RunScene from '../player/RunScene.vue'
import { comparisonSummary } from './comparison-summary.ts'

const { renderer, lab, frame, variant } = defineProps<{
  renderer: AnyRenderer
  lab: Lab<unknown>
  frame: Frame
  variant: ComparisonVariant
  variants: readonly ComparisonVariant[]
}>()
const emit = defineEmits<{ choose: [id: string]; share: []; close: [] }>()

const {
  frame: variantFrame,
  run: variantRun,
  difference,
} = useComparison(
  lab,
  computed(() => variant.description),
  () => frame.at,
)

const { card } = useCard(() => ({ renderer, run: lab.run(), frame }))
const { card: variantCard } = useCard(
  () => variantFrame.value && { renderer, run: variantRun(), frame: variantFrame.value },
)
const sides = computed(() => [
  { label: 'Cluster d’origine', frame, verdict: card.value!.verdict },
  ...(variantFrame.value
    ? [{ label: `Variante « ${variant.title} »`, frame: variantFrame.value, verdict: variantCard.value!.verdict }]
    : []),
])
const summary = computed(() => {
  if (!variantFrame.value) return 'Cette variante ne peut pas être construite.'
  const [left, right] = sides.value.map(side => side.verdict.tone)
  return comparisonSummary(left, right)
})

const hasNextCue = computed(() => lab.branch.value === '' && lab.cue.value < lab.captions.value.length - 1)
/** Shortcuts that lose or restore a site. Other faults are injected in the main scene. */
const siteItems = computed(() =>
  renderer
    .targetsOf(frame.view)
    .filter(target => target.kind === 'site')
    .flatMap(site => renderer.menuItemsFor(frame.view, site).slice(0, 1))
    .filter(item => 'action' in item),
)

const root = useTemplateRef('root')
onMounted(() => root.value?.scrollIntoView?.())
// The share dialog builds its exported image from these.
defineExpose({ sides, summary })
</script>

<template>
  <section ref="root" class="comparison" aria-label="Comparaison">
    <div class="lab-buttons">
      <select
        aria-label="Ce qui change"
        :value="variant.id"
        @change="emit('choose', ($event.target as HTMLSelectElement).value)"
      >
        <option v-for="{ id, title } in variants" :key="id" :value="id">{{ title }}</option>
      </select>
      <p class="summary" role="status">{{ summary }}</p>
    </div>
    <div class="sides">
      <figure v-for="(side, i) in sides" :key="i">
        <figcaption>{{ side.label }}</figcaption>
        <VerdictLine :verdict="side.verdict" next="" />
        <RunScene :renderer="renderer" :frame="side.frame" :alive="lab.isAlive.value" />
      </figure>
    </div>
    <div class="lab-buttons">
      <button v-if="hasNextCue" type="button" class="primary" @click="lab.goToCue(lab.cue.value + 1)">
        Suite de l’histoire
      </button>
      <button v-for="(item, i) in siteItems" :key="i" type="button" @click="lab.act(item.action)">
        {{ item.label }}
      </button>
      <button type="button" @click="lab.toggle">{{ lab.playing.value ? 'Pause' : 'Lecture' }}</button>
      <button type="button" @click="emit('share')">Partager la comparaison</button>
      <button type="button" @click="emit('close')">Fermer la comparaison</button>
    </div>
    <details v-if="difference" class="lab-fold">
      <summary>Premier écart entre les deux journaux, à {{ clockText(difference.at) }}</summary>
      <span>Origine : {{ difference.left ?? 'rien.' }} Variante : {{ difference.right ?? 'rien.' }}</span>
    </details>
  </section>
</template>

<style scoped>
.comparison,
figure {
  display: flex;
  flex-direction: column;
  gap: 6px;
  scroll-margin-top: 8px;
}
.summary {
  font-size: clamp(17px, 2vw, 26px);
  font-weight: 700;
}
.sides {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr));
  gap: 6px 28px;
}
figcaption {
  font-weight: 700;
}
figure .verdict-line.verdict-line {
  font-size: clamp(15px, 1.4vw, 19px);
}
figure :deep(.scene) {
  height: auto;
  max-height: 50vh;
  margin-top: auto;
}
</style>
