<script setup lang="ts">
/** Searchable gallery of the talk's scenarios: a dozen are shown, and a search finds the others. */
import { computed, ref } from 'vue'
import { plural } from '../../sim/ui/numbers.ts'
import { catalogue } from '../player/playback/scenario-lookup.ts'
import { captionsOf } from '../player/playback/story.ts'
import type { Scenario } from '../../sim/ui/run.ts'
import { normalizeForSearch, searchTermsOf } from '../../core/article/normalize.ts'
import { WORLDS } from '../player/worlds.ts'
import { keywordsOf, topicsOf } from './search-keywords.ts'
import { FEATURED } from './stories.ts'
import StoryCard from './StoryCard.vue'

const featured = FEATURED.flatMap(id => catalogue.find(s => s.id === id) ?? [])

const query = ref('')
const searchTerms = computed(() => searchTermsOf(query.value))
const searchTextById = new Map(
  catalogue.map(s => [
    s.id,
    normalizeForSearch([s.title, ...captionsOf(s.id), ...keywordsOf(s), WORLDS[s.world]?.title].join('\n')),
  ]),
)
const matches = computed<readonly Scenario[]>(() =>
  catalogue.filter(s => searchTerms.value.every(word => searchTextById.get(s.id)!.includes(word))),
)
const topics = computed(() => (matches.value.length > 0 ? topicsOf(searchTerms.value) : []))
const countText = ({ length }: readonly Scenario[]) => plural(length, 'histoire', 'histoires')
</script>

<template>
  <main class="gallery">
    <header>
      <p>Pour commencer, en voici {{ featured.length }} sur {{ catalogue.length }}.</p>
      <form role="search" @submit.prevent>
        <label
          >Chercher
          <input
            v-model="query"
            type="search"
            autocomplete="off"
            spellcheck="false"
            placeholder="disque, Kafka, coupure…"
            @keydown.esc="query = ''"
        /></label>
        <output role="status">{{
          searchTerms.length === 0 ? '' : matches.length === 0 ? 'aucune histoire' : countText(matches)
        }}</output>
      </form>
    </header>
    <p v-if="topics.length > 0">Même sans ce mot, sont retenues les histoires avec {{ topics.join(' ou ') }}.</p>
    <ul>
      <li v-for="s in searchTerms.length > 0 ? matches : featured" :key="s.id"><StoryCard :scenario="s" /></li>
    </ul>
  </main>
</template>

<style scoped>
.gallery {
  display: flex;
  flex-direction: column;
  gap: 12px;
}
header,
form {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 14px;
}
header form {
  margin-left: auto;
}
label {
  display: inline-flex;
  align-items: center;
  gap: 8px;
}
input {
  width: min(260px, 60vw);
  height: 40px;
  padding: 0 10px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  font: inherit;
}
input::placeholder {
  color: var(--ink-quiet);
}
output:empty {
  display: none;
}
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(340px, 100%), 1fr));
  gap: 14px;
}
</style>
