<script setup lang="ts">
/** Links to the challenges: puzzles that visitors solve by acting on a simulated cluster. */
import { challenges } from './challenges.ts'
import { useWonChallenges } from './won-challenges.ts'
import { hrefOfLab } from '../../composables/place.ts'

defineProps<{ current: string }>()
const wonIds = useWonChallenges()
</script>

<template>
  <nav class="lab-buttons" aria-label="Tous les défis">
    <strong>Défis</strong>
    <a
      v-for="({ scenario }, i) in challenges"
      :key="scenario.id"
      :href="hrefOfLab(scenario.id)"
      :aria-current="scenario.id === current"
      ><span>{{ i + 1 }}. {{ scenario.title }}</span
      ><span v-if="wonIds.includes(scenario.id)" role="img" aria-label="gagné">&nbsp;✓</span></a
    >
  </nav>
</template>

<style scoped>
nav > a {
  padding-inline: 8px;
  font-size: 15px;
}
@media (--narrow) {
  strong {
    flex-basis: 100%;
  }
  a {
    flex: 1 1 40%;
    line-height: 1.15;
  }
}
</style>
