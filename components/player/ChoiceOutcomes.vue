<script setup lang="ts">
/** The outcome of each choice of a scenario, side by side, for paper. The scenario's world must be loaded. */
import { computed } from 'vue'
import { choiceOutcomesOf } from './playback/story.ts'
import { choiceTitle } from '../../core/notes/choices.ts'
import type { AnyRenderer } from '../scene/renderer.ts'
import RunScene from './RunScene.vue'

const { scenarioId } = defineProps<{ scenarioId: string; renderer: AnyRenderer }>()

const outcomes = computed(() => choiceOutcomesOf(scenarioId))
</script>

<template>
  <div class="choice-outcomes" :style="{ '--columns': Math.ceil(outcomes.length / 2) }">
    <figure v-for="{ name, caption, focus, frame } in outcomes" :key="name">
      <figcaption>
        <b>{{ choiceTitle(name, outcomes) }}.</b> {{ caption }}
      </figcaption>
      <div class="drawing">
        <RunScene :renderer="renderer" :frame="frame" :focus="focus" />
      </div>
    </figure>
  </div>
</template>

<style scoped>
.choice-outcomes {
  flex: 1;
  min-height: 0;
  display: grid;
  grid-auto-rows: minmax(0, 1fr);
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  gap: 12px 32px;
}
figure {
  display: flex;
  flex-direction: column;
}
figcaption {
  /* Two lines. Firefox 115 lacks the `lh` unit. */
  min-height: 2.3em;
  font-size: 17px;
  line-height: 1.15;
}
.drawing {
  flex: 1;
  min-height: 0;
}
</style>
