<script setup lang="ts">
/**
 * The talk as an article, then its sources, summary and glossary: `/lire` on screen. Once printed it is the handout,
 * which has the summary's sheets around its chapters.
 */
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { refDebounced, useEventListener } from '@vueuse/core'
import PaperContents from './handout/PaperContents.vue'
import SitePage from '../site/SitePage.vue'
import SummaryPages from './summary/SummaryPages.vue'
import SummarySheets from './summary/SummarySheets.vue'
import { closingSheets, openingSheets } from './summary/parts.ts'
import GradualPart from './GradualPart.vue'
import ArticleChapter from './ArticleChapter.vue'
import ArticleEnd from './ArticleEnd.vue'
import ArticleFold from './ArticleFold.vue'
import ArticleGlossary from './ArticleGlossary.vue'
import ArticleHeader from './ArticleHeader.vue'
import ArticleMenu from './ArticleMenu.vue'
import ArticleSources from './ArticleSources.vue'
import TermCard from './TermCard.vue'
import { searchTermsOf } from '../../core/article/normalize.ts'
import { showFirstMatch } from './first-match.ts'
import { article, mainSections, resolveAnchor } from './reading.ts'
import { unfold } from './unfold.ts'
import { useGradualRender } from './useGradualRender.ts'
import { hasPaperFigures, usePrinting } from './usePrinting.ts'
import { addressOf, useReadingPosition } from './useReadingPosition.ts'

const { drawsAllFrames } = defineProps<{ drawsAllFrames?: boolean }>()

// Only a production build has this file.
const licencesUrl = import.meta.env.PROD ? `${import.meta.env.BASE_URL}licences.txt` : ''

const isPrerendered = import.meta.env.SSR
const { isComplete, renderAll } = useGradualRender(drawsAllFrames)

const query = ref('')
// Highlighting the whole text on every keystroke would be slow.
const debouncedQuery = refDebounced(query, 150)
const searchTerms = computed(() => searchTermsOf(query.value && debouncedQuery.value))
const { print, isPreparing } = usePrinting(drawsAllFrames, () => {
  query.value = ''
  renderAll()
})

/** Scrolls to an element and focuses it, without going through the router. */
function goToAnchor(id: string, scrolls = true): void {
  const target = document.getElementById(id)
  const wasFolded = target !== null && unfold(target)
  if (scrolls || wasFolded) target?.scrollIntoView()
  target?.focus({ preventScroll: true })
}

const termCard = useTemplateRef('termCard')
// `headingId` is the last heading scrolled past.
const { headingId, savePosition } = useReadingPosition(cause => void goToAddress(cause))

async function goToAddress(cause: 'load' | 'navigation'): Promise<void> {
  const id = /#([\w-]+)$/.exec(location.href)?.[1]
  if (!id) return
  renderAll()
  await nextTick()
  // On loading a prerendered page, the browser has already gone there, and the reader perhaps further.
  goToAnchor(resolveAnchor(id), cause === 'navigation' || scrollY === 0)
}

/** Handles in-page links: a term or a source opens in place, and any other link scrolls to its target. */
async function onClick(event: MouseEvent): Promise<void> {
  const link = (event.target as Element).closest<HTMLElement>('a[href^="#"]:not([href^="#/"])')
  if (!link || link.closest('.prerendered') || event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  // `detail` is 0 for a click made with the keyboard, which could not reach the links of a source in the card.
  const isByKeyboard = event.detail === 0
  const opensInPlace = link.matches(isByKeyboard ? '.term' : '.term, .source-call')
  if (opensInPlace && (await termCard.value?.toggle(link, isByKeyboard))) return
  renderAll()
  await nextTick()
  const id = (link.getAttribute('href') as string).slice(1)
  // Save the position, so that Back returns to the link.
  savePosition()
  history.pushState({ ...history.state, reading: undefined }, '', addressOf(id))
  goToAnchor(id)
  if (link.closest('.results')) showFirstMatch(document.getElementById(id)!, searchTerms.value)
  savePosition()
}
useEventListener('click', onClick)
</script>

<template>
  <SitePage page="lire" class="lire" :class="{ prerendered: isPrerendered }" :is-partial="!isComplete">
    <template #skip><a class="skip screen-only" href="#contenu">Aller au contenu</a></template>
    <GradualPart><ArticleHeader :is-preparing="isPreparing" @print="print" /></GradualPart>
    <GradualPart>
      <ArticleMenu v-model="query" class="screen-only" :heading-id="headingId" :search-terms="searchTerms" />
    </GradualPart>
    <SummarySheets v-if="hasPaperFigures" :sheets="openingSheets" :depth="1" />
    <GradualPart :slide-no="Infinity"><PaperContents /></GradualPart>
    <main id="contenu" tabindex="-1">
      <GradualPart v-for="chapter in article.chapters" :key="chapter.no" :slide-no="chapter.sections[0].no">
        <ArticleChapter :chapter="chapter" :search-terms="searchTerms" />
        <GradualPart v-if="chapter.sections.at(-1) === mainSections.at(-1)" :slide-no="chapter.sections.at(-1)!.no">
          <ArticleEnd />
        </GradualPart>
      </GradualPart>
      <SummarySheets v-if="hasPaperFigures" :sheets="closingSheets" :depth="1" />
      <GradualPart :slide-no="Infinity"><ArticleSources /></GradualPart>
      <GradualPart :slide-no="Infinity">
        <section
          id="fiche"
          class="summary"
          :class="{ 'screen-only': hasPaperFigures }"
          aria-label="Fiche pratique"
          tabindex="-1"
        >
          <h2 class="screen-only"><a class="heading-link" href="#fiche">Fiche pratique</a></h2>
          <ArticleFold label="L’architecture à choisir, les réglages, le guide de reprise">
            <SummaryPages :depth="2" :has-sheets="hasPaperFigures" :search-terms="searchTerms" />
          </ArticleFold>
        </section>
      </GradualPart>
      <GradualPart :slide-no="Infinity">
        <ArticleGlossary />
        <p v-if="licencesUrl" class="screen-only">
          <a :href="licencesUrl">Licences des logiciels et des polices</a>
        </p>
      </GradualPart>
    </main>
    <GradualPart><TermCard ref="termCard" class="screen-only" /></GradualPart>
  </SitePage>
</template>

<style src="./article.css"></style>
<style src="./handout/booklet.css"></style>
