<script setup lang="ts">
/**
 * The talk's cover; `core/cover.ts` gives any other one a plain layout. A visitor browsing alone gets an interactive
 * cluster and the site's three choices; an audience does not.
 */
import { computed, defineAsyncComponent, ref, useTemplateRef } from 'vue'
import CoverPicture from '../components/slide/cover/CoverPicture.vue'
import CoverVerdict from '../components/slide/cover/CoverVerdict.vue'
import { useFittedText } from '../components/slide/cover/useFittedText.ts'
import Logos from '../components/slide/Logos.vue'
import Speakers from '../components/slide/Speakers.vue'
import type { Verdict } from '../components/scene/renderer.ts'
import { useHasAudience } from '../components/replay/mode.ts'
import { isPortrait, replayLayout } from '../composables/replay-state.ts'
import { useLive } from '../composables/slidev.ts'
import { themeText } from '../composables/theme-config.ts'

const StartChoices = defineAsyncComponent(() => import('../components/site/StartChoices.vue'))

defineOptions({ inheritAttrs: false })

const live = useLive()
const hasAudience = useHasAudience()
/** Outside the player, a cover that names its speakers is the one that they project. */
const alone = computed(
  () => live.value && !hasAudience.value && (replayLayout.value !== null || !themeText('speakers')),
)
const hasLinks = computed(() => alone.value && !replayLayout.value)
const verdict = ref<Verdict | null>(null)
useFittedText(useTemplateRef('cover'), alone)
</script>

<template>
  <div ref="cover" class="slidev-layout cover" :class="$attrs.class">
    <CoverPicture :live="live" :alone="alone" :narrow="isPortrait" @verdict="verdict = $event" />
    <div class="heading" :class="{ 'has-verdict': verdict }">
      <slot /><Speakers :inline="alone" :class="{ raised: alone }" />
      <Logos v-if="!hasLinks" :class="{ lowered: alone }" />
      <CoverVerdict :verdict="verdict" />
      <div v-if="hasLinks" class="start-links"><Logos /><StartChoices compact /></div>
    </div>
  </div>
</template>

<style scoped>
.cover {
  padding: 0;
}

/* Margins can make the slide wider than the drawing. */
.cover > .picture {
  align-self: center;
}

.heading {
  /* The bottom padding reserves the place of the buttons, so the title has one size with and without them. */
  padding: 18px 40px 76px;
}

/* The cluster's status replaces the subtitle. */
.has-verdict > :deep(p:not(.verdict)) {
  display: none;
}

/* On the right, because Slidev's controls appear on the left. */
.start-links {
  position: absolute;
  inset: auto 40px 18px;
  display: flex;
  justify-content: flex-end;
  gap: 12px;
  align-items: center;
}

.heading :deep(h1) {
  margin-left: -4px;
  font-size: 92px;
  line-height: 1;
  letter-spacing: -0.022em;
}

/* The names take the place of the buttons, down to the slide's bottom margin. The title shrinks if they need more. */
.heading .speakers {
  --names-size: 1.5em;

  max-height: 88px;
  margin: 10px 0 -50px;
  /* Letters reach below so tight a line, which would count as an overflow and shrink them. */
  padding-bottom: 4px;
  font-size: 21px;
  line-height: 1.15;
}

/* A visitor's buttons take the bottom, so the names go above the roofs, clear of the cluster's hint. */
.heading .speakers.raised {
  position: absolute;
  inset: 6px 30px auto 360px;
  height: 56px;
  margin: 0;
  text-align: right;
}

.logos {
  position: absolute;
  top: 12px;
  left: 40px;
  max-width: 320px;
  height: 46px;
}

/* The interactive cluster shows its hint in the top corner. */
.logos.lowered {
  top: auto;
  bottom: 21px;
  max-width: 210px;
  height: 40px;
}

/* They take the room that the buttons leave. */
.start-links > .logos {
  position: static;
  min-width: 0;
  height: 40px;
  margin-right: auto;
}

.heading :deep(p) {
  margin-top: 12px;
  color: var(--tone, var(--ink-soft));
  font-size: 25px;
  line-height: 1.25;
  text-wrap: balance;
}
</style>
