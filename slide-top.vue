<script setup lang="ts">
/** The source, slide number and logos, on every slide except the cover. */
import { defineAsyncComponent } from 'vue'
import Logos from './components/slide/Logos.vue'
import { useNav } from './composables/slidev.ts'

const OverflowWarning =
  import.meta.env.DEV && !useNav().isPrintMode.value
    ? defineAsyncComponent(() => import('./components/editing/OverflowWarning.vue'))
    : undefined
</script>

<template>
  <div v-if="$frontmatter.layout !== 'cover'" class="frame-source">
    <span v-if="$frontmatter.source">Source : {{ $frontmatter.source }}</span>
    <b class="slide-number">{{ $page }}</b>
  </div>
  <Logos v-if="$frontmatter.layout !== 'cover'" class="frame-logos" />
  <OverflowWarning v-if="OverflowWarning" />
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
