<script setup lang="ts">
/** A dialog with the article's plan for someone who has only two sites. */
import reading from 'virtual:deck-reading'
import { hrefOf } from '../../../composables/place.ts'
import { withDeckLinks } from '../../article/deck-links.ts'
import LabDialog from './LabDialog.vue'

const { aliases } = defineProps<{ aliases: readonly string[] }>()
defineEmits<{ close: [] }>()

const sections = reading.article.chapters
  .flatMap(chapter => chapter.sections)
  .filter(section => section.aliases.some(alias => aliases.includes(alias)))
  .map(({ title, blocks }) => {
    const html = blocks.map(block => (block.kind === 'text' ? block.html : '')).join('')
    return { title, html: withDeckLinks(html).replaceAll(' href="#', ` href="${hrefOf('/lire')}#`) }
  })
</script>

<!-- eslint-disable vue/no-v-html -- the project's own Markdown, rendered when the deck is built -->
<template>
  <LabDialog title="Que faire lundi&#x202F;?" @close="$emit('close')">
    <section v-for="{ title, html } in sections" :key="title">
      <h3>{{ title }}</h3>
      <div v-html="html" />
    </section>
  </LabDialog>
</template>

<style scoped>
h3 {
  margin-top: 16px;
  font-size: 1.15em;
}
section :deep(:is(h3, h4)) {
  font-weight: 700;
}
section :deep(:is(p, li, h4)) {
  margin-block: 8px;
}
section :deep(:is(ol, ul)) {
  padding-left: 1.5em;
  list-style: revert;
}
</style>
