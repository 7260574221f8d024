<script setup lang="ts">
/** For each chance that changes the outcome, says what it is, and lets the visitor play it either way. */
import { computed } from 'vue'
import { chancesThat, isReversed, reverse, type Architecture, type Ending } from '../../../sim/ui/architecture.ts'
import type { Outcome } from '../../../sim/ui/catalogue.ts'
import { databaseFileOf, hrefOfFile } from './settings-files.ts'
import { REMEDY_LABELS } from './wording.ts'

const { architecture, outcome } = defineProps<{ architecture: Architecture; outcome: Outcome }>()
const ending = defineModel<Ending>({ required: true })

const LABELS = {
  router: 'Tant que la VIP est des deux côtés, le routeur suit par hasard',
  operator: 'Par hasard, l’opérateur de la base est actif sur',
  connection: 'Par hasard, le primaire est connecté à l’API server de',
}

const differ = (a: Outcome, b: Outcome) => a.api !== b.api || a.shop !== b.shop || a.databaseLoss !== b.databaseLoss

const choices = computed(() =>
  chancesThat(outcome, differ).map(chance => {
    const usualSite = chance === 'router' ? architecture.entrySite : 'A'
    const sites = ['A', 'B'].map(site => ({
      site,
      isPlayed: (site !== usualSite) === isReversed(chance, ending.value),
    }))
    return { chance, sites }
  }),
)
const doesPrimaryStop = computed(
  () => isReversed('connection', ending.value) && choices.value.some(({ chance }) => chance === 'connection'),
)
const file = computed(() => databaseFileOf(architecture))
</script>

<template>
  <div
    v-for="{ chance, sites } in choices"
    :key="chance"
    class="ending lab-buttons"
    role="group"
    :aria-label="LABELS[chance]"
  >
    <span aria-hidden="true">{{ LABELS[chance] }}</span>
    <button
      v-for="{ site, isPlayed } in sites"
      :key="site"
      type="button"
      :aria-pressed="isPlayed"
      @click="isPlayed || (ending = reverse(chance, ending))"
    >
      {{ site }}
    </button>
  </div>
  <p v-if="doesPrimaryStop">
    Privé à la fois de cet API server et de son réplica, le primaire se croit coupé de tout, et s’arrête.
    <template v-if="!architecture.remedies.includes(file.remedy)">
      Avec <a :href="hrefOfFile(file.name)" download>{{ file.name }}</a>, les ventes reprennent plus tôt. Cochez
      <span>«&nbsp;{{ REMEDY_LABELS[file.remedy] }}&nbsp;»</span>&nbsp;: le labo applique alors aussi ce fichier.
    </template>
  </p>
</template>

<style scoped>
a {
  color: var(--accent-text);
  text-decoration: underline;
}
.ending.lab-buttons {
  flex-wrap: nowrap;
  margin-block: 0 4px;
}
.ending.lab-buttons > button {
  flex: none;
  justify-content: center;
  width: 44px;
  font-weight: 700;
}
</style>
