<script setup lang="ts">
/** The paragraphs, listings and frames of a section, with the search terms highlighted. */
import type { Section } from 'virtual:deck-reading'
import { hrefOf, publicHref } from '../../composables/place.ts'
import SummaryBlockView from '../summary/SummaryBlockView.vue'
import LireFrame from './LireFrame.vue'
import { highlight } from './markup.ts'
import { anchorOf } from './reading.ts'

const { blocks, section, searchTerms } = defineProps<{
  blocks: Section['blocks']
  section: Section
  searchTerms: readonly string[]
}>()

const firstFrameIndex = blocks.findIndex(({ kind }) => kind === 'frame')
const storageKeyOf = (index: number) => anchorOf(section) + (index === firstFrameIndex ? '' : `/${index}`)

/** A link such as `/labo` is relative to the deck, and should also work from a printed page. */
const prepare = (html: string) =>
  highlight(html, searchTerms).replaceAll(/(?<=<a href=")\/(?!\/)[^"]*/g, path => publicHref(path) || hrefOf(path))
</script>

<template>
  <div class="passage">
    <template v-for="(block, i) in blocks" :key="i">
      <LireFrame
        v-if="block.kind === 'frame'"
        :frame="{ ...block, captionHtml: prepare(block.captionHtml) }"
        :section="section"
        :storage-key="storageKeyOf(i)"
      />
      <SummaryBlockView
        v-else
        :block="block.kind === 'text' ? { ...block, html: prepare(block.html) } : block"
        online
      />
    </template>
  </div>
</template>
