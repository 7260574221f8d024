<script setup lang="ts">
/** After a gesture, no card describes the picture. This does, from the frame that is shown. */
import { computed, useTemplateRef } from 'vue'
import type { DrawnPart } from '../../../sim/ui/architecture.ts'
import { listText } from '../../scene/topology/labels.ts'
import { partText, promotableOf, stoppedPartsOf, type LabView } from './drawn-parts.ts'
import { consequenceText, headlineText } from './frame-text.ts'
import type { Playing } from './usePlayedTrial.ts'

const { playing } = defineProps<{ playing: Playing }>()
const emit = defineEmits<{ promote: [replica: DrawnPart] }>()
const { frame, renderer, isPlaying } = playing

const root = useTemplateRef('root')
const status = computed(() => {
  if (!frame.value || !renderer.value) return null
  const view = frame.value.view as LabView
  return {
    verdict: headlineText(view, renderer.value.verdictOf(view, frame.value.at)),
    stopped: listText(stoppedPartsOf(view).map(partText)),
    consequence: consequenceText(view),
    replica: promotableOf(view),
  }
})

/** The button disappears, so the focus goes to the text that replaces it. */
function promote(replica: DrawnPart): void {
  root.value?.focus({ preventScroll: true })
  emit('promote', replica)
}
</script>

<template>
  <div ref="root" class="gesture-status lab-buttons" role="status" tabindex="-1" :aria-busy="isPlaying">
    <p v-if="status">
      <b>{{ status.verdict }}</b> <span>{{ status.consequence }}</span>
      <span v-if="status.stopped"> À l’arrêt, jusqu’à un autre appui&nbsp;: {{ status.stopped }}.</span>
      <span v-if="frame?.refusal"> Un geste est resté sans effet. {{ frame.refusal }}</span>
    </p>
    <button v-if="status?.replica" type="button" @click="promote(status.replica)">
      Promouvoir {{ partText(status.replica) }}
    </button>
  </div>
</template>

<style scoped>
.gesture-status {
  min-height: 56px;
  padding: 4px 10px;
  border-radius: 10px;
  outline: none;
  background: var(--accent-tint);
  line-height: 1.3;
}
p {
  flex: 1 1 20em;
}
.gesture-status > button {
  min-height: 44px;
  font-weight: 700;
}
</style>
