<script setup lang="ts">
/** Marks the end of the main text, and on screen sends the reader to the lab. */
import { hrefOf, hrefOfLab } from '../../composables/place.ts'
import { printedAfterStory } from './contents.ts'
</script>

<template>
  <p v-if="printedAfterStory.length > 0" class="story-end print-only">
    <b>Le récit s’arrête ici.</b> La suite reprend d’autres sujets de la conférence, à lire selon vos besoins.
  </p>
  <section id="fin" class="lire-end screen-only" aria-label="Fin du texte" tabindex="-1">
    <strong><a :href="hrefOfLab()">Testez votre architecture au labo</a></strong>
    <p>
      Placez vos control planes, éteignez un site, puis coupez le lien. Vous pouvez aussi
      <a :href="hrefOf('/chez-vous')">examiner votre vrai cluster</a>.
    </p>
    <p>Le texte s’arrête ici. Ce qui suit se déplie au besoin.</p>
  </section>
</template>

<style scoped>
.lire-end {
  margin: 2em 0 1em;
  padding: 0.9em 1em 1em;
  border-radius: 10px;
  background: var(--warning-tint);
  text-align: center;
  scroll-margin-top: 56px;
}
.story-end {
  width: 176mm;
  margin: 5mm 17mm 0;
  text-align: center;
}
strong {
  font-size: 1.55em;
}
</style>
