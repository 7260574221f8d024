<script setup lang="ts">
/** Slide layout: a one-line title, an optional line of text, and a simulation that fills the remaining height. */
defineOptions({ inheritAttrs: false })
</script>

<template>
  <div class="slidev-layout scene" :class="$attrs.class">
    <slot />
  </div>
</template>

<style scoped>
.scene {
  gap: 2px;
  padding-bottom: calc(35px / var(--body-scale));
}

.scene > :deep(:not(h1)) {
  flex: 1 1 0;
  width: 100%;
  min-height: 0;
}

.scene > :deep(p) {
  flex: none;
  max-width: none;
  margin: 0;
  font-size: max(18px, var(--smallest-text));
  line-height: 1.25;
}

.scene > :deep(p code) {
  padding: 0;
  border: 0;
  background: none;
  white-space: normal;
  font-size: 16px;
}
</style>
