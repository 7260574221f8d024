<script setup lang="ts">
/** The top of the talk's text, which is the handout's title page. */
import { useMounted } from '@vueuse/core'
import { hrefOf, publicUrl } from '../../composables/place.ts'
import { useResumeLink } from '../../composables/replay/useResumeLink.ts'
import { siteLegend } from '../../composables/site-names.ts'
import { slidesTitle } from '../../composables/slidev.ts'
import { themeText } from '../../composables/theme-config.ts'
import Logos from '../frame/Logos.vue'
import Speakers from '../frame/Speakers.vue'
import LireBlocks from './LireBlocks.vue'
import LireCover from './LireCover.vue'
import { article, readingMinutesOf, sections } from './reading.ts'

defineProps<{ isPreparing: boolean }>()
defineEmits<{ print: [] }>()
const resumeLink = useResumeLink()
const isMounted = useMounted()

const facts = themeText('facts')
</script>

<template>
  <header>
    <Logos v-if="isMounted" class="print-only" />
    <h1>{{ slidesTitle }}</h1>
    <LireCover
      ><p>{{ article.description }}</p></LireCover
    >
    <Speakers />
    <section v-if="article.shortAnswer.length > 0" id="reponse" class="short-answer" tabindex="-1">
      <h2>La réponse courte</h2>
      <LireBlocks :blocks="article.shortAnswer" :section="sections[0]" :search-terms="[]" />
    </section>
    <p class="ways screen-only">
      <a class="watch" :href="hrefOf(resumeLink.playerPath)">{{ resumeLink.label }}</a>
      <a href="#fiche">Fiche pratique</a> <a href="#glossaire">Glossaire</a>
      <button type="button" aria-live="polite" @click="$emit('print')">
        {{ isPreparing ? 'Patientez…' : 'Imprimer' }}
      </button>
    </p>
    <p class="screen-only">
      À lire en {{ readingMinutesOf(sections) }} minutes environ. Les simulations se jouent, et un mot souligné de
      points s’explique.
    </p>
    <p v-if="siteLegend()">Sites : {{ siteLegend() }}.</p>
    <p v-if="article.lacksSpeech">
      Cette version est publiée sans les notes : certaines diapositives n’y sont pas commentées.
    </p>
    <p class="facts print-only">
      {{ facts }}
      <template v-if="publicUrl()"
        >En ligne : <a :href="publicUrl()">{{ publicUrl() }}</a>.</template
      >
    </p>
  </header>
</template>

<style scoped>
.facts {
  color: var(--ink-soft);
  font-size: 10pt;
}
</style>
