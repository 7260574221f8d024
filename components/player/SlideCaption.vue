<script setup lang="ts">
/**
 * The caption above a slide's simulation. It reserves the height of the longest of the slide's cues, so the drawing
 * keeps its size between clicks.
 */
import { computed } from 'vue'
import { useReword } from '../../composables/wording/useReword.ts'
import { textWidth } from '../../core/drawing/text-width.ts'

const { cues } = defineProps<{
  text: string
  cues: readonly string[]
  announced?: boolean
}>()

const reword = useReword()
const longest = computed(() => cues.map(reword).sort((a, b) => textWidth(b, 1) - textWidth(a, 1))[0])
</script>

<template>
  <div class="slide-caption" :data-longest="longest">
    <p :aria-live="announced ? 'polite' : undefined">{{ text }}</p>
  </div>
</template>

<style scoped>
.slide-caption {
  flex: auto;
  display: grid;
  min-height: 34px;
  font-size: 26px;
  line-height: 34px;
}
.slide-caption::before {
  content: attr(data-longest);
  grid-area: 1 / 1;
  visibility: hidden;
}
.slide-caption p {
  grid-area: 1 / 1;
  font-size: inherit;
  line-height: inherit;
}
</style>
