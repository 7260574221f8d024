<script setup lang="ts">
/** The whole scene of one architecture of the comparison, `time` µs after the failure. */
import { useTrialFrame, type Trial } from './trials.ts'
import { useIsUpright, useScrolling } from '../viewport.ts'
import { useRenderer } from '../../player/worlds.ts'
import RunScene from '../../player/RunScene.vue'

const { trial, time } = defineProps<{ trial: Trial; time: number; isPaused: boolean }>()

const isUpright = useIsUpright()
const { isScrolling } = useScrolling()
const { frame, error } = useTrialFrame(
  () => trial,
  () => time,
)
const renderer = useRenderer(
  () => frame.value?.world,
  () => (error.value = 'Le dessin n’a pas pu être chargé.'),
)
</script>

<template>
  <p v-if="error" role="alert">{{ error }}</p>
  <RunScene
    v-else-if="frame && renderer"
    :renderer="renderer"
    :frame="frame"
    :alive="!isPaused && !isScrolling"
    messages="protocol"
    :narrow="isUpright"
    shows-control-plane
  />
  <p v-else role="status">Calcul de la simulation…</p>
</template>

<style scoped>
p {
  padding-top: 3em;
  text-align: center;
}
</style>
