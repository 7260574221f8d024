<script setup lang="ts">
/** The sheet and the guide on A4 pages. A page that overflows shows its authors an alert, which stops the export. */
import { defineAsyncComponent, onMounted, ref, useTemplateRef } from 'vue'
import { useMediaQuery } from '@vueuse/core'
import { siteLegend } from '../../../composables/site-names.ts'
import { publicUrl } from '../../../composables/place.ts'
import { slidesTitle, useNav } from '../../../composables/slidev.ts'
import { themeList, themeText } from '../../../composables/theme-config.ts'
import AuditLink from '../../site/AuditLink.vue'
import Logos from '../../slide/Logos.vue'
import type { SummarySheet } from './parts.ts'
import { isWide } from './rows.ts'
import SummaryContent from './SummaryContent.vue'
import '../handout/sheet.css'

const QrCode = defineAsyncComponent(() => import('../../share/QrCode.vue'))

defineProps<{
  sheets: readonly SummarySheet[]
  depth?: number
  /** Where the first page's QR code leads. The booklet has its own, on its cover. */
  codeUrl?: string
}>()
const isOnPaper = useMediaQuery('print')
const authors = [themeText('speakers'), themeText('company')].filter(Boolean).join(' · ')
const address = publicUrl().replace(/^https?:\/\//, '')
/** The rest of `facts` lists versions, which the pages name where they matter. */
const factsDate = themeText('facts').split(';')[0].trim()
const hasLogos = themeList('logos').length > 0
/** Only authors use the development server and the export's `?print`. Anyone may open a build, wherever it is. */
const warns = import.meta.env.DEV || useNav().isPrintMode.value
const elements = useTemplateRef('elements')
const overflows = ref<boolean[]>()
const findOverflows = () =>
  (elements.value ?? []).map(
    ({ children: [content, footer] }) => content.getBoundingClientRect().bottom > footer.getBoundingClientRect().top,
  )

onMounted(async () => {
  // Force a layout first: that is what starts loading the fonts.
  findOverflows()
  await document.fonts.ready
  overflows.value = findOverflows()
})
</script>

<!-- eslint-disable vue/no-v-html -- the project's own Markdown, rendered when the deck is built -->
<template>
  <div class="summary-sheets measured-for-print">
    <section
      v-for="({ page, no, format, label, id, titleHtml }, i) in sheets"
      :id="isOnPaper ? id : undefined"
      :key="i"
      ref="elements"
      class="sheet summary-sheet"
      :class="{ 'has-code': codeUrl && i === 0 }"
      :data-format="format"
    >
      <SummaryContent
        :page="page"
        :depth="depth"
        :class="{
          'measured': overflows,
          'full-width': page.every(isWide),
          'beside-corner': (hasLogos && no === 1) || (codeUrl && i === 0),
        }"
      />
      <footer>
        <span class="origin"
          >{{ slidesTitle }}{{ address && ` · ${address}` }}<span v-if="!address" class="attachments" /></span
        ><AuditLink v-if="address" /><span class="sheet-number">{{ label }}, page {{ no }}</span>
        <span v-if="authors || factsDate" class="credits"
          ><b v-if="authors">{{ authors }}</b
          >{{ authors && factsDate && ' · ' }}{{ factsDate }}</span
        >
      </footer>
      <Logos v-if="no === 1" />
      <a v-if="codeUrl && i === 0" class="sheet-code" :href="codeUrl" data-waitfor=".qr">
        <QrCode :text="codeUrl" label="Code QR : cette fiche et ses fichiers, en ligne" />
      </a>
      <p v-if="!id && titleHtml" class="continued" v-html="titleHtml" />
      <p v-if="siteLegend()" class="sites">{{ siteLegend() }}</p>
      <p v-if="overflows?.[i] && warns" class="too-long" role="alert">
        {{ label }} : la page {{ no }} déborde. Raccourcissez-la, ou coupez-la par une ligne de trois tirets.
      </p>
    </section>
  </div>
</template>

<style scoped>
.summary-sheet {
  page: sheet;
  /* Breaks lines as the export does. Font hinting rounds each letter's width, which adds lines. */
  text-rendering: geometricPrecision;
}
.summary-content {
  columns: 2;
  column-gap: 5mm;
  font-size: 10pt;
  line-height: 1.28;
}
.summary-content :deep(section) {
  break-inside: avoid;
}
.summary-content :deep(.wide) {
  column-span: all;
}
/* Beside a speaker's font, whose baseline differs, inline code would make its line taller. */
.summary-content :deep(.summary-text code) {
  line-height: 1;
}
/* Fits 48 characters in a column. */
.summary-content :deep(.snippet pre) {
  font-size: clamp(6.5pt, 7.8pt * 48 / var(--longest-line), 7.8pt);
}
/* The footer grows into the bottom margin, so that no name or address can make a page overflow. */
.summary-sheet > footer {
  inset: 282.5mm 12mm auto;
  flex-wrap: wrap;
  column-gap: 3mm;
  font-size: 8pt;
  line-height: 1.2;
}
.origin {
  flex: 1 1 0;
}
/* The export names them here. */
.attachments:not(:empty)::before {
  content: ' · ';
}
.credits {
  flex: 100%;
}
.logos {
  position: absolute;
  top: 9.5mm;
  right: 12mm;
  max-width: 46mm;
  height: 8mm;
}
/* In the top margin and beside the title, so that an address cannot make the page overflow. */
.sheet-code {
  position: absolute;
  top: 2.6mm;
  right: 10.4mm;
  width: 16.4mm;
}
.has-code > :is(.logos, .sites) {
  right: 28mm;
}
.has-code > .logos {
  max-width: 30mm;
}
.beside-corner :deep(.page-title) {
  padding-right: 48mm;
}
/* In the top margin, so that naming the sites cannot make a page overflow. */
.summary-sheet > :is(.sites, .continued) {
  position: absolute;
  top: 4.5mm;
  margin: 0;
  font-size: 8.5pt;
}
.sites {
  right: 12mm;
}
.continued {
  color: var(--ink-soft);
}
.full-width {
  columns: auto;
  font-size: 10.5pt;
  line-height: 1.25;
}
.summary-content :deep(.wide .snippet pre) {
  font-size: 8.5pt;
  line-height: 1.28;
}
.full-width :deep(.summary-text) {
  margin: 0.35em 0;
}
/* A text on the left, and its snippet on the right. A character of code is 0.632 em wide. */
.summary-content :deep(section.two-columns) {
  display: grid;
  grid-template-columns: minmax(0, 1fr) calc((var(--side-columns) * 0.632 + 1.6) * 8.5pt);
  column-gap: 4mm;
  align-items: start;
}
.summary-content :deep(section > :not(.beside, .before-beside)) {
  grid-column: 1 / -1;
}
.summary-content :deep(.opens-beside > .section-title) {
  grid-column: 1;
}
.summary-content :deep(.section-title + * + .beside) {
  grid-area: 1 / 2 / 3;
  margin-block: 0.8em 0;
}
.summary-content :deep(section.opens-beside) {
  grid-template-rows: auto 1fr;
}
.too-long {
  position: fixed;
  inset: auto 0 0;
  visibility: visible;
  padding: 4mm;
  background: var(--bad-fill);
  color: var(--white);
}
</style>
