<script setup lang="ts">
/** Opens a scenario in the lab, in a new tab. Draws nothing if the deck no longer has that scenario. */
import { computed } from 'vue'
import { hrefOfLab } from '../../../composables/place.ts'
import { encodeLink } from '../../../sim/ui/formats.ts'
import { startOf } from '../playback/runs.ts'
import { findScenario } from '../playback/scenario-lookup.ts'

const { scenario, text } = defineProps<{ scenario: string; text: string }>()
const href = computed(() => {
  const found = findScenario(scenario)
  return found && hrefOfLab(encodeLink(startOf(found)))
})
</script>

<template>
  <a v-if="href" :href="href" target="_blank" rel="noopener" @pointerdown.prevent>{{ text }}, au labo</a>
</template>
