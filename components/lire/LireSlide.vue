<script setup lang="ts">
/** The section of one slide in the talk's text. On paper, its links need the deck's public URL. */
import { defineAsyncComponent, onMounted, ref } from 'vue'
import type { Section } from 'virtual:deck-reading'
import { escapeHtml } from '../../composables/html.ts'
import { hrefOf, LAB_PATH, publicHref } from '../../composables/place.ts'
import { useNav } from '../../composables/slidev.ts'
import LireBlocks from './LireBlocks.vue'
import { highlight } from './markup.ts'
import { anchorOf } from './reading.ts'
import { drawnUpTo } from './usePrinting.ts'

const { section } = defineProps<{ section: Section; searchTerms: readonly string[] }>()

const RunAddress = defineAsyncComponent(() => import('../share/RunAddress.vue'))

const anchor = anchorOf(section)
const slidePath = `/${section.aliases[0]}`
const slideUrl = publicHref(slidePath)
const { slides } = useNav()
const scenarioId = ref('')
const labPath = ref(LAB_PATH)
onMounted(async () => {
  if (section.runs === 'none') return
  scenarioId.value = String(slides.value[section.no - 1].meta.slide.frontmatter.scenario)
  const { scenarioFragment } = await import('../../composables/run/story.ts')
  labPath.value = `${LAB_PATH}#${scenarioFragment(scenarioId.value) ?? ''}`
})
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own titles -->
<template>
  <div v-if="section.role === 'omitted'" :id="anchor" class="anchor" tabindex="-1" />
  <article v-else class="lire-slide" :aria-label="section.title">
    <div v-if="section.role === 'opening'" :id="anchor" class="anchor" tabindex="-1" />
    <h3 v-else :id="anchor" class="anchor" tabindex="-1">
      <span class="no">{{ `${section.no} ` }}</span><span v-html="highlight(escapeHtml(section.title), searchTerms)" />
    </h3>
    <LireBlocks :blocks="section.blocks" :section="section" :search-terms="searchTerms" />
    <template v-if="section.role === 'titled'">
      <p class="go screen-only">
        <a :href="hrefOf(slidePath)">Voir la diapositive {{ section.no }}</a>
        <a v-if="section.runs !== 'none'" class="replay" :href="hrefOf(labPath)"
          >Ouvrir au labo<span class="sr-only"> la simulation : {{ section.title }}</span></a
        >
      </p>
      <footer v-if="slideUrl" class="print-only">
        <p>
          En direct : <a :href="slideUrl">{{ slideUrl.replace(/^https?:\/\//, '') }}</a>
        </p>
        <div v-if="scenarioId && section.no <= drawnUpTo" data-waitfor=".qr">
          <RunAddress :scenario-id="scenarioId" :click="0" />
        </div>
      </footer>
    </template>
  </article>
</template>

<style scoped>
.anchor {
  scroll-margin-top: 104px;
}
/* With `break-spaces`, the space at a line break stays in the PDF bookmark. */
h3 {
  margin: 1.4em 0 0.4em;
  font-size: 1.3em;
  line-height: 1.2;
  font-weight: 700;
  white-space: break-spaces;
}
.no {
  margin-right: 0.2em;
  color: var(--ink-quiet);
  font-weight: 400;
}
.go a {
  display: inline-block;
  margin-right: 18px;
  font-size: 1rem;
  line-height: 44px;
}
@media print {
  footer {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 4mm;
    align-items: center;
    color: var(--ink-soft);
    font-size: 8pt;
    break-before: avoid;
    break-inside: avoid;
  }
  footer :deep(.code) {
    width: 22mm;
  }
}
</style>
