<script setup lang="ts">
/** Shown once a visitor has acted on a slide's simulation: the lab's banner, and how to share the run. */
import { defineAsyncComponent, shallowRef } from 'vue'
import { applyRepair } from '../player/card/apply-repair.ts'
import { useCard } from '../player/card/useCard.ts'
import type { SlideRun } from '../player/playback/slide-run.ts'
import VerdictLine from '../player/VerdictLine.vue'
import { useRenderer } from '../player/worlds.ts'

const LabLink = defineAsyncComponent(() => import('../share/LabLink.vue'))
const RunShare = defineAsyncComponent(() => import('../share/RunShare.vue'))

const { controller } = defineProps<{ controller: SlideRun<unknown> }>()

const renderer = useRenderer(() => controller.world, reportError)
const { card: banner, confirmRepair } = useCard(() => {
  const frame = controller.frame.value
  return renderer.value && frame && { renderer: renderer.value, run: controller.run(), frame }
})
const isSharing = shallowRef(false)
</script>

<template>
  <div class="replay-card outcome">
    <VerdictLine v-if="banner" v-bind="banner" @repair="applyRepair(controller, confirmRepair())" />
    <div class="actions">
      <button type="button" class="replay-button" @pointerdown.prevent @click="isSharing = true">Partager</button>
      <LabLink class="replay-button" :controller="controller">Labo</LabLink>
    </div>
    <RunShare v-if="isSharing && renderer" :renderer="renderer" :controller="controller" @close="isSharing = false" />
  </div>
</template>

<style scoped>
.replay-card.outcome {
  gap: 4px;
  margin: 0;
  padding: 2px 4px;
  border: 0;
  background: var(--surface);
}
.outcome .verdict-line {
  display: flow-root;
  padding: 2px 6px;
  font-size: inherit;
  overflow-wrap: anywhere;
}
.outcome :deep(.sign) {
  float: left;
  width: 1.1em;
  height: 1.1em;
  margin-right: 4px;
  font-size: inherit;
  line-height: 1.1;
}
.outcome :deep(.rest) {
  font-weight: 400;
}
.outcome :deep(.advice) {
  clear: both;
  width: 100%;
  max-width: none;
  min-height: 44px;
  margin: 2px 0;
  padding: 0 4px;
}
.actions {
  display: flex;
  gap: 4px;
}
.outcome .actions > .replay-button {
  min-height: 44px;
  padding: 0 4px;
  font-size: inherit;
}
@media (--phone-width) and (--short), (--phone-height) {
  .outcome {
    font-size: 14px;
  }
}
/* Beside the banner, the buttons do not depend on its height, and leave it all the room under the picture. */
@media (--upright) {
  .outcome {
    grid-template-columns: 1fr auto;
    align-items: start;
  }
  .actions {
    grid-column: 2;
    flex-direction: column;
  }
}
/* The text takes the whole width, above one row of buttons, so that the slide's title stays in view. */
/* stylelint-disable plugin/no-unsupported-browser-features -- without :has(), the buttons stay beside the text */
@supports selector(:has(*)) {
  @media (--phone-width) and (--short) {
    .outcome {
      position: relative;
      display: block;
    }
    .outcome .verdict-line:not(:has(.advice)) {
      padding-bottom: 50px;
    }
    .outcome :deep(.advice) {
      width: calc(100% - 116px);
    }
    .actions {
      position: absolute;
      inset: auto 10px 8px auto;
      flex-direction: row;
    }
  }
}
/* stylelint-enable plugin/no-unsupported-browser-features */
</style>
