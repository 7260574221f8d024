<script setup lang="ts">
/**
 * Two etcd runs that one member cannot tell apart (frontmatter `seenFrom:`). The slide opens dark, on that member's
 * site alone; a click shows both runs, `beside:` above `scenario:`.
 */
import { computed, useTemplateRef, watchPostEffect } from 'vue'
import { useSlideContext } from '../../../composables/slidev.ts'
import type { EtcdView } from '../../../sim/ui/etcd.ts'
import { usePortrait } from '../../../composables/replay-state.ts'
import SilenceScene from '../../scene/etcd/SilenceScene.vue'
import RunPrintLink from '../../share/RunPrintLink.vue'
import { useRun } from '../../player/playback/useRun.ts'
import RunBox from '../../player/RunBox.vue'
import { useSteadyFlows } from '../../player/useSteadyFlows.ts'
import { useSecondRun } from '../../player/pair/useSecondRun.ts'

const { $frontmatter, $renderContext } = useSlideContext()
const run = useRun<EtcdView>()
const { frame, error, step, digest, isViewed } = run
const beside = useSecondRun($frontmatter.beside, run, run.showError)
const isPortrait = usePortrait()

const views = computed(() => {
  const frames = [beside.frame.value, frame.value]
  return frames.every(Boolean) ? frames.map(each => each!.view as EtcdView) : null
})
const member = $frontmatter.seenFrom!
const problem = computed(() => {
  if (beside.world !== 'etcd' || run.world !== 'etcd') return 'Cette image demande deux scénarios d’etcd.'
  const isDrawable = ({ sites, members }: EtcdView) =>
    sites.length === 2 &&
    members
      .filter(({ site }) => site === sites[1])
      .map(({ name }) => name)
      .join() === member
  return views.value?.every(isDrawable) === false
    ? `Cette image demande deux sites, et ${member} seul sur le second.`
    : ''
})
const isDark = computed(() => step.value === 0 && !error.value && !problem.value)
const description = computed(() =>
  isDark.value ? run.captions.value[0] : `${beside.captions[step.value]} ${run.captions.value[step.value]}`,
)

// The title, header and footer are outside this component, and Slidev has no class that follows the clicks.
const box = useTemplateRef('box')
watchPostEffect(() => box.value?.$el.closest('.slidev-page')?.toggleAttribute('data-dark', isDark.value))
// In the article, the figure around it decides.
if ($renderContext.value !== 'overview') useSteadyFlows(() => isViewed.value, box)
</script>

<template>
  <RunBox ref="box" :error="error || problem" :frame="frame" :digest="digest">
    <template v-if="views && frame">
      <p v-if="isViewed" class="sr-only" aria-live="polite">{{ description }}</p>
      <SilenceScene
        v-bind="{ views, member }"
        :dark="isDark"
        :narrow="isPortrait"
        :label="description"
        :announced="isViewed"
      />
      <RunPrintLink :scenario-id="frame.scenario" :click="step" />
    </template>
  </RunBox>
</template>

<style>
.slidev-page[data-dark] .slidev-layout {
  background: var(--black);
}
.slidev-page[data-dark] :is(h1, .print-link) {
  color: var(--white);
}
.slidev-page[data-dark] :is(.frame-mark, .frame-source, .frame-logos) {
  visibility: hidden;
}
</style>
