<script setup lang="ts">
/**
 * A title, with the content centred in the remaining height. On a `draft:` slide, a lone paragraph is shown as a dotted
 * placeholder.
 */
defineOptions({ inheritAttrs: false })
</script>

<template>
  <div class="slidev-layout default" :class="[$attrs.class, { draft: $frontmatter.draft }]">
    <slot />
  </div>
</template>

<style scoped>
.default {
  gap: 22px;
}

/* The content sits slightly above the middle, which looks centred. */
.default > :deep(h1),
.slidev-layout.default > :deep(h2:first-child) {
  margin-bottom: auto;
}

.default::after {
  content: '';
  flex: none;
  height: 22px;
  margin-top: auto;
}

/* A picture that is alone under the title takes all the room, which puts its caption where a scene's is. */
.default > :deep(h1 + .picture:last-child) {
  flex: auto;
  margin-block: -20px -43px;
}

.default.draft > :deep(h1) {
  margin-bottom: 0;
}

.default.draft::after {
  content: none;
}

.default.draft > :deep(p:nth-child(2):last-child) {
  display: grid;
  flex: 1 1 0;
  place-items: center;
  padding: 20px 60px;
  border: 3px dotted var(--edge);
  border-radius: 16px;
  color: var(--ink-quiet);
  text-align: center;
  text-wrap: balance;
}
</style>
