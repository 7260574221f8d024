<script setup lang="ts">
/** Gallery card linking to a scenario. Its thumbnail is computed when the card nears the viewport. */
import { shallowRef, useTemplateRef } from 'vue'
import { useElementVisibility, whenever } from '@vueuse/core'
import { startOf } from '../player/playback/runs.ts'
import { labHref } from '../share/sharing.ts'
import { captionsOf } from '../player/playback/story.ts'
import RunScene from '../player/RunScene.vue'
import type { Scenario } from '../../sim/ui/run.ts'
import { loadThumbnail, type Thumbnail } from './thumbnail.ts'

const { scenario } = defineProps<{ scenario: Scenario }>()
const href = labHref(startOf(scenario))
const isNearViewport = useElementVisibility(useTemplateRef('card'), { rootMargin: '200px 0px' })
const thumbnail = shallowRef<Thumbnail | null>(null)

// On failure the card keeps its text. The error is reported when the scenario is opened.
whenever(isNearViewport, async () => (thumbnail.value = await loadThumbnail(scenario).catch(() => null)))
</script>

<template>
  <a ref="card" :href="href">
    <span class="picture" aria-hidden="true" inert>
      <RunScene v-if="isNearViewport && thumbnail" :renderer="thumbnail.renderer" :frame="thumbnail.frame" />
    </span>
    <strong>{{ scenario.title }}</strong>
    <span>{{ thumbnail?.cue.caption ?? captionsOf(scenario.id)[0] }}</span>
  </a>
</template>

<style scoped>
a {
  display: flex;
  flex-direction: column;
  gap: 4px;
  height: 100%;
  padding: 12px;
  border: 2px solid var(--ink);
  border-radius: 12px;
  background: var(--surface);
}
a:hover {
  background: var(--accent-tint);
}
a:focus-visible {
  outline: 3px solid var(--accent);
  outline-offset: 2px;
}
strong {
  font-size: 19px;
  line-height: 1.25;
}
.picture {
  display: block;
  aspect-ratio: 1168 / 540;
  overflow: hidden;
  contain: strict;
  pointer-events: none;
}
.picture :deep(.scene) {
  display: block;
  width: 100%;
  height: 100%;
  max-height: none;
}
</style>
