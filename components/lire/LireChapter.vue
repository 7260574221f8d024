<script setup lang="ts">
/** A chapter of the talk's text. The appendix is folded. */
import type { Article } from 'virtual:deck-reading'
import { plural } from '../../sim/kernel/plural.ts'
import GradualPart from './GradualPart.vue'
import LireFold from './LireFold.vue'
import LireSlide from './LireSlide.vue'
import { readingMinutesOf } from './reading.ts'

defineProps<{ chapter: Article['chapters'][number]; searchTerms: readonly string[] }>()

const summaryOf = ({ sections }: Article['chapters'][number]) =>
  `${plural(sections.filter(({ role }) => role === 'titled').length, 'sujet', 'sujets')} pour aller plus loin, ${readingMinutesOf(sections)}\u00A0min`
</script>

<template>
  <section class="chapter" :aria-labelledby="`chapitre-${chapter.no}`">
    <h2 :id="`chapitre-${chapter.no}`" tabindex="-1">
      <a class="heading-link" :href="`#chapitre-${chapter.no}`">{{ chapter.label }}</a>
    </h2>
    <LireFold v-if="chapter.isAppendix" :label="summaryOf(chapter)">
      <GradualPart v-for="each in chapter.sections" :key="each.no" :slide-no="each.no">
        <LireSlide :section="each" :search-terms="searchTerms" />
      </GradualPart>
    </LireFold>
    <GradualPart v-for="each in chapter.sections" v-else :key="each.no" :slide-no="each.no">
      <LireSlide :section="each" :search-terms="searchTerms" />
    </GradualPart>
  </section>
</template>
