<script setup lang="ts">
/**
 * The A4 handout that `npm run export` prints: the summary, a table of contents, then each slide with its notes, and
 * each simulation caption by caption.
 *
 * Rows are first measured without their slide pictures, then paginated. One sheet is one page, so page numbers are
 * known before printing.
 */
import { computed, nextTick, onMounted, shallowRef, useTemplateRef } from 'vue'
import reading from 'virtual:deck-reading'
import { siteLegend } from '../../composables/site-names.ts'
import { configs, slidesTitle, useNav } from '../../composables/slidev.ts'
import type { SlideRoute } from '../../composables/slidev.ts'
import { slideAlias, publicUrl } from '../../composables/place.ts'
import { themeText } from '../../composables/theme-config.ts'
import { chapterLabel, groupByChapter } from '../frame/chapters.ts'
import { unescapeHtml } from '../lire/markup.ts'
import Speakers from '../frame/Speakers.vue'
import VoicesLegend from '../frame/VoicesLegend.vue'
import SummarySheets from '../summary/SummarySheets.vue'
import HandoutSheet from './HandoutSheet.vue'
import HandoutRow from './HandoutRow.vue'
import PaperDocument from './PaperDocument.vue'
import { GAP_MM, CONTENT_HEIGHT_MM, paginate } from './sheets.ts'
import { rowsOf, titleOf } from './steps.ts'
import type { Row } from './steps.ts'

const { slides } = useNav()
const CONTENTS_PAGE = reading.summary.length + 1
const FIRST_SLIDE_PAGE = CONTENTS_PAGE + 1
const CONTENT_WIDTH_MM = 186
const description = unescapeHtml(String(configs.info || '').replace(/<[^>]+>/g, '')).trim()
const facts = themeText('facts')
const deckUrl = publicUrl()

const chapters = computed(() => groupByChapter(slides.value))
const rows = computed(() => slides.value.flatMap(rowsOf))
const sheets = shallowRef<readonly (readonly Row[])[]>([])
const pageOf = (route: SlideRoute) =>
  FIRST_SLIDE_PAGE + sheets.value.findIndex(sheet => sheet.some(([step]) => step.route === route))

const measurer = useTemplateRef('measurer')
const contents = useTemplateRef('contents')
onMounted(async () => {
  const rowElements = [...measurer.value!.children] as HTMLElement[]
  // Force a layout first: that is what starts loading the fonts.
  const measureHeights = () => rowElements.map(row => row.getBoundingClientRect().height)
  measureHeights()
  await document.fonts.ready
  const pxPerMm = measurer.value!.getBoundingClientRect().width / CONTENT_WIDTH_MM
  sheets.value = paginate(measureHeights(), CONTENT_HEIGHT_MM * pxPerMm, GAP_MM * pxPerMm).map(({ from, to }) =>
    rows.value.slice(from, to),
  )
  await nextTick()
  fitContents()
})

/** Shrinks the table of contents until it fits the title sheet, for a deck with many more slides. */
function fitContents(): void {
  const nav = contents.value!
  const footerTop = nav.nextElementSibling!.getBoundingClientRect().top
  for (let fontSizePt = 9; fontSizePt >= 5 && nav.getBoundingClientRect().bottom > footerTop; fontSizePt -= 0.5)
    nav.style.fontSize = `${fontSizePt}pt`
}
</script>

<template>
  <PaperDocument>
    <div v-if="sheets.length === 0" ref="measurer" class="measurer" :style="{ width: `${CONTENT_WIDTH_MM}mm` }">
      <HandoutRow v-for="(row, i) in rows" :key="i" :row="row" :shows-frame="false" />
    </div>
    <template v-else>
      <SummarySheets />
      <section class="sheet title-sheet">
        <h1>{{ slidesTitle }}</h1>
        <p class="info">{{ description }}</p>
        <Speakers />
        <p class="facts">
          {{ facts
          }}<template v-if="deckUrl">
            En ligne : <a :href="deckUrl">{{ deckUrl }}</a>.</template
          >
        </p>
        <p v-if="siteLegend()" class="facts">Sites : {{ siteLegend() }}.</p>
        <VoicesLegend class="facts" />
        <nav ref="contents" aria-label="Sommaire">
          <section v-for="chapter in chapters" :key="chapter.no">
            <strong>{{ chapterLabel(chapter) }}</strong>
            <a v-for="route in chapter.routes" :key="route.no" :href="`#diapositive-${slideAlias(route)}`">
              <span>{{ titleOf(route) }}</span><span>{{ pageOf(route) }}</span>
            </a>
          </section>
        </nav>
        <footer>
          <span /><span>{{ CONTENTS_PAGE }}</span>
        </footer>
      </section>
      <HandoutSheet v-for="(sheet, i) in sheets" :key="i" :rows="sheet" :page="FIRST_SLIDE_PAGE + i" /> </template
  ></PaperDocument>
</template>

<style>
.handout .measurer {
  visibility: hidden;
}
.title-sheet h1 {
  font-size: 34pt;
  font-weight: 700;
  line-height: 1.1;
  margin: 4mm 0 3mm;
}
.title-sheet .info {
  font-size: 14pt;
  margin: 0 0 2mm;
}
.title-sheet .facts {
  font-size: 10pt;
  color: var(--ink-soft);
  margin: 0 0 7mm;
}
.title-sheet nav {
  columns: 2;
  column-gap: 9mm;
  font-size: 9.3pt;
  line-height: 1.36;
}
.title-sheet nav section {
  break-inside: avoid;
  margin-bottom: 3.4mm;
}
.title-sheet nav strong {
  display: block;
  font-size: 10.4pt;
}
.title-sheet nav a {
  display: flex;
  justify-content: space-between;
  gap: 4mm;
  color: inherit;
  text-decoration: none;
  border: 0;
}
</style>
