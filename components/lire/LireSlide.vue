<script setup lang="ts">
/** One slide of the reading page: picture or playable simulation, text, notes, source and links. */
import { computed, ref, useTemplateRef, watch } from 'vue'
import { hrefOf } from '../../composables/place.ts'
import { escapeHtml } from '../../composables/html.ts'
import { highlight } from './markup.ts'
import type { ArticleSlide } from './reading.ts'
import RunPicture from './RunPicture.vue'
import Still from './Still.vue'

const props = defineProps<{ slide: ArticleSlide; searchTerms: readonly string[]; isNarrow: boolean }>()
const titleHtml = computed(() => highlight(escapeHtml(props.slide.title), props.searchTerms))
const textHtml = computed(() => highlight(props.slide.textHtml, props.searchTerms))
const captionsHtml = computed(() => props.slide.captionsHtml.map(caption => highlight(caption, props.searchTerms)))
const notesHtml = computed(() => highlight(props.slide.notesHtml, props.searchTerms))
const sourceHtml = computed(() => highlight(escapeHtml(props.slide.source), props.searchTerms))
// Expand the text on a phone, where the picture is too small to read, and during a search.
const isTextExpanded = computed(() => props.isNarrow || props.searchTerms.length > 0)
const label = computed(() => `Diapositive ${props.slide.no} : ${props.slide.title}`)

const picture = useTemplateRef('picture')
const notesElement = useTemplateRef('notesElement')
const stepButtons = () => [...(notesElement.value?.querySelectorAll<HTMLElement>('button.step') ?? [])]

function onNotesClick(event: MouseEvent): void {
  const step = (event.target as Element).closest<HTMLElement>('button.step')
  if (step) void picture.value?.play(Number(step.dataset.click), step)
}

/** Index of the caption that the player shows, or -1 once the reader's actions have left the scenario. */
const currentCue = ref(-1)
watch(
  [currentCue, notesHtml],
  () => {
    for (const step of stepButtons()) {
      if (Number(step.dataset.click) === currentCue.value) step.setAttribute('aria-current', 'step')
      else step.removeAttribute('aria-current')
    }
  },
  { flush: 'post' },
)
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own slides and notes, rendered when it is built -->
<template>
  <article class="lire-slide" :aria-labelledby="slide.anchor">
    <h3 :id="slide.anchor" tabindex="-1">
      <span class="no">{{ slide.no }}</span> <span v-html="titleHtml" />
    </h3>
    <RunPicture
      v-if="slide.inlineScenario"
      ref="picture"
      :slide="slide"
      :scenario="slide.inlineScenario"
      :label="label"
      @cue="currentCue = $event"
    />
    <Still v-else-if="slide.hasPicture || !isNarrow" :route="slide.route" :click="slide.click" :label="label" />
    <details v-if="slide.textHtml || captionsHtml.length > 0" class="words" :open="isTextExpanded">
      <summary>{{ captionsHtml.length > 0 ? 'Le déroulé' : 'Le texte de la diapositive' }}</summary>
      <div v-if="slide.textHtml" class="prose" v-html="textHtml" />
      <ol v-if="captionsHtml.length > 0" class="cues">
        <li v-for="(caption, i) in captionsHtml" :key="i" v-html="caption" />
      </ol>
    </details>
    <div
      v-if="slide.notesHtml"
      ref="notesElement"
      class="spoken-notes prose"
      @click="onNotesClick"
      v-html="notesHtml"
    />
    <footer>
      <p v-if="slide.source" class="source">Source : <span v-html="sourceHtml" /></p>
      <p class="go">
        <a v-if="slide.labPath" class="replay" :href="hrefOf(slide.labPath)"
          >Ouvrir au labo<span class="visually-hidden"> la simulation : {{ slide.title }}</span></a
        >
        <a :href="hrefOf(slide.slidePath)">Voir la diapositive {{ slide.no }}</a>
      </p>
    </footer>
  </article>
</template>

<style scoped>
.lire-slide {
  margin: 0 0 56px;
  scroll-margin-top: 72px;
}
h3 {
  margin: 0 0 12px;
  font-size: 1.35rem;
  line-height: 1.25;
  font-weight: 700;
  text-wrap: balance;
  scroll-margin-top: 104px;
}
.no {
  display: inline-block;
  min-width: 1.6em;
  padding: 0 0.3em;
  margin-right: 0.3em;
  border: 1.5px solid var(--edge);
  border-radius: 6px;
  background: var(--surface);
  font-size: 0.8em;
  font-weight: 600;
  text-align: center;
  font-variant-numeric: tabular-nums;
}
.words {
  margin: 12px 0 0;
  padding: 0 16px;
  border: 1px solid var(--rule);
  border-radius: 8px;
  background: var(--surface);
}
.words[open] {
  padding-bottom: 12px;
}
summary {
  min-height: 44px;
  line-height: 44px;
  margin: 0 -16px;
  padding: 0 16px;
  cursor: pointer;
  font-weight: 600;
  color: var(--ink-soft);
}
.cues {
  margin: 0;
  padding-left: 1.6em;
  list-style: decimal;
}
.cues li {
  margin: 0 0 6px;
  padding-left: 4px;
}
.spoken-notes {
  margin-top: 18px;
}
footer {
  margin-top: 14px;
  font-size: 1rem;
  color: var(--ink-soft);
}
footer p {
  margin: 0 0 8px;
}
.source {
  overflow-wrap: anywhere;
}
.go {
  display: flex;
  flex-wrap: wrap;
  gap: 6px 18px;
  align-items: center;
}
.go a {
  display: inline-block;
  padding: 9px 0;
}
.go .replay {
  padding: 8px 18px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  color: var(--ink);
  font-weight: 600;
  text-decoration: none;
}
.go .replay:hover {
  background: var(--accent-tint);
}
.visually-hidden {
  position: absolute;
  width: 1px;
  height: 1px;
  overflow: hidden;
  clip-path: inset(50%);
  white-space: nowrap;
}
</style>
