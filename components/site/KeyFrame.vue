<script setup lang="ts">
/** The scene of a run at one cue. Only the build renders it, for readers without scripts. */
import { loadWorldOf, runOf } from '../../composables/run/runs.ts'
import { cueInstant, frameAt } from '../../sim/run/run.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { loadRenderer } from '../stage/worlds.ts'

const { scenario, cue } = defineProps<{ scenario: Scenario; cue: number }>()

const [{ scene }] = await Promise.all([loadRenderer(scenario.world), loadWorldOf(scenario)])
const run = runOf(scenario, [])
const { view, at } = frameAt(run, cueInstant(run, cue))
</script>

<template>
  <component :is="scene" :view="view" :at="at" :focus="run.cues[cue].focus" :interactive="false" />
</template>
