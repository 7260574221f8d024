<script setup lang="ts">
/** A chapter slide: number, title, question and a drawing of the two sites. */
import { computed } from 'vue'
import { chapterOf, chaptersOf } from '../core/chapters.ts'
import { pictureOf } from '../core/drawing/chapter-pictures.ts'
import Progress from '../components/slide/Progress.vue'
import PictureDrawing from '../components/figure/PictureDrawing.vue'
import { useLayerContext, useNav } from '../composables/slidev.ts'

defineOptions({ inheritAttrs: false })

const { $frontmatter: frontmatter, $page: page } = useLayerContext()
const { slides } = useNav()

const chapter = computed(() => chapterOf(slides.value, page.value))
const no = computed(() => (chapter.value?.appendix ? undefined : chapter.value?.no))
const chapters = computed(() => chaptersOf(slides.value))
const picture = computed(() => pictureOf(frontmatter))
</script>

<template>
  <div class="slidev-layout chapter" :class="$attrs.class">
    <div class="says">
      <div v-if="no" class="number" aria-hidden="true">{{ no }}</div>
      <div><slot /></div>
    </div>
    <PictureDrawing v-if="picture" class="picture" :picture="picture" />
    <Progress v-if="no" :chapters="chapters" :current="no" />
  </div>
</template>

<style scoped>
.chapter {
  justify-content: space-between;
  gap: 18px;
}

.says {
  display: flex;
  align-items: center;
  gap: 28px;
  margin-block: auto;
}

.number {
  font-size: 148px;
  font-weight: 800;
  line-height: 0.8;
  letter-spacing: -6px;
  font-variant-numeric: lining-nums;
}

.says :deep(h1) {
  font-size: 62px;
  line-height: 1.05;
  letter-spacing: -0.6px;
}

.says :deep(p) {
  margin-top: 8px;
  color: var(--ink-soft);
  font-size: 26px;
  line-height: 1.3;
  text-wrap: balance;
}
</style>
