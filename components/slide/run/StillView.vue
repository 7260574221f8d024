<script setup lang="ts">
/**
 * Static picture of a run at one cue, with a screen reader description and a link to the lab. The replay player has its
 * own link.
 */
import { computed } from 'vue'
import { briefText } from '../../../sim/ui/numbers.ts'
import type { Frame } from '../../../sim/ui/run.ts'
import type { SlideRun } from '../../player/playback/slide-run.ts'
import SceneDescription from '../../player/narration/SceneDescription.vue'
import { isPortrait, replayLayout } from '../../../composables/replay-state.ts'
import RunPrintLink from '../../share/RunPrintLink.vue'
import StoryLink from '../../share/StoryLink.vue'
import SidePanel from '../../player/panels/SidePanel.vue'
import SlideCaption from '../../player/SlideCaption.vue'
import type { AnyRenderer } from '../../scene/renderer.ts'
import RunScene from '../../player/RunScene.vue'

const { renderer, controller, panel } = defineProps<{
  renderer: AnyRenderer
  controller: SlideRun<unknown>
  frame: Frame<unknown>
  /** Id of a panel, shown under the drawing if it has a strip, else beside it; or `none`. */
  panel: string
}>()

const { caption, step, isViewed } = controller

const focus = computed(() => controller.focusAt(step.value))
const strip = computed(() => renderer.strips?.find(({ id }) => id === panel))
const hasPanel = computed(() => panel !== 'none' && !strip.value)
</script>

<template>
  <div class="still-row">
    <RunScene
      class="still-scene"
      :renderer="renderer"
      :frame="frame"
      :focus="focus"
      :alive="isViewed"
      :narrow="isViewed && isPortrait"
    />
    <SidePanel
      v-if="hasPanel"
      class="still-panel"
      :renderer="renderer"
      :controller="controller"
      :frame="frame"
      :panel="panel"
      :interactive="false"
    />
  </div>
  <div class="run-caption">
    <SlideCaption :text="caption" :cues="controller.captions.value" :announced="isViewed" />
    <RunPrintLink :scenario-id="frame.scenario" :click="step" />
  </div>
  <SceneDescription v-if="isViewed" :renderer="renderer" :frame="frame" still />
  <div v-if="strip" class="still-foot">
    <component :is="strip.component" v-bind="strip.propsOf({ frame, controller, interactive: false })" />
  </div>
  <div v-if="isViewed && !replayLayout" class="still-where">
    <span class="clock">{{ briefText(frame.at) }}</span>
    <StoryLink :scenario="frame.scenario" :at="frame.at" :cue="step" />
  </div>
</template>

<style scoped>
.run-caption {
  order: -1;
}
.still-row {
  flex: 1;
  min-height: 0;
  display: flex;
  gap: 16px;
}
.still-scene {
  flex: 1;
  min-width: 0;
  min-height: 0;
}
.still-panel {
  flex: none;
  width: 256px;
  min-height: 0;
}
.still-foot {
  display: flex;
  min-height: 52px;
  font-size: 16px;
}
/* The clock and link appear over the slide’s source during pointer activity. */
.still-where {
  position: fixed;
  z-index: 5;
  bottom: 0;
  right: 44px;
  display: flex;
  align-items: center;
  gap: 10px;
  font-size: 16px;
  padding: 4px;
  border-radius: 10px;
  background: var(--surface);
}
:root:not(.pointer-active) .still-where:not(:focus-within) {
  opacity: 0;
}
.clock {
  font-family: var(--font-code);
  font-size: 18px;
  line-height: 22px;
  border: 1.5px solid var(--edge);
  border-radius: 8px;
  padding: 1px 10px;
  background: var(--surface);
  white-space: nowrap;
}
</style>
