<script setup lang="ts">
/** The source, slide number and logos, on every slide except the cover, and what measures the slide. */
import { defineAsyncComponent } from 'vue'
import ClickCopy from './components/slide/fit/ClickCopy.vue'
import Logos from './components/slide/Logos.vue'
import { useLayerContext, useNav } from './composables/slidev.ts'

const { $clicksContext: clicks } = useLayerContext()
const { isPresenter } = useNav()
const OverflowWarning = import.meta.env.DEV
  ? defineAsyncComponent(() => import('./components/editing/OverflowWarning.vue'))
  : undefined
</script>

<template>
  <div v-if="$frontmatter.layout !== 'cover'" class="frame-source">
    <span v-if="$frontmatter.source">Source : {{ $frontmatter.source }}</span>
    <b class="slide-number">{{ $page }}</b>
  </div>
  <Logos v-if="$frontmatter.layout !== 'cover'" class="frame-logos" />
  <template v-if="$frontmatter.hasClickCopies">
    <ClickCopy v-for="count in clicks.total + 1" :key="count" :click="count - 1" />
  </template>
  <OverflowWarning v-if="OverflowWarning && isPresenter" />
</template>

<style scoped>
.frame-source {
  position: absolute;
  right: 8px;
  bottom: 8px;
  display: flex;
  gap: 14px;
  color: var(--ink-quiet);
  font-size: 16px;
  line-height: 20px;
  white-space: nowrap;
}

.frame-header ~ .frame-source {
  bottom: 12px;
}

.frame-source > * {
  /* Keeps the text readable over a photo. */
  padding: 0 6px;
  border-radius: 6px;
  background: var(--paper);
}

.frame-source > .slide-number {
  min-width: 32px;
  background: var(--neutral-tint);
  color: var(--ink);
  text-align: center;
}

/* Set when the PDF of the slides gives this one several pages. */
.slide-number::after {
  content: var(--page-of-slide, none);
}

.frame-logos {
  position: absolute;
  top: 10px;
  right: 40px;
  max-width: 320px;
  height: 28px;
}
</style>
