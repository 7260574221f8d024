<script setup lang="ts">
/** The speakers' names, company and contact address from `themeConfig`. */
import { linkTarget, themeText } from '../../composables/theme-config.ts'

const parts = (['speakers', 'company', 'contact'] as const)
  .map(key => ({ key, text: themeText(key) }))
  .filter(({ text }) => text)
</script>

<template>
  <p v-if="parts.length > 0" class="speakers">
    <template v-for="({ key, text }, index) in parts" :key="key">
      <span v-if="index > 0" class="separator"> · </span>
      <a v-if="key === 'contact'" :href="linkTarget(text)">{{ text }}</a>
      <span v-else>{{ text }}</span>
    </template>
  </p>
</template>
