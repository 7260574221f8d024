<script setup lang="ts">
/**
 * The background of every slide, its chapter and a draft badge.
 *
 * Slidev renders this file before the slide and `slide-top.vue` after it, so screen readers read the chapter, the
 * slide, then its source.
 */
import { computed } from 'vue'
import SlideBackground from './components/slide/SlideBackground.vue'
import { chapterLabel, chapterOf } from './core/chapters.ts'
import { needsHeader } from './core/theme/header.ts'
import { themeList } from './composables/theme-config.ts'
import { useLayerContext, useNav } from './composables/slidev.ts'

const { $frontmatter: frontmatter, $page: page } = useLayerContext()
const { slides } = useNav()

/** Cover and chapter slides have their own heading. */
const chapter = computed(() =>
  ['cover', 'intro', 'chapter'].includes(String(frontmatter.layout)) ? undefined : chapterOf(slides.value, page.value),
)
const hasHeader = computed(() => needsHeader(frontmatter, chapter.value, themeList('logos')))
</script>

<template>
  <SlideBackground v-if="$frontmatter.background" :background="String($frontmatter.background)" />
  <div v-if="hasHeader" class="frame-header" />
  <div v-if="chapter || $frontmatter.draft" class="frame-mark">
    <span v-if="chapter">{{ chapterLabel(chapter) }}</span>
    <span v-if="$frontmatter.draft" class="draft">en cours d’écriture</span>
  </div>
</template>

<style scoped>
.frame-mark {
  position: absolute;
  bottom: 6px;
  left: 34px;
  /* Keeps the text readable over a photo. */
  padding: 0 6px;
  border-radius: 6px;
  background: var(--paper);
  display: flex;
  gap: 14px;
  align-items: center;
  height: 24px;
  color: var(--ink-quiet);
  font-size: 16px;
  line-height: 1;
  letter-spacing: 0.5px;
}

.frame-header + .frame-mark {
  top: 12px;
}

/* The footer of Slidev's guide, in `global-bottom.vue`, puts its numbers in this corner. */
footer.bottom-0 ~ * .frame-mark:not(.frame-header + *) {
  left: 90px;
}

.draft {
  padding: 3px 9px 4px;
  border: 1px dashed var(--link);
  border-radius: 12px;
  letter-spacing: 0;
}
</style>
