<script setup lang="ts">
/** The table of contents of the talk's text. Sections have their slide's number, by which they are found on paper. */
import { anchorOf, article } from './reading.ts'
</script>

<template>
  <ol class="chapters">
    <li v-for="chapter in article.chapters" :key="chapter.no">
      <a :href="`#chapitre-${chapter.no}`">{{ chapter.label }}</a>
      <ol>
        <li v-for="section in chapter.sections.filter(({ role }) => role === 'titled')" :key="section.no">
          <a :href="`#${anchorOf(section)}`"
            ><span>{{ section.no }}</span> {{ section.title }}</a
          >
        </li>
      </ol>
    </li>
    <li><a href="#fiche">Fiche pratique</a><a href="#glossaire">Glossaire</a></li>
  </ol>
</template>
