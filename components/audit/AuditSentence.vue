<script setup lang="ts">
/** A sentence in which a name with hyphens or a slash breaks only if it is longer than a whole line. */
defineProps<{ text: string }>()

/** Splitting on it leaves the names at the odd positions. A no-break space belongs to the name that it follows. */
const NAME_PATTERN = /((?<![^ ])[^ ]*[-/][^ ]*)/
</script>

<template>
  <span v-for="(part, i) in text.split(NAME_PATTERN)" :key="i" :class="{ name: i % 2 === 1 }">{{ part }}</span>
</template>

<style scoped>
.name {
  display: inline-block;
  max-width: 100%;
}
</style>
