<script setup lang="ts">
/**
 * A row of the printed handout: one picture (frame) of a slide, with the captions and speaker notes of the clicks it
 * covers. The slide's first row adds its title, source and links.
 */
import { slideAlias, publicHref, slidePath } from '../../composables/place.ts'
import RunAddress from '../share/RunAddress.vue'
import HandoutCaptions from './HandoutCaptions.vue'
import HandoutFrame from './HandoutFrame.vue'
import { SLIDE_CONTENT_SELECTOR } from './slide-content.ts'
import { titleOf } from './steps.ts'
import type { Row } from './steps.ts'

const { row } = defineProps<{
  row: Row
  /** False while measuring: frames keep their size but stay empty, which is faster. */
  showsFrame: boolean
}>()

// A row is a list of steps: one per caption of a simulation, or a single one for any other slide. `index` is the step's
// position in its slide. `frameKind` is 'run' for a simulation, and 'opening' for a chapter's first slide, which has no
// picture.
const [{ route, index, click, frameKind }] = row
const { frontmatter } = route.meta.slide
const picturedStep = row.find(step => step.hasFrame)!
const hasSimulation = frameKind === 'run'
// Without a public URL, print the path alone.
const path = slidePath(slideAlias(route), hasSimulation || frontmatter.clicks === undefined ? 0 : click)
const slideUrl = publicHref(path)
</script>

<template>
  <article :id="index === 0 ? `diapositive-${slideAlias(route)}` : undefined" class="step" :class="frameKind">
    <header v-if="index === 0" :class="{ coded: hasSimulation && slideUrl }">
      <div>
        <!-- Screen readers and PDF bookmarks use this heading, not the one inside the frame. -->
        <h2>{{ titleOf(route) }}</h2>
        <p>
          En direct : <a v-if="slideUrl" :href="slideUrl">{{ slideUrl.replace(/^https?:\/\//, '') }}</a><template
            v-else
            >{{ path }}</template
          >
          <template v-if="frontmatter.source"> · Source : {{ frontmatter.source }}</template>
        </p>
      </div>
      <RunAddress
        v-if="showsFrame && hasSimulation && slideUrl"
        class="replay"
        :scenario-id="String(frontmatter.scenario)"
        :click="0"
      />
    </header>
    <div
      v-if="frameKind !== 'opening'"
      class="frame"
      :role="picturedStep.alt === null ? undefined : 'img'"
      :aria-label="picturedStep.alt ?? undefined"
      :data-waitfor="showsFrame ? SLIDE_CONTENT_SELECTOR : undefined"
    >
      <HandoutFrame v-if="showsFrame" :step="picturedStep" />
    </div>
    <HandoutCaptions v-if="hasSimulation" :row="row" />
    <div class="speech">
      <template v-for="step in row" :key="step.index">
        <b v-if="hasSimulation && step.notesHtml">{{ ` (${step.index + 1})\u00A0` }}</b>
        <p v-if="!hasSimulation && step.caption" class="caption">{{ `${step.caption} ` }}</p>
        <!-- eslint-disable-next-line vue/no-v-html -- the deck's own notes, rendered when it is built -->
        <div class="spoken-notes" v-html="step.notesHtml" />
      </template>
    </div>
  </article>
</template>

<style>
.handout .step {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 1mm 4mm;
}
.handout .step > header {
  grid-column: 1 / -1;
  padding-top: 1mm;
  border-top: 0.3mm solid var(--ink);
  color: var(--ink-soft);
  font-size: 8pt;
  line-height: 1.3;
  overflow-wrap: anywhere;
}
/* With `break-spaces`, the space at a line break stays in the PDF bookmark. */
.handout .step > header h2 {
  color: var(--ink);
  font-size: 13pt;
  font-weight: 700;
  line-height: 1.2;
  white-space: break-spaces;
}
/* A slide without a run has its title beside the frame, and its notes below in two columns. */
.handout .step:is(.drawing, .words) {
  grid-template-columns: minmax(0, 1fr) auto;
}
.handout .step:not(.run) > header {
  grid-column: 1;
}
.handout .step:not(.opening) .speech {
  grid-column: 1 / -1;
}
.handout .step:is(.drawing, .words) .speech {
  columns: 2;
  column-gap: 4mm;
}
.handout .step.opening {
  grid-template-columns: 1fr 2fr;
  padding: 2mm 3mm;
  border-radius: 1.5mm;
  background: var(--accent-tint);
}
.handout .step.opening > header {
  border: 0;
}
/* Without containment, Chromium shrinks every page to fit a slide's hidden overflow. */
.handout .step .frame {
  contain: strict;
  border-radius: 1.5mm;
}
.handout .speech {
  font-size: 10.5pt;
  line-height: 1.26;
}
.handout .speech .caption {
  font-weight: 700;
}
/* The speakers' marks already separate their lines. */
.handout .speech :is(.spoken-notes, p) {
  display: inline;
}
/* A fixed height: rows are measured before their images load. */
.handout .speech img {
  max-width: 100%;
  height: 30mm;
  object-fit: contain;
}
/* Reserve the room of the QR code, which is rendered once the run has loaded. */
.handout .step .coded {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 76mm;
  gap: 4mm;
  min-height: 23.5mm;
}
.handout .step .replay .code {
  width: 22mm;
}
</style>
