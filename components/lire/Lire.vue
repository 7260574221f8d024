<script setup lang="ts">
/** The reading page, `/lire`: each slide's picture, text, notes, source and simulation, then summary and glossary. */
import { computed, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue'
import { useMediaQuery, watchDebounced } from '@vueuse/core'
import reading from 'virtual:deck-reading'
import { siteLegend } from '../../composables/site-names.ts'
import { hasOneSpeaker } from '../../composables/voices.ts'
import { hrefOf } from '../../composables/place.ts'
import { useResumeLink } from '../../composables/replay/useResumeLink.ts'
import { configs, slidesTitle, useNav } from '../../composables/slidev.ts'
import { searchTermsOf } from './normalize.ts'
import { chapterLabel } from '../frame/chapters.ts'
import VoicesLegend from '../frame/VoicesLegend.vue'
import SummaryContent from '../summary/SummaryContent.vue'
import LireCover from './LireCover.vue'
import LireGlossary from './LireGlossary.vue'
import LireSearch from './LireSearch.vue'
import LireSlide from './LireSlide.vue'
import TermCard from './TermCard.vue'
import { unescapeHtml } from './markup.ts'
import { readingChapters, matchesQuery, readingMinutesOf, resolveAnchor } from './reading.ts'
import { useReadingPosition } from './useReadingPosition.ts'
import { BREAKPOINTS } from '../../composables/breakpoints.ts'

const { slides } = useNav()
/** Label and path of the link that plays the talk from where the visitor left it. */
const resumeLink = useResumeLink()
const description = unescapeHtml(String(configs.info || '').replace(/<[^>]+>/g, '')).trim()
// Only a production build has this file.
const licencesUrl = import.meta.env.PROD ? `${import.meta.env.BASE_URL}licences.txt` : ''
const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
const chapters = computed(() => readingChapters(slides.value))
const hasNotes = computed(() => chapters.value.some(chapter => chapter.slides.some(slide => slide.notesHtml !== '')))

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
const matchingChapters = computed(() =>
  chapters.value
    .map(chapter => ({ ...chapter, slides: chapter.slides.filter(slide => matchesQuery(slide, searchTerms.value)) }))
    .filter(chapter => chapter.slides.length > 0),
)
const main = ref<HTMLElement>()
watch(searchTerms, async () => {
  await nextTick()
  if (searchTerms.value.length > 0 && main.value && main.value.getBoundingClientRect().top < 0)
    main.value.scrollIntoView()
})
const matchCount = computed(() => matchingChapters.value.reduce((sum, chapter) => sum + chapter.slides.length, 0))

/** Scrolls to an element and focuses it, without going through the router. */
async function goToAnchor(id: string): Promise<boolean> {
  if (!document.getElementById(id) && searchTerms.value.length > 0) {
    query.value = debouncedQuery.value = ''
    await nextTick()
  }
  const target = document.getElementById(id)
  target?.scrollIntoView()
  target?.focus({ preventScroll: true })
  return target !== null
}

const termCard = useTemplateRef('termCard')
// `headingId` is the last heading scrolled past. The callback runs on load when no reading position is saved.
const { headingId, savePosition } = useReadingPosition(() => {
  const id = /#([\w-]+)$/.exec(location.href)?.[1]
  if (id) void goToAnchor(resolveAnchor(id, slides.value))
})
const allSlides = computed(() => chapters.value.flatMap(chapter => chapter.slides))
const readingMinutes = computed(() => readingMinutesOf(allSlides.value))
/** The progress line; empty above the first slide. */
const progressText = computed(() => {
  if (headingId.value === 'glossaire') return 'Glossaire'
  if (headingId.value === 'fiche') return 'Fiche pratique'
  const chapter = chapters.value.find(
    ({ no, slides }) => headingId.value === `chapitre-${no}` || slides.some(({ anchor }) => anchor === headingId.value),
  )
  if (!chapter) return ''
  const index = Math.max(
    allSlides.value.indexOf(chapter.slides[0]),
    allSlides.value.findIndex(({ anchor }) => anchor === headingId.value),
  )
  return `${index + 1} sur ${allSlides.value.length} · encore ${readingMinutesOf(allSlides.value.slice(index))} min · ${chapter.title}`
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

onMounted(() => {
  document.title = `${slidesTitle} : à lire`
})
</script>

<template>
  <div class="lire" lang="fr" @click="onClick">
    <a class="skip" href="#contenu">Aller au contenu</a>
    <header>
      <h1>{{ slidesTitle }}</h1>
      <LireCover v-if="isNarrow"
        ><p>{{ description }}</p></LireCover
      >
      <p v-else>{{ description }}</p>
      <p class="ways">
        <a class="watch" :href="hrefOf(resumeLink.playerPath)">{{ resumeLink.label }}</a>
        <a :href="hrefOf('/labo')">Ouvrir le labo</a> <a href="#fiche">Fiche pratique</a>
        <a href="#glossaire">Glossaire</a>
      </p>
      <p v-if="hasNotes">
        Une conférence{{ hasOneSpeaker() ? '' : ' à deux' }}, à lire en {{ readingMinutes }} minutes environ : chaque
        image, puis ce qui s’y dit. Marquée ▶, elle se joue. Un mot souligné s’explique.
      </p>
      <p v-if="siteLegend()">Sites : {{ siteLegend() }}.</p>
      <VoicesLegend v-if="hasNotes" />
      <p v-if="!hasNotes" class="without">
        Cette version est publiée sans les notes : elle montre les diapositives, non ce qui s’y dit.
      </p>
    </header>
    <nav aria-label="Sommaire">
      <details :open="!isNarrow">
        <summary>Sommaire</summary>
        <ol>
          <li v-for="chapter in chapters" :key="chapter.no">
            <a :href="`#chapitre-${chapter.no}`">{{ chapterLabel(chapter) }}</a>
            <ol>
              <li v-for="slide in chapter.slides" :key="slide.no">
                <a :href="`#${slide.anchor}`">{{ slide.no }}. {{ slide.title }}</a>
              </li>
            </ol>
          </li>
        </ol>
      </details>
    </nav>
    <LireSearch
      v-model="query"
      :match-count="matchCount"
      :is-searching="searchTerms.length > 0"
      :progress-text="progressText"
    />
    <main id="contenu" ref="main" tabindex="-1">
      <section v-for="chapter in matchingChapters" :key="chapter.no" :aria-labelledby="`chapitre-${chapter.no}`">
        <h2 :id="`chapitre-${chapter.no}`" tabindex="-1">{{ chapterLabel(chapter) }}</h2>
        <LireSlide
          v-for="slide in chapter.slides"
          :key="slide.no"
          :slide="slide"
          :search-terms="searchTerms"
          :is-narrow="isNarrow"
        />
      </section>
      <p v-if="matchCount === 0" class="nothing">Aucune diapositive ne contient ces mots.</p>
      <section aria-labelledby="fiche">
        <h2 id="fiche" tabindex="-1">Fiche pratique</h2>
        <SummaryContent v-for="(page, i) in reading.summary" :key="i" :page="page" online />
      </section>
      <LireGlossary />
      <p v-if="licencesUrl"><a :href="licencesUrl">Licences des logiciels et des polices</a></p>
    </main>
    <TermCard ref="termCard" />
  </div>
</template>

<style src="./lire.css"></style>
