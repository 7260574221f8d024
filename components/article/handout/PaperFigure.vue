<script setup lang="ts">
/**
 * A frame of the text as it is printed. Paper cannot move, so an event or a choice is several panels. A single panel
 * has its caption in the margin. With a public URL, a run has the QR code of its slide.
 */
import { defineAsyncComponent, reactive } from 'vue'
import type { FrameBlock, Section } from 'virtual:deck-reading'
import { publicHref } from '../../../composables/place.ts'
import { textOf } from '../../../core/article/markup.ts'
import { provideOnPaper } from '../../scene/kit/paper.ts'

const { frame, section, isFirst } = defineProps<{ frame: FrameBlock; section: Section; isFirst: boolean }>()

const PaperScene = defineAsyncComponent(() => import('./PaperScene.vue'))
const PaperStill = defineAsyncComponent(() => import('./PaperStill.vue'))
const QrCode = defineAsyncComponent(() => import('../../share/QrCode.vue'))

provideOnPaper()

const isScene = section.runs === 'single'
const isSideBySide = isScene && frame.panels.length > 1
const perRow = isSideBySide ? 2 : 1
const rows = frame.panels.flatMap((_, i) => (i % perRow === 0 ? [frame.panels.slice(i, i + perRow)] : []))
const slideUrl = isFirst && section.runs !== 'none' ? publicHref(`/${section.aliases[0]}`) : ''
/** The captions that the slide draws inside its figure, by click. */
const ownCaptions = reactive<Record<number, string>>({})
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own text, rendered when it is built -->
<template>
  <div class="paper-figure measured-for-print" :data-slidev-no="section.no">
    <div
      v-for="(row, i) in rows"
      :key="i"
      class="paper-row"
      :class="[
        isSideBySide ? 'side-by-side' : 'single',
        { 'under-code': slideUrl && i === 0, 'before-full-row': rows[i + 1]?.length === perRow },
      ]"
    >
      <figure v-for="{ click, choice, label, captionHtml } in row" :key="choice ?? click">
        <div
          role="img"
          :aria-label="label ? `${label}. ${textOf(captionHtml)}` : frame.alt"
          data-waitfor=".drawn, [role=alert]"
        >
          <PaperScene v-if="isScene" :slide-no="section.no" :click="click" :choice="choice" :narrow="isSideBySide" />
          <PaperStill
            v-else
            :slide-no="section.no"
            :click="click"
            :crop="frame.crop"
            @caption="ownCaptions[click] = $event"
          />
        </div>
        <figcaption v-if="label || captionHtml || ownCaptions[click]">
          <strong v-if="label">{{ `${label}. ` }}</strong>
          <span v-if="captionHtml" v-html="captionHtml" /><span v-else>{{ ownCaptions[click] }}</span>
        </figcaption>
      </figure>
      <a v-if="slideUrl && i === 0" class="replay-code" :href="slideUrl" data-waitfor=".qr">
        <QrCode :text="slideUrl" :label="`Rejouer : ${section.title}`" />Rejouer
      </a>
    </div>
  </div>
</template>

<style src="./paper-colours.css"></style>
<style scoped>
.paper-row {
  position: relative;
  display: flex;
  margin: 2.2mm 0 2.5mm;
  /* At the top of a page, a roof's outline would otherwise print on the previous one. */
  padding-top: 0.3mm;
  break-inside: avoid;
}
/* Two full rows are on one page, to be compared. A lone last panel may go overleaf, to avoid a large blank. */
.before-full-row:nth-child(odd) {
  break-after: avoid;
}
/* At 126 mm, and 78.5 mm for a narrow scene, the smallest labels print at 7 pt. */
.single figure {
  display: grid;
  flex: 1;
  grid-template-columns: 126mm minmax(0, 1fr);
  column-gap: 5mm;
  align-items: end;
}
.under-code.single figcaption {
  padding-top: 23mm;
}
.side-by-side figure {
  flex: none;
  width: 78.5mm;
}
.side-by-side figcaption {
  margin-top: 1.5mm;
}
.side-by-side figure + figure {
  box-sizing: content-box;
  margin-left: 2mm;
  padding-left: 2mm;
  border-left: 1px solid var(--ink);
}
figcaption {
  color: var(--ink-soft);
  font-size: 10pt;
  font-style: italic;
  line-height: 1.2;
}
figcaption strong {
  color: var(--ink);
  font-style: normal;
}
.replay-code {
  position: absolute;
  inset: 0 -3mm auto auto;
  width: 17mm;
  font-size: 8pt;
  text-align: center;
}
.single .replay-code {
  right: 28mm;
}
</style>
