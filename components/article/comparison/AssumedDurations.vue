<script setup lang="ts">
/** Sliders for the durations that the comparison assumes. The model changes when one is released. */
import { computed, reactive } from 'vue'
import type { Durations } from '../../../sim/ui/catalogue.ts'
import { MINUTE } from '../../../sim/ui/numbers.ts'
import { durationText } from '../../figure/chart/architecture-rows.ts'

const { unused } = defineProps<{
  /** A duration that changes nothing in what is simulated, and so gets no slider. */
  unused?: keyof Durations
}>()
const durations = defineModel<Durations>({ required: true })

const HUMAN_MINUTES = [1, 2, 5, 10, 15, 20, 30, 45, 60]

/** A repair is a restoration or a few commands, depending on the architecture. */
const sliders = reactive([
  slider('Se lever, décider', ['decision'], HUMAN_MINUTES),
  slider('Réparer', ['commands', 'restore'], HUMAN_MINUTES),
  slider('Démarrer une VM', ['vmStart'], [0.5, 1, 2, 3, 5, 10]),
])
const shownSliders = computed(() => sliders.filter(({ names }) => names[0] !== unused))

function slider(label: string, names: readonly (keyof Durations)[], minutes: readonly number[]) {
  const initial = durations.value[names[0]]!
  const steps = [...new Set([initial, ...minutes.map(each => each * MINUTE)])].sort((a, b) => a - b)
  return { label, names, steps, index: steps.indexOf(initial) }
}

function apply({ names, steps, index }: (typeof sliders)[number]): void {
  durations.value = { ...durations.value, ...Object.fromEntries(names.map(name => [name, steps[index]])) }
}
</script>

<template>
  <div class="durations" role="group" aria-label="Durées supposées">
    <label v-for="each in shownSliders" :key="each.label">
      <span
        ><span>{{ each.label }}</span> <b>{{ durationText(each.steps[each.index]) }}</b></span
      >
      <input
        v-model.number="each.index"
        class="screen-only"
        type="range"
        :max="each.steps.length - 1"
        :aria-label="each.label"
        :aria-valuetext="durationText(each.steps[each.index])"
        @change="apply(each)"
      />
    </label>
  </div>
</template>

<style scoped>
.durations {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: 0 1em;
}
b {
  white-space: nowrap;
}
input {
  display: block;
  width: 100%;
  height: 44px;
  margin-top: -8px;
  accent-color: var(--accent-text);
}
input:focus-visible {
  outline-offset: -10px;
}
@media screen and (--portrait) {
  .durations {
    gap: 0 10px;
    font-size: min(14px, 3.8vw);
    line-height: 1.25;
  }
  b {
    display: block;
  }
}
</style>
