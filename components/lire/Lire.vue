<script setup lang="ts">
/** The talk as an article, then its summary and glossary: `/lire` on screen, and the handout once printed. */
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { useEventListener, watchDebounced } from '@vueuse/core'
import SitePage from '../site/SitePage.vue'
import SummaryPages from '../summary/SummaryPages.vue'
import LireContents from './LireContents.vue'
import LireGlossary from './LireGlossary.vue'
import LireHeader from './LireHeader.vue'
import LireSearch from './LireSearch.vue'
import LireSlide from './LireSlide.vue'
import TermCard from './TermCard.vue'
import { searchTermsOf } from './normalize.ts'
import { anchorOf, article, matchesQuery, readingMinutesOf, resolveAnchor, sections } from './reading.ts'
import { usePrinting } from './usePrinting.ts'
import { useReadingPosition } from './useReadingPosition.ts'

const { drawsAllFrames } = defineProps<{ drawsAllFrames?: boolean }>()

// Only a production build has this file.
const licencesUrl = import.meta.env.PROD ? `${import.meta.env.BASE_URL}licences.txt` : ''

const query = ref('')
const debouncedQuery = ref('')
const searchTerms = computed(() => searchTermsOf(debouncedQuery.value))
// Highlighting the whole deck on every keystroke would be slow.
watchDebounced(
  query,
  latestQuery => {
    debouncedQuery.value = latestQuery
  },
  { debounce: 150 },
)
const clearSearch = () => (query.value = debouncedQuery.value = '')
const matchingChapters = computed(() =>
  article.chapters
    .map(chapter => ({ ...chapter, sections: chapter.sections.filter(each => matchesQuery(each, searchTerms.value)) }))
    .filter(chapter => chapter.sections.length > 0),
)
const main = ref<HTMLElement>()
watch(searchTerms, async () => {
  await nextTick()
  if (searchTerms.value.length > 0 && main.value && main.value.getBoundingClientRect().top < 0)
    main.value.scrollIntoView()
})
const matchCount = computed(() => matchingChapters.value.reduce((sum, chapter) => sum + chapter.sections.length, 0))
const { print, isPreparing } = usePrinting(drawsAllFrames, clearSearch)

/** Scrolls to an element and focuses it, without going through the router. */
async function goToAnchor(id: string, scrolls = true): Promise<void> {
  if (!document.getElementById(id) && searchTerms.value.length > 0) {
    clearSearch()
    await nextTick()
  }
  const target = document.getElementById(id)
  if (scrolls) target?.scrollIntoView()
  target?.focus({ preventScroll: true })
}

const termCard = useTemplateRef('termCard')
// `headingId` is the last heading scrolled past. The callback runs on load when no reading position is saved.
const { headingId, savePosition } = useReadingPosition(() => {
  const id = /#([\w-]+)$/.exec(location.href)?.[1]
  // In a prerendered page the browser has already gone there, and the reader perhaps further.
  if (id) void goToAnchor(resolveAnchor(id), scrollY === 0)
})
/** The progress line; empty above the first slide. */
const progressText = computed(() => {
  if (headingId.value === 'glossaire') return 'Glossaire'
  if (headingId.value === 'fiche') return 'Fiche pratique'
  const chapter = article.chapters.find(
    ({ no, sections }) => headingId.value === `chapitre-${no}` || sections.map(anchorOf).includes(headingId.value),
  )
  if (!chapter) return ''
  const no = (chapter.sections.find(each => anchorOf(each) === headingId.value) ?? chapter.sections[0]).no
  return `${no} sur ${sections.length} · encore ${readingMinutesOf(sections.slice(no - 1))} min · ${chapter.label}`
})

/** Handles in-page links: a glossary term opens its definition, and any other link scrolls to its target. */
async function onClick(event: MouseEvent): Promise<void> {
  const link = (event.target as Element).closest<HTMLElement>('a[href^="#"]:not([href^="#/"])')
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  // `detail` is 0 for a click made with the keyboard.
  if (link.matches('.term') && (await termCard.value?.toggle(link, event.detail === 0))) return
  const id = (link.getAttribute('href') as string).slice(1)
  // The URL without its anchor. With hash routing, the `#/lire` part is kept.
  const page = location.href.replace(/#(?!\/).*$|(?<=#\/.*)#.*$/, '')
  // Save the position, so that Back returns to the link.
  savePosition()
  history.pushState({ ...history.state, reading: undefined }, '', `${page}#${id}`)
  await goToAnchor(id)
  savePosition()
}
useEventListener('click', onClick)
</script>

<template>
  <SitePage page="lire" class="lire">
    <template #skip><a class="skip screen-only" href="#contenu">Aller au contenu</a></template>
    <LireHeader :is-preparing="isPreparing" @print="print" />
    <nav class="toc" aria-label="Sommaire">
      <details class="screen-only">
        <summary>Sommaire</summary>
        <LireContents />
      </details>
      <LireContents class="print-only" />
    </nav>
    <LireSearch
      v-model="query"
      class="screen-only"
      :match-count="matchCount"
      :is-searching="searchTerms.length > 0"
      :progress-text="progressText"
    />
    <main id="contenu" ref="main" tabindex="-1">
      <section v-for="chapter in matchingChapters" :key="chapter.no" :aria-labelledby="`chapitre-${chapter.no}`">
        <h2 :id="`chapitre-${chapter.no}`" tabindex="-1">{{ chapter.label }}</h2>
        <LireSlide v-for="each in chapter.sections" :key="each.no" :section="each" :search-terms="searchTerms" />
      </section>
      <p v-if="matchCount === 0" class="nothing">Aucune section ne contient ces mots.</p>
      <section id="fiche" class="summary" aria-label="Fiche pratique" tabindex="-1">
        <h2 class="screen-only">Fiche pratique</h2>
        <SummaryPages :depth="2" />
      </section>
      <LireGlossary />
      <p v-if="licencesUrl" class="screen-only"><a :href="licencesUrl">Licences des logiciels et des polices</a></p>
    </main>
    <TermCard ref="termCard" class="screen-only" />
  </SitePage>
</template>

<style src="./lire.css"></style>
