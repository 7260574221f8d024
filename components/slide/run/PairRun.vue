<script setup lang="ts">
/**
 * Plays two runs of the same incident side by side: frontmatter `beside:` on the left and `scenario:` on the right.
 * They reach each cue together, and an action applies to both.
 */
import { computed, h } from 'vue'
import { findScenario } from '../../player/playback/scenario-lookup.ts'
import { useSecondRun } from '../../player/pair/useSecondRun.ts'
import { useRun } from '../../player/playback/useRun.ts'
import { isPortrait } from '../../../composables/replay-state.ts'
import { useSlideContext } from '../../../composables/slidev.ts'
import SceneDescription from '../../player/narration/SceneDescription.vue'
import type { SceneProps } from '../../scene/kit/props.ts'
import StoryLink from '../../share/StoryLink.vue'
import type { AnyRenderer } from '../../scene/renderer.ts'
import RunBox from '../../player/RunBox.vue'
import SlidePlayer from './SlidePlayer.vue'
import { useRenderer, WORLDS } from '../../player/worlds.ts'
import PairScene from '../../player/pair/PairScene.vue'
import { pairMenus, type Side } from '../../player/pair/sides.ts'

const { $frontmatter } = useSlideContext()
const run = useRun()
const { frame, error, caption, live, step, digest, showError } = run
/** The left-hand simulation. It follows the time and the user actions of `run`. */
const beside = useSecondRun($frontmatter.beside, run, showError)
const leftFrame = beside.frame
const [left, right] = [useRenderer(() => beside.world, showError), useRenderer(() => run.world, showError)]
/** Two runs of one world are told apart by their scenarios' titles. */
const titles =
  beside.world === run.world
    ? [$frontmatter.beside, $frontmatter.scenario].map(id => findScenario(String(id))?.title ?? '')
    : [beside.world, run.world].map(world => (world ? WORLDS[world].title : ''))

const captions = computed(() => (caption.value ? [beside.captions[step.value], caption.value] : []))
/** Read only once both sides are loaded. */
const sides = (): Side[] => [
  { renderer: left.value!, frame: leftFrame.value!, title: titles[0], caption: captions.value[0] },
  { renderer: right.value!, frame: frame.value!, title: titles[1], caption: captions.value[1] },
]
const scene = (props: SceneProps & { view: unknown }) => h(PairScene, { ...props, sides: sides() })
// Otherwise Vue would attach the listeners a second time.
scene.inheritAttrs = false
/** The right-hand renderer, changed to draw both sides. */
const renderer = computed(
  (): AnyRenderer | null => right.value && { ...right.value, ...pairMenus(sides, beside.accepts), scene },
)
</script>

<template>
  <RunBox :error="error" :frame="frame" :digest="digest">
    <template v-if="frame && leftFrame && left && right && renderer">
      <SceneDescription v-if="live" :renderer="left" :frame="leftFrame" :still="!run.playing.value" />
      <SlidePlayer v-bind="{ run, frame, renderer }" :share-renderer="right" :portrait="live && isPortrait">
        <template v-if="caption" #caption>
          <div class="captions">
            <p v-for="(text, i) in captions" :key="i">{{ text }}</p>
          </div>
        </template>
        <template #more>
          <StoryLink
            v-for="({ scenario, at }, i) in [leftFrame, frame]"
            :key="scenario"
            :scenario="scenario"
            :at="at"
            :cue="step"
            >Au labo : {{ titles[i] }}</StoryLink
          >
        </template>
      </SlidePlayer>
    </template>
  </RunBox>
</template>

<style scoped>
.captions {
  flex: auto;
  display: flex;
  gap: 24px;
}
.run .captions p {
  flex: 1;
  font-size: 26px;
  line-height: 34px;
  text-align: center;
}
</style>
