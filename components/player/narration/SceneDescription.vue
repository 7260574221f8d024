<script setup lang="ts">
/**
 * Describes the scene as tables and lists for screen readers. It updates only while paused, so the content does not
 * change mid-read.
 */
import { computed } from 'vue'
import { clockText } from '../../../sim/ui/numbers.ts'
import type { Frame } from '../../../sim/ui/run.ts'
import type { AnyRenderer } from '../../scene/renderer.ts'

const props = defineProps<{
  renderer: Pick<AnyRenderer, 'describeScene'>
  frame: Pick<Frame<unknown>, 'view' | 'at'>
  /** Whether playback is paused. */
  still: boolean
}>()

const describedFrame = computed<typeof props.frame>(previous => (previous && !props.still ? previous : props.frame))
const sceneText = computed(() => props.renderer.describeScene(describedFrame.value.view))
const lists = computed(() => sceneText.value.lists.filter(({ items }) => items.length > 0))
</script>

<template>
  <!-- Props change on every frame; v-memo skips those renders. -->
  <section v-memo="[describedFrame]" class="scene-description visually-hidden" aria-label="La scène, décrite">
    <h2>La scène à {{ clockText(describedFrame.at) }}</h2>
    <p v-if="sceneText.lead">{{ sceneText.lead }}</p>
    <table v-for="table in sceneText.tables" :key="table.caption">
      <caption>
        {{
          table.caption
        }}
      </caption>
      <thead>
        <tr>
          <th v-for="heading in table.headings" :key="heading" scope="col">{{ heading }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="[name, ...cells] in table.rows" :key="name">
          <th scope="row">{{ name }}</th>
          <td v-for="(cell, i) in cells" :key="i">{{ cell }}</td>
        </tr>
      </tbody>
    </table>
    <template v-for="list in lists" :key="list.title">
      <h3>{{ list.title }}</h3>
      <ul>
        <li v-for="(item, i) in list.items" :key="i">{{ item }}</li>
      </ul>
    </template>
  </section>
</template>

<style scoped>
.scene-description {
  top: 0;
  left: 0;
}
</style>
